//! The options that JavaScript passes to every command.

use crate::error::{invalid_option_error, js_error};
use crate::versions::parse_version_choice;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::tr;
use kubeloupe_formats::versions::VersionChoice;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The options that all commands share: the language and the Kubernetes version, and the settings for dumps and
/// scenarios.
#[wasm_bindgen(js_name = Question)]
#[derive(Clone, Debug)]
pub struct CommandOptions {
    pub(crate) controllers: ControllerSet,
    pub(crate) now: Option<Epoch>,
    pub(crate) default_namespace: Option<String>,
    pub(crate) lang: Lang,
    pub(crate) version: VersionChoice,
    pub(crate) schedule: Option<Schedule>,
    pub(crate) seed: Option<u64>,
}

#[wasm_bindgen(js_class = Question)]
impl CommandOptions {
    /// `language` is `en` or `zh`. `kubernetes` is the version to simulate, such as `1.37`. `switches` (`NAME=on`)
    /// override behaviours that differ between versions, and `gates` (`NAME=true`) override feature gates.
    #[wasm_bindgen(constructor)]
    pub fn new(
        language: &str,
        kubernetes: Option<String>,
        switches: Option<Vec<String>>,
        gates: Option<Vec<String>>,
    ) -> Result<Self, JsValue> {
        let lang = Lang::of_tag(language);
        Ok(CommandOptions {
            lang,
            version: parse_version_choice(kubernetes.as_deref(), switches, gates, lang)?,
            controllers: ControllerSet::all(),
            now: None,
            default_namespace: None,
            schedule: None,
            seed: None,
        })
    }

    /// The controllers that run on a dump or a live cluster. `*`, the default, is all of them.
    #[wasm_bindgen(js_name = controllers)]
    pub fn set_controllers(&mut self, names: Vec<String>) -> Result<(), JsValue> {
        self.controllers =
            ControllerSet::from_names(names.iter().map(String::as_str)).map_err(|unknown| {
                invalid_option_error("controllers", unknown, ControllerSet::known_names(), self.lang)
            })?;
        Ok(())
    }

    /// The time at which a dump was taken, in RFC 3339 format. By default it is the dump's newest timestamp.
    #[wasm_bindgen(js_name = now)]
    pub fn set_now(&mut self, time: &str) -> Result<(), JsValue> {
        let invalid_time_error = || js_error(&tr!(self.lang, error_invalid_time, value = time), "option");
        self.now = Some(Epoch::parse(time).ok_or_else(invalid_time_error)?);
        Ok(())
    }

    /// The namespace of a dump's objects that have none.
    #[wasm_bindgen(js_name = defaultNamespace)]
    pub fn set_default_namespace(&mut self, namespace: String) {
        self.default_namespace = Some(namespace);
    }

    /// Overrides the scenario's random seed and its schedule, which chooses each step: `fair`, `random` or `manual`.
    #[wasm_bindgen(js_name = schedule)]
    pub fn set_schedule(&mut self, schedule: Option<String>, seed: Option<u64>) -> Result<(), JsValue> {
        self.schedule = match schedule.as_deref() {
            None => None,
            Some("fair") => Some(Schedule::Fair),
            Some("random") => Some(Schedule::Random),
            Some("manual") => Some(Schedule::Manual),
            Some(other) => {
                return Err(invalid_option_error(
                    "schedule",
                    other,
                    &["fair", "random", "manual"],
                    self.lang,
                ));
            }
        };
        self.seed = seed;
        Ok(())
    }
}
