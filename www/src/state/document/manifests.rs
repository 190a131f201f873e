//! Makes an authored cluster of manifests that someone wrote.

use super::{EditableStart, Start};
use kubeloupe_formats::scenario::application::{Application, assume, set_assumption};
use serde_json::json;

impl Start {
    /// With `should_assume`, the cluster also has zones, and whatever else the manifests refer to and lack.
    pub fn of_application(application: Application, title: &str, minor: u32, should_assume: bool) -> Self {
        let mut file = json!({ "kubeloupe": "v1", "title": title, "kubernetes": format!("1.{minor}"), "authored": true });
        let notes = application.add_to(&mut file);
        if should_assume {
            assume(&mut file);
        }
        Start::Authored(file, notes)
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

impl EditableStart {
    pub fn set_assumption(&mut self, index: usize, enabled: bool) {
        set_assumption(&mut self.file, index, enabled);
    }
}
