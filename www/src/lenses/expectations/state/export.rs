//! Writes the run with expectations as a scenario file.

use super::comparison::{Comparison, Origin};
use kubeloupe_core::object::Duration;
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::versions::Switch;
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::{Until, parse_duration, with_actions};
use serde_json::Value;

impl Comparison {
    pub fn export(&self) -> String {
        let (text, scenario, options) = (self.file.written(), self.scenario(), &self.options);
        let changed = !options.edits.is_empty() || options.consistency.or(options.step_by_request).is_some();
        let source = Source {
            name: &self.file.name,
            bytes: text.as_bytes(),
        };
        let Some(mut file) = with_actions(source, Vec::new()).filter(|_| changed) else {
            return text;
        };
        let mut original: Vec<&Value> = file["actions"].as_array().into_iter().flatten().collect();
        sort_by_key(&mut original, |entry| {
            let seconds = Duration((entry["at"].as_f64().unwrap_or(0.0) * 1e9).round() as i64);
            entry["at"].as_str().and_then(parse_duration).unwrap_or(seconds)
        });
        let entries = self.origins.iter().filter_map(|origin| match origin {
            Origin::File(index) => original.get(*index).copied(),
            Origin::User(entry) => Some(entry),
            Origin::Wait => None,
        });
        file["actions"] = entries.cloned().collect();
        file["stepByRequest"] = scenario.config.steps_by_request().into();
        file["switches"]["rs_consistency_store"] =
            scenario.config.switches().has(Switch::RsConsistencyStore).into();
        if let Until::Time(end) = scenario.until {
            file["until"] = end.to_string().into();
        }
        format!("{file:#}")
    }
}
