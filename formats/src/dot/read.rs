use super::token::{Token, Tokens};
use super::{DotEdge, DotGraph, DotVertex};
use crate::error::LoadError;
use crate::limits::{Limit, Limits};
use std::collections::BTreeMap;

/// Parses the output of the garbage collector's debug endpoint, or another digraph with the same node attributes.
///
/// `source` is the name used in errors, which also have the line and column.
pub fn read(source: &str, text: &str, limits: &Limits) -> Result<DotGraph, LoadError> {
    let mut reader = Reader {
        tokens: Tokens::new(source, text, limits),
        peeked: None,
        max_nodes: limits.get(Limit::Objects),
        max_edges: limits.get(Limit::Objects).saturating_mul(8),
        graph: DotGraph::default(),
        uids_by_node_id: BTreeMap::new(),
    };
    reader.read_header()?;
    while reader.read_statement()? {}
    if let Some((offset, _)) = reader.next_token()? {
        return Err(reader
            .tokens
            .syntax_error(offset, "unexpected text after the graph".to_owned()));
    }
    let Reader {
        mut graph,
        uids_by_node_id: uids,
        tokens,
        ..
    } = reader;
    for edge in &mut graph.edges {
        for endpoint in [&mut edge.dependent, &mut edge.owner] {
            if let Some(uid) = uids.get(endpoint) {
                endpoint.clone_from(uid);
            }
        }
    }
    for uid in graph.edges.iter().flat_map(|edge| [&edge.dependent, &edge.owner]) {
        if !graph.vertices.contains_key(uid) {
            // An edge implicitly declares its ends.
            let placeholder = DotVertex {
                is_missing: true,
                ..DotVertex::default()
            };
            graph.vertices.insert(uid.clone(), placeholder);
        }
    }
    graph.normalize_edges();
    let max_owners = limits.get(Limit::OwnerReferences);
    let mut edges_by_dependent = graph
        .edges
        .chunk_by(|left, right| left.dependent == right.dependent);
    if edges_by_dependent.any(|edges| edges.len() as u64 > max_owners) {
        return Err(tokens.limit_error(0, Limit::OwnerReferences, max_owners));
    }
    Ok(graph)
}

struct Reader<'t> {
    tokens: Tokens<'t>,
    peeked: Option<(usize, Token)>,
    max_nodes: u64,
    max_edges: u64,
    graph: DotGraph,
    /// Maps node ids to uids where the two differ.
    uids_by_node_id: BTreeMap<String, String>,
}

impl Reader<'_> {
    fn next_token(&mut self) -> Result<Option<(usize, Token)>, LoadError> {
        match self.peeked.take() {
            Some(token) => Ok(Some(token)),
            None => self.tokens.next(),
        }
    }

    fn expect_token(&mut self) -> Result<(usize, Token), LoadError> {
        match self.next_token()? {
            Some(token) => Ok(token),
            None => Err(self.tokens.truncated_error()),
        }
    }

    /// Consumes the next token if it equals `expected`, and returns whether it did.
    fn consume_if(&mut self, expected: &Token) -> Result<bool, LoadError> {
        let next = self.next_token()?;
        if next.as_ref().is_some_and(|(_, token)| token == expected) {
            return Ok(true);
        }
        self.peeked = next;
        Ok(false)
    }

    /// Reads a header such as `strict digraph full {`.
    fn read_header(&mut self) -> Result<(), LoadError> {
        let mut seen_digraph = false;
        loop {
            match self.expect_token()? {
                (_, Token::Punctuation('{')) if seen_digraph => return Ok(()),
                (_, Token::Text(word)) if seen_digraph || word == "strict" => {
                    seen_digraph |= word == "digraph";
                }
                (_, Token::Text(word)) if word == "digraph" => seen_digraph = true,
                (offset, _) => return Err(self.tokens.syntax_error(offset, "expected a digraph".to_owned())),
            }
        }
    }

    /// Reads one statement. Returns `false` at the closing brace.
    fn read_statement(&mut self) -> Result<bool, LoadError> {
        let (offset, id) = match self.expect_token()? {
            (_, Token::Punctuation('}')) => return Ok(false),
            (_, Token::Punctuation(';')) => return Ok(true),
            (offset, Token::Text(id)) => (offset, id),
            (offset, _) => return Err(self.tokens.syntax_error(offset, "expected a node".to_owned())),
        };
        if id == "subgraph" {
            return Err(self
                .tokens
                .syntax_error(offset, "subgraphs are not supported".to_owned()));
        }
        if self.consume_if(&Token::Punctuation('='))? {
            self.read_text()?;
            return Ok(true);
        }
        let mut node_ids = vec![id];
        while self.consume_if(&Token::Arrow)? {
            node_ids.push(self.read_text()?);
        }
        let attributes = self.read_attributes()?;
        if let [id] = node_ids.as_slice() {
            if !matches!(id.as_str(), "graph" | "node" | "edge") || attributes.contains_key("uid") {
                self.add_vertex(offset, id.clone(), &attributes)?;
            }
            return Ok(true);
        }
        for pair in node_ids.windows(2) {
            if self.graph.edges.len() as u64 >= self.max_edges {
                return Err(self.tokens.limit_error(offset, Limit::Objects, self.max_edges));
            }
            self.graph.edges.push(DotEdge {
                dependent: pair[0].clone(),
                owner: pair[1].clone(),
                is_doubtful: false,
            });
        }
        Ok(true)
    }

    fn read_text(&mut self) -> Result<String, LoadError> {
        match self.expect_token()? {
            (_, Token::Text(text)) => Ok(text),
            (offset, _) => Err(self.tokens.syntax_error(offset, "expected a name".to_owned())),
        }
    }

    /// Reads any number of `[key=value …]` lists, with optional commas or semicolons between attributes.
    fn read_attributes(&mut self) -> Result<BTreeMap<String, String>, LoadError> {
        let mut attributes = BTreeMap::new();
        while self.consume_if(&Token::Punctuation('['))? {
            loop {
                match self.expect_token()? {
                    (_, Token::Punctuation(']')) => break,
                    (_, Token::Punctuation(',' | ';')) => {}
                    (offset, Token::Text(key)) => {
                        if self.expect_token()?.1 != Token::Punctuation('=') {
                            return Err(self
                                .tokens
                                .syntax_error(offset, format!("attribute {key} has no value")));
                        }
                        let value = self.read_text()?;
                        attributes.insert(key, value);
                    }
                    (offset, _) => {
                        return Err(self
                            .tokens
                            .syntax_error(offset, "expected an attribute".to_owned()));
                    }
                }
            }
        }
        Ok(attributes)
    }

    fn add_vertex(
        &mut self,
        offset: usize,
        id: String,
        attributes: &BTreeMap<String, String>,
    ) -> Result<(), LoadError> {
        let text = |key: &str| attributes.get(key).map_or("", String::as_str);
        let flag = |key: &str| text(key) == "true";
        let api_version = match (text("group"), text("version")) {
            ("", version) => version.to_owned(),
            (group, version) => format!("{group}/{version}"),
        };
        let vertex = DotVertex {
            api_version,
            kind: text("kind").to_owned(),
            namespace: text("namespace").to_owned(),
            name: text("name").to_owned(),
            is_missing: flag("missing"),
            being_deleted: flag("beingDeleted"),
            deleting_dependents: flag("deletingDependents"),
            is_virtual: flag("virtual"),
        };
        let uid = match attributes.get("uid") {
            Some(uid) if *uid != id => {
                self.uids_by_node_id.insert(id, uid.clone());
                uid.clone()
            }
            _ => id,
        };
        match self.graph.vertices.get(&uid) {
            // A definition of the real node takes precedence over one that marks it as missing.
            Some(_) => {
                self.graph.repeated += 1;
                if !vertex.is_missing {
                    self.graph.vertices.insert(uid, vertex);
                }
            }
            None if self.graph.vertices.len() as u64 >= self.max_nodes => {
                return Err(self.tokens.limit_error(offset, Limit::Objects, self.max_nodes));
            }
            None => {
                self.graph.vertices.insert(uid, vertex);
            }
        }
        Ok(())
    }
}
