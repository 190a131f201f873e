/// The options for parsing one document.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    pub bounds: Bounds,
    /// A node that the consumer of the events rejected, and whose position is needed for the error message.
    ///
    /// Events carry no positions, because positions depend on anchors, aliases and merge keys and are needed only for
    /// errors. To get a position, the document is parsed again with this field set, and the events end with a
    /// [`crate::Event::Fault`] that has the node's position.
    pub refusal: Option<RejectedNode>,
}

/// Limits on the complexity of a document.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    /// The maximum nesting depth of lists and mappings.
    pub depth: u32,
    /// The maximum number of anchors, and separately of aliases.
    pub aliases: u32,
    /// The maximum number of values that aliases and merge keys add.
    pub expansion: u32,
}

/// A node that the consumer of the events could not accept.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RejectedNode {
    /// The node's index in event order, from 0. Every scalar, list and mapping counts, including keys.
    pub node: u32,
    /// Whether the node was rejected because a string is required.
    pub as_text: bool,
}
