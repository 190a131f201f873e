//! The module's JavaScript interface, for the page, the element and the CLI in `web/npm/src`.

mod exports;
mod figure;
mod lesson;
mod library;
mod outline;
mod page;
mod puzzle;
mod requests;
mod slot;
