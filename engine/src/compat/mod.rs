//! Former names and encodings that keep code written for earlier releases working.

mod encoded_views;

pub(crate) use encoded_views::{serialize_finalizer_agent, serialize_lose_events};
