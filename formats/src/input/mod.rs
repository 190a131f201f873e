//! Turns bytes into JSON and YAML documents. Handles archives, encodings and the text that kubectl prints between
//! documents.
//!
//! Documents are read with implementations of serde's `DeserializeSeed`, which intern strings directly and build no
//! tree.

mod buffer;
mod collections;
mod context;
mod deserializer;
mod encoding;
mod events;
mod feed;
mod gzip;
mod indentation;
mod json;
mod kubectl_message;
mod lines;
mod parser;
mod pasted;
mod prune;
mod scalar;
mod seed;
pub(crate) mod selector;
pub(crate) mod source;
mod stream;
mod tar;
mod unpack;
mod yaml;
mod zip;

pub(crate) use collections::{ElementVisitor, FieldVisitor, ListSeed, MappingSeed};
pub(crate) use context::{
    Checkpoint, Context, DocumentSink, PendingError, Segment, SourceDiagnostic, excerpt, excerpt_with_length,
};
pub(crate) use deserializer::Input;
pub(crate) use feed::{Feed, read_source};
pub(crate) use kubectl_message::KubectlMessage;
pub use parser::use_yaml_parser;
#[cfg(test)]
pub(crate) use prune::{kept_keys, markers};
pub(crate) use scalar::{
    Bool, BoundedInteger, Integer, LenientBool, LenientInteger, LenientText, OwnedString, Text, TextPrefix,
    Timestamp,
};
pub(crate) use seed::{MapReader, ReadError, Seed, SeqReader, SerdeAdapter, SingleValueMap, Token};
pub use source::Source;
pub(crate) use stream::source_error;
pub use unpack::is_dump_file;
pub use zip::MAX_ZIP_BYTES;
