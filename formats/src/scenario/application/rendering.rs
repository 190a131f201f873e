//! Recognises the input of Helm and Kustomize, and writes the commands that render it.

use crate::error::imported::{ImportNote, Tool};
use crate::forecast::escape::shell_quote;
use crate::manifest::diff::items;
use crate::manifest::kinds::group_of;
use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Default)]
pub(super) struct ToolFiles {
    charts: BTreeSet<String>,
    kustomizations: BTreeSet<String>,
    /// The folders that another kustomization includes.
    bases: BTreeSet<String>,
    /// The first file with a document that cannot be parsed and has `{{`.
    pub(super) template: Option<String>,
}

impl ToolFiles {
    /// Returns whether the document configures one of the tools. Both find that file by its name.
    pub(super) fn add(&mut self, path: &str, document: &Value) -> bool {
        let (folder, name) = path.rsplit_once('/').unwrap_or((".", path));
        let has_no_kind = document["kind"].is_null();
        if has_no_kind && name == "Chart.yaml" {
            self.charts.insert(folder.to_owned());
        } else if group_of(document) == "kustomize.config.k8s.io"
            || document["apiVersion"].is_null() && ["kustomization.yaml", "kustomization.yml"].contains(&name)
        {
            self.kustomizations.insert(folder.to_owned());
            let included = ["resources", "bases", "components"]
                .into_iter()
                .flat_map(|key| items(&document[key]));
            self.bases
                .extend(included.filter_map(Value::as_str).map(|path| join(folder, path)));
        } else {
            return false;
        }
        true
    }

    /// Whether the file is a template of one of the charts. Even a valid one may be excluded by a condition.
    pub(super) fn is_in_chart(&self, path: &str) -> bool {
        let folders = path.match_indices("/templates/").map(|(end, _)| &path[..end]);
        let mut folders = folders.chain(path.starts_with("templates/").then_some("."));
        folders.any(|folder| self.charts.contains(folder))
    }

    pub(super) fn notes(&self) -> Vec<ImportNote> {
        let is_subchart = |folder: &str| {
            folder
                .rsplit_once("/charts/")
                .is_some_and(|(parent, _)| self.charts.contains(parent))
        };
        let charts = self.charts.iter().filter(|folder| !is_subchart(folder));
        let mut overlays = Vec::from_iter(self.kustomizations.difference(&self.bases));
        if overlays.is_empty() {
            overlays.extend(&self.kustomizations);
        }
        let placeholder = (self.template.is_some() && self.charts.is_empty()).then(|| "CHART".to_owned());
        let tools = [
            (Tool::Helm, "helm template", Vec::from_iter(charts)),
            (Tool::Kustomize, "kubectl kustomize", overlays),
            (Tool::Template, "helm template", Vec::from_iter(&placeholder)),
        ];
        let notes =
            tools
                .into_iter()
                .filter(|(.., folders)| !folders.is_empty())
                .map(|(tool, program, folders)| {
                    let command =
                        |folder: &&String| format!("{program} {} > rendered.yaml", argument(folder));
                    ImportNote::Unrendered {
                        tool,
                        commands: folders.iter().map(command).collect(),
                        is_packed: folders.iter().any(|folder| folder.split('/').any(is_archive)),
                        paths: match tool {
                            Tool::Template => Vec::from_iter(self.template.clone()),
                            _ => folders.into_iter().cloned().collect(),
                        },
                    }
                });
        notes.collect()
    }
}

fn is_archive(name: &str) -> bool {
    [".zip", ".tar", ".tgz", ".gz"]
        .iter()
        .any(|end| name.ends_with(end))
}

/// The path of a folder in a shell, once any archive around it is unpacked.
fn argument(folder: &str) -> String {
    let parts = folder
        .split('/')
        .filter(|part| !is_archive(part) && !["", "."].contains(part));
    let root = if folder.starts_with('/') { "" } else { "." };
    shell_quote(&Vec::from_iter([root].into_iter().chain(parts)).join("/"))
}

fn join(folder: &str, relative: &str) -> String {
    let mut parts = Vec::from_iter(folder.split('/'));
    for part in relative.split('/') {
        match part {
            "" | "." => {}
            ".." => _ = parts.pop(),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}
