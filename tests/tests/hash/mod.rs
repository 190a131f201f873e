//! The pod template hash and ControllerRevision hashes.

mod analysis;
mod cases;
mod controller_revisions;
mod known_hashes;
mod newest;
mod properties;
mod report;
mod schema;
