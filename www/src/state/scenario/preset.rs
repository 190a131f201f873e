//! The built-in scenarios of the Nodes and Expectations lenses. They are JSON, so they open without the YAML module.

use super::ScenarioSource;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lens::Lens;
use kubeloupe_formats::scenario::internal::Topology;
use kubeloupe_formats::text::Lang;
use serde_json::Value;

/// Only released links and pages open it, because its nodes all fail within one monitor pass, which is rare.
const UNLISTED: &str = "three-zones";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Preset {
    example: Example,
    /// `false` for the released form, whose steps earlier links and the element's player count.
    pub is_authored: bool,
}

impl Preset {
    fn all() -> impl Iterator<Item = Self> {
        let examples = [Lens::Nodes, Lens::Expectations]
            .into_iter()
            .flat_map(Example::for_lens);
        examples.map(|example| Preset {
            example,
            is_authored: true,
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
        Self::all()
            .flat_map(|preset| {
                [true, false].map(|is_authored| Preset {
                    is_authored,
                    ..preset
                })
            })
            .find(|preset| *file.text == *preset.text())
    }

    fn text(self) -> &'static str {
        match self.is_authored {
            true => self.example.authored().text,
            false => self.example.text,
        }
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
        ScenarioSource::new(self.slug(), self.text())
    }

    pub fn json(self) -> Value {
        serde_json::from_str(self.text()).unwrap_or_default()
    }

    /// Its cluster, if that is generated and so can be resized.
    pub fn topology(self) -> Option<Topology> {
        serde_json::from_value(self.json()["generate"].take()).ok()
    }
}
