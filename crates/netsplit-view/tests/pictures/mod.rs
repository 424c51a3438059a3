//! View models of real runs, as text.

mod elections;
mod emphasis;
mod faces;
mod flights;
mod gallery;
mod liars;
mod logs;
mod losses;
mod narration;
mod panels;
mod papers;
mod sequences;
mod stage;
mod stories;
mod subjects;
mod typed_logs;
mod wall_detours;
mod wall_forms;
mod why;
