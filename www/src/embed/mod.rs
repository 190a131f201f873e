//! The module's JavaScript interface, for `www/boot.js` and for the element and CLI in `web/npm/src`.

mod exports;
mod figure;
mod lesson;
mod library;
mod page;
mod puzzle;
mod requests;
mod slot;
