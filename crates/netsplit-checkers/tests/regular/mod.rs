//! Regularity: compared with brute force, and rule by rule.

mod brute;
mod enumerated;
mod rules;
mod small;
