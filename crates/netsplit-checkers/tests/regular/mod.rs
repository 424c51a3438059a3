//! Regularity: against an enumeration of everything that a read may have seen, and rule by rule.

mod brute;
mod enumerated;
mod rules;
mod small;
