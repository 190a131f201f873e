//! Writes the run with expectations as a scenario file.

use super::comparison::Comparison;
use kubeloupe_core::versions::Switch;
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::{Until, with_actions};

impl Comparison {
    pub fn export(&self) -> String {
        let (text, scenario, options) = (self.file.written(), self.scenario(), self.options());
        let changed = self.action_count() > 0 || options.consistency.or(options.step_by_request).is_some();
        let source = Source {
            name: &self.file.name,
            bytes: text.as_bytes(),
        };
        let Some(mut file) = with_actions(source, Vec::new()).filter(|_| changed) else {
            return text;
        };
        self.document.write_actions(&mut file);
        file["stepByRequest"] = scenario.config.steps_by_request().into();
        file["switches"]["rs_consistency_store"] =
            scenario.config.switches().has(Switch::RsConsistencyStore).into();
        if let Until::Time(end) = scenario.until {
            file["until"] = end.to_string().into();
        }
        format!("{file:#}")
    }
}
