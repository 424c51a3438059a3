//! How messages change the page's model: every user action, tested without a browser. The tests form one
//! binary because linking takes longer than running them.
#![cfg(not(target_arch = "wasm32"))]

mod asking;
#[path = "../browser/bad_links.rs"]
mod bad_links;
mod both_runs;
mod browser;
mod code;
mod comparing;
mod course_progress;
mod crash_while_sending;
mod diagram;
mod drafts;
mod embed;
mod exercises;
mod experiments;
mod explaining;
mod finding;
mod gallery_walls;
mod grading;
mod host_actions;
mod host_progress;
mod judging;
mod kept_branches;
mod kept_edits;
mod kept_work;
mod knobs;
mod lab_gestures;
mod lab_pace;
mod lab_settings;
mod lab_values;
mod lab_walls;
mod labs;
mod layout;
mod lesson_guidance;
mod lesson_hints;
mod lesson_instructions;
mod lesson_search;
mod lessons;
mod load;
mod locking;
mod long_load;
mod map_editing;
mod memory;
mod moments;
mod own_lessons;
mod own_protocols;
mod param_form;
mod presenting;
mod puzzles;
mod questions;
#[path = "../browser/search.rs"]
mod search_everywhere;
mod sentences;
mod sequence_editor;
mod sequence_gestures;
mod sequences;
mod setting_up;
mod shared_browser;
mod small_stage;
mod storage_lifetime;
mod stories;
mod student;
mod time_machine;
mod transcripts;
