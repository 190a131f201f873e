//! Limits a diagnosis to one namespace.

use super::Findings;
use crate::text::{Lang, Phrase, fill_text};

impl Findings {
    /// Keeps the findings about `namespace` and about cluster-scoped objects. If others were removed, returns a sentence
    /// that counts them.
    pub fn retain_namespace(&mut self, namespace: &str, lang: Lang) -> Option<String> {
        let findings = &mut self.diagnosis.findings;
        let before = findings.len();
        findings.retain(|finding| {
            ["", namespace].contains(&self.cluster.names.text(finding.object.meta.namespace))
        });
        let removed = before - findings.len();
        (removed > 0).then(|| {
            fill_text(
                Phrase::FindingsElsewhere,
                lang,
                &[namespace, &removed.to_string()],
            )
        })
    }
}
