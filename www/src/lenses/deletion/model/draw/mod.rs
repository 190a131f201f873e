//! The forms of a drawing outside the app: manifests, and the browser's storage.

mod manifest;
mod stored;
#[cfg(test)]
mod tests;
mod yaml;

pub use manifest::manifest;
pub use stored::StoredDrawing;
