//! The built-in scenarios of the Nodes and Expectations lenses. They are JSON, so they open without the YAML module.

use super::ScenarioSource;
use kubeloupe_engine::Lens;
use kubeloupe_engine::examples::Example;
use kubeloupe_formats::scenario::Topology;
use kubeloupe_formats::text::Lang;
use serde_json::Value;

/// Only released links and pages open it, because its nodes all fail within one monitor pass, which is rare.
const UNLISTED: &str = "three-zones";

/// Its Pod must outlast a deleted ReplicaSet, so the garbage collector stays off.
const WITHOUT_COLLECTOR: &str = "adoption";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Preset {
    example: Example,
    /// Whether all controllers run. Released links, figures and elements count the steps of those that the file lists.
    pub is_authored: bool,
}

impl Preset {
    fn all() -> impl Iterator<Item = Self> {
        let examples = [Lens::Nodes, Lens::Expectations]
            .into_iter()
            .flat_map(Example::for_lens);
        examples.map(|example| Preset {
            example,
            is_authored: example.name != WITHOUT_COLLECTOR,
        })
    }

    /// The presets that a lens offers. The first is its default.
    pub fn of_lens(lens: Lens) -> impl Iterator<Item = Self> {
        Self::all().filter(move |preset| preset.lens() == lens && preset.slug() != UNLISTED)
    }

    pub fn find(slug: &str, is_authored: bool) -> Option<Self> {
        let preset = Self::all().find(|preset| preset.slug() == slug)?;
        Some(Preset {
            is_authored,
            ..preset
        })
    }

    /// The preset that has the same text as a file.
    pub fn of_file(file: &ScenarioSource) -> Option<Self> {
        Self::all().find_map(|preset| {
            let [before, replacement, after] = preset.authored_parts();
            let rest = file.text.strip_prefix(before)?;
            let is_authored = rest.strip_prefix(replacement) == Some(after);
            (is_authored || *file.text == *preset.example.text).then_some(Preset {
                is_authored,
                ..preset
            })
        })
    }

    /// The text with `authored` in place of `controllers`. Its objects need no preparation.
    fn authored_parts(self) -> [&'static str; 3] {
        let (before, rest) = self
            .example
            .text
            .split_once("\"controllers\"")
            .unwrap_or_default();
        [
            before,
            r#""authored": true, "settle": false"#,
            rest.split_once(']').unwrap_or_default().1,
        ]
    }

    /// Its name in links.
    pub fn slug(self) -> &'static str {
        self.example.name
    }

    pub fn lens(self) -> Lens {
        self.example.lens
    }

    pub fn title(self, lang: Lang) -> String {
        match self.lens() {
            Lens::Nodes => tr!(lang, nodes_preset_title, slug = self.slug()),
            _ => tr!(lang, expectations_preset_title, slug = self.slug()),
        }
    }

    pub fn file(self) -> ScenarioSource {
        match self.is_authored {
            true => ScenarioSource::new(self.slug(), &self.authored_parts().concat()),
            false => ScenarioSource::new(self.slug(), self.example.text),
        }
    }

    pub fn json(self) -> Value {
        serde_json::from_str(self.example.text).unwrap_or_default()
    }

    /// Its cluster, if that is generated and so can be resized.
    pub fn topology(self) -> Option<Topology> {
        serde_json::from_value(self.json()["generate"].take()).ok()
    }
}
