//! The visualizer as an element of somebody else's page: what its author opens, what the page around it hears, and what
//! that page may do. The custom element itself is in `web/npm/src`.

mod exports;
mod figure;
mod lesson;
mod openings;
mod slot;
