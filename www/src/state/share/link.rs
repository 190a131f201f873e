//! The encoding of links.

use super::{SavedState, SharedRun};
use crate::state::ScenarioSource;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::read::DeflateDecoder;
use flate2::write::DeflateEncoder;
use kubeloupe_core::analyse::Cascade;

use kubeloupe_core::versions::SUPPORTED_MINORS;
use kubeloupe_figures::figure::{DeletionPicture, Positions};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::versions::parse_minor;
use serde_json::Value;
use std::io::{Read, Write};

/// The maximum number of characters that browsers, mail and chat programs pass on unchanged.
pub const MAX_LINK_CHARS: usize = 32_000;

/// The maximum size of a link's content after decompression.
const MAX_CONTENT_BYTES: u64 = 16 << 20;

/// The number in the prefix of a link, and in the field `format` of stored content.
pub const FORMAT: u32 = 5;

/// The document in a link.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedCluster {
    /// The objects and the planned deletion as a scenario. Null if `scenario_file` is set.
    pub scenario: Value,
    /// The scenario file that is played.
    pub scenario_file: Option<ScenarioSource>,
    /// The time that becomes virtual time 0. By default, the newest among the objects.
    pub epoch: Option<Epoch>,
    /// The policy of the planned deletion.
    pub cascade: Cascade,
    /// Where the user put the picture's boxes.
    pub positions: Positions,
    pub run: SharedRun,
}

impl SharedCluster {
    /// A planned deletion before playback, with the policy of the scenario's first action.
    pub fn of_scenario(scenario: Value) -> Self {
        let policy = &scenario["actions"][0]["delete"]["propagationPolicy"];
        let cascade = match policy.as_str() {
            Some("Background") => Cascade::Background,
            Some("Orphan") => Cascade::Orphan,
            Some("Foreground") => Cascade::Foreground,
            _ => Cascade::ApiDefault,
        };
        SharedCluster {
            epoch: None,
            cascade,
            run: SharedRun::default(),
            scenario,
            scenario_file: None,
            positions: Positions::default(),
        }
    }

    /// Parses the optional field `positions` of a link or a stored drawing. `None` if it is invalid.
    pub fn read_positions(content: &Value) -> Option<Positions> {
        let Some(positions) = content.get("positions") else {
            return Some(Positions::default());
        };
        let is_within_limit = positions.as_array()?.len() <= DeletionPicture::MAX_OBJECTS;
        is_within_limit.then(|| serde_json::from_value(positions.clone()).ok())?
    }

    pub fn minor(&self) -> Option<u32> {
        parse_minor(self.scenario["kubernetes"].as_str()?).filter(|minor| SUPPORTED_MINORS.contains(minor))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// The link would exceed the size limit.
    TooLong,
    /// The lens has nothing to show yet.
    Loading,
    /// The state has a step or a binary file that links cannot represent.
    Unsupported,
    /// Links cannot carry the discovery data of a live cluster.
    LiveCluster,
    /// The link is truncated or invalid.
    Broken,
    /// The link has a newer format, with this number.
    Newer(u32),
}

impl SavedState {
    /// The URL fragment of a link: the prefix, then the deflated JSON in base64url.
    pub fn to_link(&self) -> Result<String, LinkError> {
        let mut content = self.to_json().ok_or(LinkError::Unsupported)?;
        content.as_object_mut().and_then(|fields| fields.remove("format"));
        pack_link(&format!("#v{FORMAT}/"), &content.to_string())
    }
}

/// The JSON in a URL fragment, with the number of its format. Returns `None` if the fragment is not a link.
pub fn link_content(fragment: &str) -> Option<Result<Value, LinkError>> {
    let rest = fragment.strip_prefix("#v")?;
    let (format, packed) = rest.split_once('/').unwrap_or((rest, ""));
    let format: u32 = format.parse().ok()?;
    if format > FORMAT {
        return Some(Err(LinkError::Newer(format)));
    }
    let content = unpack_text(packed).and_then(|text| text.parse().ok());
    Some(
        content
            .filter(Value::is_object)
            .ok_or(LinkError::Broken)
            .map(|mut content| {
                content["format"] = format.into();
                content
            }),
    )
}

/// A URL fragment: the prefix, then the deflated text in base64url.
pub fn pack_link(prefix: &str, text: &str) -> Result<String, LinkError> {
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::best());
    // Writing into memory cannot fail.
    let _ = packed.write_all(text.as_bytes());
    let packed = packed.finish().unwrap_or_default();
    let link = format!("{prefix}{}", BASE64_URL_SAFE_NO_PAD.encode(packed));
    if link.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong);
    }
    Ok(link)
}

/// The text that [`pack_link`] wrote after the prefix.
pub fn unpack_text(packed: &str) -> Option<String> {
    let packed = BASE64_URL_SAFE_NO_PAD.decode(packed).ok()?;
    let mut text = String::new();
    let mut unpacked = DeflateDecoder::new(packed.as_slice()).take(MAX_CONTENT_BYTES + 1);
    unpacked.read_to_string(&mut text).ok()?;
    (text.len() as u64 <= MAX_CONTENT_BYTES).then_some(text)
}

/// The CRC-32 of a text.
pub fn checksum(text: &str) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(text.as_bytes());
    crc.sum()
}

#[cfg(test)]
pub fn link(shared: &SharedCluster) -> Result<String, LinkError> {
    SavedState {
        cluster: Some(shared.clone()),
        ..SavedState::default()
    }
    .to_link()
}

#[cfg(test)]
pub fn read_link(fragment: &str) -> Option<Result<SharedCluster, LinkError>> {
    Some(link_content(fragment)?.map(|content| SavedState::from_json(&content).unwrap().cluster.unwrap()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::object::Time;
    use kubeloupe_core::sim::Schedule;
    use kubeloupe_engine::document::{Operation, UserAction};
    use serde_json::json;

    fn shared(title: &str) -> SharedCluster {
        SharedCluster {
            scenario: json!({ "kubeloupe": "v2", "title": title, "objects": [] }),
            scenario_file: None,
            positions: Positions::default(),
            epoch: Some(Epoch {
                unix_s: 1_800_000_000,
            }),
            cascade: Cascade::Orphan,
            run: SharedRun {
                actions: Vec::from(
                    [
                        Operation::Choice("restart controllers".to_owned()),
                        Operation::Schedule(Schedule::Fair),
                        Operation::Requests(vec![json!({ "delete": { "kind": "Pod" } })]),
                    ]
                    .map(|operation| UserAction::after(Time::from_secs(3), operation)),
                ),
                ..SharedRun::default()
            },
        }
    }

    #[test]
    fn link_round_trips() {
        let shared = shared("a <title> with “quotes” 与中文");
        let link = link(&shared).unwrap();
        assert!(
            link.starts_with("#v5/") && link.bytes().all(|byte| byte.is_ascii_graphic()),
            "{link}"
        );
        assert_eq!(read_link(&link), Some(Ok(shared)));
    }

    #[test]
    fn version_has_any_spelling_and_must_be_supported() {
        let minor = |version| SharedCluster::of_scenario(json!({ "kubernetes": version })).minor();
        for version in ["1.31", "v1.31", "1.31.4", "1.31+", "v1.31.4-eks-2d5f260"] {
            assert_eq!(minor(version), Some(31), "{version}");
        }
        assert_eq!(minor("1.99"), None);
    }

    #[test]
    fn invalid_links_are_errors_and_other_fragments_are_ignored() {
        let whole = link(&shared("x")).unwrap();
        for cut in [4, whole.len() / 2, whole.len() - 1] {
            assert_eq!(read_link(&whole[..cut]), Some(Err(LinkError::Broken)), "{cut}");
        }
        assert_eq!(read_link("#v1/%%%"), Some(Err(LinkError::Broken)));
        assert_eq!(read_link("#/nodes"), None);
        assert_eq!(read_link("#v6/abc"), Some(Err(LinkError::Newer(6))));
        assert_eq!(read_link("#v17"), Some(Err(LinkError::Newer(17))));
        assert_eq!(read_link("#version"), None);
        assert_eq!(read_link("#v99999999999/abc"), None);
    }

    #[test]
    fn oversized_state_has_no_link() {
        // Pseudo-random letters hardly compress.
        let mut state = 1_u32;
        let noise: String = (0..80_000)
            .map(|_| {
                state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                char::from(b'a' + u8::try_from(state >> 24).unwrap_or(0) % 26)
            })
            .collect();
        assert_eq!(link(&shared(&noise)), Err(LinkError::TooLong));
    }

    #[test]
    fn content_over_the_limit_is_rejected() {
        let unpacked = |size: u64| {
            let mut packed = DeflateEncoder::new(Vec::new(), Compression::fast());
            packed.write_all(&vec![b' '; size as usize]).unwrap();
            unpack_text(&BASE64_URL_SAFE_NO_PAD.encode(packed.finish().unwrap()))
                .map(|text| text.len() as u64)
        };
        assert_eq!(
            [unpacked(MAX_CONTENT_BYTES), unpacked(MAX_CONTENT_BYTES + 1)],
            [Some(MAX_CONTENT_BYTES), None]
        );
    }
}
