//! The built-in scenarios of the Nodes and Expectations lenses. They are JSON, so they open without the YAML module.

use super::ScenarioSource;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::scenario::internal::Topology;
use kubeloupe_formats::text::Lang;
use serde_json::Value;

/// No menu lists it, because its nodes all fail within one monitor pass, which is rare.
const UNLISTED: &str = "three-zones";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Preset {
    example: Example,
}

impl Preset {
    fn all() -> impl Iterator<Item = Self> {
        let examples = [Lens::Nodes, Lens::Expectations]
            .into_iter()
            .flat_map(Example::for_lens);
        examples.map(|example| Preset { example })
    }

    /// The presets that a lens offers. The first is its default.
    pub fn of_lens(lens: Lens) -> impl Iterator<Item = Self> {
        Self::all().filter(move |preset| preset.lens() == lens && preset.slug() != UNLISTED)
    }

    pub fn find(slug: &str) -> Option<Self> {
        Self::all().find(|preset| preset.slug() == slug)
    }

    /// The preset that has the same text as a file.
    pub fn of_file(file: &ScenarioSource) -> Option<Self> {
        Self::all().find(|preset| *file.text == *preset.example.text)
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
        ScenarioSource::new(self.slug(), self.example.text)
    }

    pub fn json(self) -> Value {
        serde_json::from_str(self.example.text).unwrap_or_default()
    }

    /// Its cluster, if that is generated and so can be resized.
    pub fn topology(self) -> Option<Topology> {
        serde_json::from_value(self.json()["generate"].take()).ok()
    }
}
