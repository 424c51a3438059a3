//! View models for a sweep over one or two variables, and the words that the page and the terminal share.
//!
//! | concept | module |
//! |---|---|
//! | numbers, results and warnings in words | [`words`] |
//! | where a measure crosses a limit | [`crossing`] |
//! | a line chart, for one variable | [`line`](mod@line) |
//! | a map of cells, for two | [`map`] |
//! | the axes of both | `axis` |

mod axis;
pub mod crossing;
pub mod line;
pub mod map;
pub mod words;

#[cfg(test)]
mod tests;
