//! Reports which resources could not be listed.

use crate::catalogue::Lang;
use serde::Serialize;

/// The resources of a live cluster that were not read, or were read only in one namespace.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Access {
    /// Resources that the user may not list.
    pub forbidden: Vec<String>,
    /// Resources that were skipped on request.
    pub skipped: Vec<String>,
    /// Resources that were read only in `namespace`.
    pub namespace_only: Vec<String>,
    /// The namespace in which a resource is listed instead if listing it in all namespaces is forbidden.
    pub namespace: Option<String>,
}

impl Access {
    /// One sentence for each of `forbidden`, `skipped` and `namespace_only` that is not empty.
    pub fn describe(&self, lang: Lang) -> Vec<String> {
        let namespace = self.namespace.as_deref().unwrap_or_default();
        let list = |resources: &[String]| (!resources.is_empty()).then(|| resources.join(lang.comma()));
        let sentences = [
            list(&self.forbidden).map(|list| tr!(lang, live_access_forbidden, resources = list)),
            list(&self.namespace_only).map(|list| {
                tr!(
                    lang,
                    live_access_namespace_only,
                    resources = list,
                    namespace = namespace
                )
            }),
            list(&self.skipped).map(|list| tr!(lang, live_access_skipped, resources = list)),
        ];
        sentences.into_iter().flatten().collect()
    }
}
