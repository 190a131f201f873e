use super::{SavedState, SharedPosition, snapshot_controllers};
use crate::state::ScenarioSource;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::read::DeflateDecoder;
use flate2::write::DeflateEncoder;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Schedule;
use kubeloupe_core::versions::SUPPORTED_MINORS;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::versions::parse_minor;
use serde_json::{Value, json};
use std::io::{Read, Write};

/// The longest link that is made, in characters: what browsers, mail and chats carry without cutting it.
pub const MOST_LINK: usize = 32_000;

/// The longest content that a link may unpack to, in bytes.
const MOST_CONTENT: u64 = 16 << 20;

/// The prefix of new links.
const PREFIX: &str = "#v3/";

/// What a link carries.
#[derive(Clone, PartialEq, Debug)]
pub struct SharedCluster {
    /// What is open, and what is asked, as a scenario file; null where a file is played.
    pub scenario: Value,
    /// The file that is played.
    pub script: Option<ScenarioSource>,
    /// Which moment is time 0, where that is not the newest of what is open.
    pub epoch: Option<Epoch>,
    /// Where its sender stood.
    pub place: SharedPosition,
}

impl SharedCluster {
    /// A scenario file by itself: its first deletion says which policy is chosen, and nothing is watched.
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
            place: SharedPosition {
                deletes: true,
                cascade,
                schedule: Schedule::Fair,
                step: None,
                chosen: Vec::new(),
            },
            scenario,
            script: None,
        }
    }

    /// A scenario file that is played, from its start.
    pub fn of_script(script: ScenarioSource, place: SharedPosition) -> Self {
        SharedCluster {
            scenario: Value::Null,
            script: Some(script),
            epoch: None,
            place,
        }
    }

    /// As it is carried.
    pub fn content(&self) -> Value {
        if let Some(script) = &self.script {
            return json!({ "script": script.to_json(), "place": self.place.to_json() });
        }
        json!({
            "scenario": self.scenario,
            "epoch": self.epoch.map(|epoch| epoch.unix_s),
            "place": self.place.to_json(),
        })
    }

    /// What was carried.
    pub fn of_content(text: &str) -> Option<Self> {
        SavedState::from_json(&serde_json::from_str(text).ok()?)?.cluster
    }

    /// Parses content that lists its objects.
    pub(super) fn from_json(content: &Value) -> Option<Self> {
        Some(SharedCluster {
            script: None,
            epoch: Some(Epoch {
                unix_s: content["epoch"].as_i64()?,
            }),
            place: SharedPosition::of_json(&content["place"])?,
            scenario: content
                .get("scenario")
                .filter(|scenario| scenario.is_object())
                .filter(|scenario| {
                    scenario["snapshot"].is_null() || snapshot_controllers(scenario).is_some()
                })?
                .clone(),
        })
    }

    /// The minor that it simulates.
    pub fn minor(&self) -> Option<u32> {
        parse_minor(self.scenario["kubernetes"].as_str()?).filter(|minor| SUPPORTED_MINORS.contains(minor))
    }
}

/// Why there is no link, or why one cannot be followed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// It would be longer than links may be.
    TooLong,
    /// The lens has nothing to show yet.
    Loading,
    /// It holds a step that a link cannot tell.
    Untold,
    /// What a running cluster said about itself fits into no link.
    OfCluster,
    /// It is cut off, or no link of this page.
    Broken,
    /// It was made by a newer version, with this number.
    Newer(u32),
}

impl SavedState {
    /// The URL fragment of a link: the prefix, then the deflated JSON in base64url.
    pub fn to_link(&self) -> Result<String, LinkError> {
        let content = self.to_json().ok_or(LinkError::Untold)?;
        pack_link(PREFIX, &content.to_string())
    }

    /// Parses a URL fragment. Returns `None` if it is not a link.
    pub fn from_link(fragment: &str) -> Option<Result<Self, LinkError>> {
        let Some(packed) = [PREFIX, "#v2/", "#v1/"]
            .iter()
            .find_map(|prefix| fragment.strip_prefix(prefix))
        else {
            let version = fragment.strip_prefix("#v")?.split('/').next()?;
            return version.parse().ok().map(|version| Err(LinkError::Newer(version)));
        };
        Some(unpack(packed).ok_or(LinkError::Broken))
    }
}

/// A URL fragment: the prefix, then the deflated text in base64url.
pub fn pack_link(prefix: &str, text: &str) -> Result<String, LinkError> {
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::best());
    // Writing into memory cannot fail.
    let _ = packed.write_all(text.as_bytes());
    let packed = packed.finish().unwrap_or_default();
    let link = format!("{prefix}{}", BASE64_URL_SAFE_NO_PAD.encode(packed));
    if link.len() > MOST_LINK {
        return Err(LinkError::TooLong);
    }
    Ok(link)
}

fn unpack(packed: &str) -> Option<SavedState> {
    SavedState::from_json(&serde_json::from_str(&unpack_text(packed)?).ok()?)
}

/// The text that [`pack_link`] wrote after the prefix.
pub fn unpack_text(packed: &str) -> Option<String> {
    let packed = BASE64_URL_SAFE_NO_PAD.decode(packed).ok()?;
    let mut text = String::new();
    let mut unpacked = DeflateDecoder::new(packed.as_slice()).take(MOST_CONTENT + 1);
    unpacked.read_to_string(&mut text).ok()?;
    (text.len() as u64 <= MOST_CONTENT).then_some(text)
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
    Some(SavedState::from_link(fragment)?.map(|saved| saved.cluster.expect("a Deletion link")))
}

#[cfg(test)]
mod tests {
    use super::super::Chosen;
    use super::*;

    fn shared(title: &str) -> SharedCluster {
        SharedCluster {
            scenario: json!({ "kubeloupe": "v1", "title": title, "objects": [] }),
            script: None,
            epoch: Some(Epoch {
                unix_s: 1_800_000_000,
            }),
            place: SharedPosition {
                deletes: true,
                cascade: Cascade::Orphan,
                schedule: Schedule::Random,
                step: Some(12),
                chosen: vec![
                    (3, Chosen::Action("restart controllers".to_owned())),
                    (9, Chosen::Request(json!({ "delete": { "kind": "Pod" } }))),
                ],
            },
        }
    }

    #[test]
    fn a_link_is_read_as_it_was_written() {
        let shared = shared("a <title> with “quotes” 与中文");
        let link = link(&shared).expect("it is short");
        assert!(
            link.starts_with("#v3/") && link.bytes().all(|byte| byte.is_ascii_graphic()),
            "{link}"
        );
        assert_eq!(read_link(&link), Some(Ok(shared)));
    }

    #[test]
    fn a_version_has_any_spelling_and_must_be_supported() {
        let minor = |version| SharedCluster::of_scenario(json!({ "kubernetes": version })).minor();
        for version in ["1.31", "v1.31", "1.31.4", "1.31+", "v1.31.4-eks-2d5f260"] {
            assert_eq!(minor(version), Some(31), "{version}");
        }
        assert_eq!(minor("1.99"), None);
    }

    #[test]
    fn a_broken_link_is_said_to_be_broken_and_others_are_left_alone() {
        let whole = link(&shared("x")).expect("it is short");
        for cut in [4, whole.len() / 2, whole.len() - 1] {
            assert_eq!(read_link(&whole[..cut]), Some(Err(LinkError::Broken)), "{cut}");
        }
        assert_eq!(read_link("#v1/%%%"), Some(Err(LinkError::Broken)));
        assert_eq!(read_link("#/nodes"), None);
        assert_eq!(read_link("#v4/abc"), Some(Err(LinkError::Newer(4))));
        assert_eq!(read_link("#v17"), Some(Err(LinkError::Newer(17))));
        assert_eq!(read_link("#version"), None);
        assert_eq!(read_link("#v99999999999/abc"), None);
    }

    #[test]
    fn what_is_too_large_for_a_link_gets_none() {
        // Letters that do not repeat cannot be compressed much.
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
    fn content_is_unpacked_up_to_its_limit_and_never_cut_off() {
        let unpacked = |size: u64| {
            let mut packed = DeflateEncoder::new(Vec::new(), Compression::fast());
            packed.write_all(&vec![b' '; size as usize]).unwrap();
            unpack_text(&BASE64_URL_SAFE_NO_PAD.encode(packed.finish().unwrap()))
                .map(|text| text.len() as u64)
        };
        assert_eq!(
            [unpacked(MOST_CONTENT), unpacked(MOST_CONTENT + 1)],
            [Some(MOST_CONTENT), None]
        );
    }
}

/// The CRC-32 of a text.
pub fn checksum(text: &str) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(text.as_bytes());
    crc.sum()
}
