//! From bytes to documents: archives, encodings, formats, what kubectl prints in between, and the small seeds that
//! everything else is read with. They intern as they go and never build a tree.

mod chatter;
mod context;
mod either;
mod encoding;
mod events;
mod json;
mod lines;
mod members;
mod parser;
mod scalar;
mod seed;
pub(crate) mod source;
mod stream;
mod tar;
mod unpack;
mod yaml;
mod yaml_list;

pub(crate) use chatter::Chatter;
pub(crate) use context::{Context, Documents, PendingError, Segment, excerpt};
pub(crate) use either::Input;
pub(crate) use members::{Element, Elements, Fields, Members};
pub use parser::{YamlParser, use_yaml_parser};
pub(crate) use scalar::{Bool, Integer, LooseBool, LooseInteger, LooseText, Owned, Text, Timestamp, Whole};
pub(crate) use seed::{Failed, MapReader, OneValue, Seed, SeqReader, Serde, Token};
pub use source::Source;
pub(crate) use stream::{Stream, of_source, read_source};
pub(crate) use unpack::{Packing, Unpacked, Unpacker};
