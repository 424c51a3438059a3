//! The space-time diagram and what is read from it, from stories of the gallery, as text.

mod cone;
mod divergence;
mod forgotten;
mod hit;
mod picture;
mod properties;
mod told;
