//! Measurements agree with the formulas that predict them.

mod access_links;
mod formulas;
mod load;
mod service_formulas;
mod time_and_spreading;
