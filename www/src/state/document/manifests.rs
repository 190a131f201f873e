//! Makes an applied cluster of manifests that someone wrote.

use super::{EditableStart, Start};
use crate::state::visible_text;
use kubeloupe_formats::scenario::application::{Application, assume, set_assumption, with_planned_nodes};
use serde_json::{Value, json};

impl Start {
    /// With `should_assume`, the cluster also has zones, and whatever else the manifests refer to and lack.
    pub fn of_application(application: Application, title: &str, minor: u32, should_assume: bool) -> Self {
        let mut file = json!({ "kubeloupe": "v2", "title": title, "kubernetes": format!("1.{minor}") });
        let unstored = application.add_to(&mut file);
        spell_out_names(&mut file);
        if should_assume {
            assume(&mut file);
        }
        Start::Applied(file, unstored)
    }

    /// `None` if the text is a dump.
    #[cfg(test)]
    pub fn of_manifests(text: &str, should_assume: bool) -> Option<Self> {
        use kubeloupe_core::versions::DEFAULT_MINOR;
        let inputs = crate::state::Inputs::one("app.yaml", text.as_bytes().to_vec());
        let application = inputs.manifest_reader().finish().unwrap()?;
        Some(Start::of_application(
            application,
            "app.yaml",
            DEFAULT_MINOR,
            should_assume,
        ))
    }
}

/// Makes invisible characters visible in names, and in the references and notes that repeat them, as for a dump.
fn spell_out_names(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(spell_out_names),
        Value::Object(fields) => {
            for (key, field) in fields {
                let is_name = key.ends_with("Name")
                    || ["name", "namespace", "kind", "object", "file"].contains(&&**key);
                match field {
                    Value::String(text) if is_name => *text = visible_text(text),
                    _ => spell_out_names(field),
                }
            }
        }
        _ => {}
    }
}

impl EditableStart {
    /// The user's edits to the zones stay.
    pub fn set_assumption(&mut self, index: usize, enabled: bool) {
        let versions = with_planned_nodes(&self.file, index).map(|planned| [planned, self.file.clone()]);
        set_assumption(&mut self.file, index, enabled);
        if let Some(versions) = versions {
            let [planned, edited] = versions.map(|file| EditableStart {
                file,
                actions: Vec::new(),
            });
            self.repeat_zone_edits(&planned, &edited);
        }
    }
}
