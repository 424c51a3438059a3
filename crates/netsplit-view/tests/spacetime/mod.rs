//! The space-time diagram of gallery scenarios and the data derived from it, as text.

mod cone;
mod divergence;
mod forgotten;
mod hit;
mod picture;
mod properties;
mod told;
