//! The built-in scenarios of the Deletion lens.

use super::ScenarioSource;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ExampleScenario {
    /// Its name in links and in the element's `scenario` attribute.
    pub slug: &'static str,
}

impl ExampleScenario {
    /// The example for the collector's flags. It has more objects than a figure can show, so it is no [`Example`].
    pub const QUEUE: &str = "queue";

    /// In order of difficulty.
    pub fn all() -> impl Iterator<Item = Self> {
        let mut slugs = Vec::from_iter(Example::for_lens(Lens::Deletion).map(|example| example.name));
        slugs.insert(2, Self::QUEUE);
        slugs.into_iter().map(|slug| ExampleScenario { slug })
    }

    pub fn find(slug: &str) -> Option<Self> {
        Self::all().find(|example| example.slug == slug)
    }

    /// The built-in scenario that a file equals, with the language of its title.
    pub fn of_scenario_file(scenario_file: &ScenarioSource) -> Option<(Self, Lang)> {
        let mut all = Self::all().flat_map(|lesson| Lang::ALL.map(|lang| (lesson, lang)));
        all.find(|(lesson, lang)| {
            *scenario_file
                == ScenarioSource {
                    minor: scenario_file.minor,
                    ..lesson.scenario_file(*lang)
                }
        })
    }

    pub fn title(self, language: Lang) -> String {
        tr!(language, example_title, slug = self.slug)
    }

    pub fn about(self, language: Lang) -> String {
        tr!(language, example_about, slug = self.slug)
    }

    /// The scenario, with its title in this language.
    pub fn scenario_file(self, language: Lang) -> ScenarioSource {
        let title = self.title(language);
        let text = Example::find(self.slug).map_or(include_str!("queue.yaml"), |example| example.text);
        ScenarioSource::new(&title, &text.replacen(&self.title(Lang::En), &title, 1))
    }
}
