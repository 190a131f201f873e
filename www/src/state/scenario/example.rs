//! The built-in scenarios of the Deletion lens.

use super::ScenarioSource;
use kubeloupe_engine::examples::Example;
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, Debug)]
pub struct ExampleScenario {
    /// Its name in links and in the element's `sample` attribute.
    pub slug: &'static str,
    title: fn(Lang) -> &'static str,
    about: fn(Lang) -> &'static str,
}

impl PartialEq for ExampleScenario {
    fn eq(&self, other: &Self) -> bool {
        self.slug == other.slug
    }
}

impl Eq for ExampleScenario {}

impl ExampleScenario {
    /// In order of difficulty.
    pub const ALL: [ExampleScenario; 6] = [
        ExampleScenario {
            slug: "foreground",
            title: |lang| tr!(lang, example_foreground),
            about: |lang| tr!(lang, example_foreground_about),
        },
        ExampleScenario {
            slug: "finalizer",
            title: |lang| tr!(lang, example_finalizer),
            about: |lang| tr!(lang, example_finalizer_about),
        },
        ExampleScenario {
            slug: "recreated",
            title: |lang| tr!(lang, example_recreated),
            about: |lang| tr!(lang, example_recreated_about),
        },
        ExampleScenario {
            slug: "namespace",
            title: |lang| tr!(lang, example_namespace),
            about: |lang| tr!(lang, example_namespace_about),
        },
        ExampleScenario {
            slug: "rollout",
            title: |lang| tr!(lang, example_rollout),
            about: |lang| tr!(lang, example_rollout_about),
        },
        ExampleScenario {
            slug: "outage",
            title: |lang| tr!(lang, example_outage),
            about: |lang| tr!(lang, example_outage_about),
        },
    ];

    pub fn of_slug(slug: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lesson| lesson.slug == slug)
    }

    /// The built-in scenario that a file equals, with the language of its title.
    pub fn of_scenario_file(scenario_file: &ScenarioSource) -> Option<(Self, Lang)> {
        let mut all = Self::ALL
            .into_iter()
            .flat_map(|lesson| Lang::ALL.map(|lang| (lesson, lang)));
        all.find(|(lesson, lang)| {
            *scenario_file
                == ScenarioSource {
                    minor: scenario_file.minor,
                    ..lesson.scenario_file(*lang)
                }
        })
    }

    pub fn title(self, language: Lang) -> &'static str {
        (self.title)(language)
    }

    pub fn about(self, language: Lang) -> &'static str {
        (self.about)(language)
    }

    /// The scenario, with its title in this language.
    pub fn scenario_file(self, language: Lang) -> ScenarioSource {
        let title = self.title(language);
        let text = Example::find(self.slug).map_or("", |example| example.text);
        ScenarioSource {
            name: title.into(),
            text: text.replacen(self.title(Lang::En), title, 1).into(),
            files: [].into(),
            minor: None,
            reconcilers: true,
            random_taint_order: true,
            framing: None,
        }
    }
}
