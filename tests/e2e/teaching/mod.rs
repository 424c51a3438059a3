//! The gallery, lessons, exercises and course material.

#[cfg(feature = "long")]
mod courses;
mod essay;
mod exercise;
mod gallery;
mod grading;
mod kept_work;
mod lesson;
mod lesson_article;
mod lesson_instructions;
mod manual;
mod own_lesson;
mod scorm;
mod student;
mod unkept_work;
