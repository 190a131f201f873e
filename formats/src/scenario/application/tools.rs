//! Recognises the files of other tools, and writes the commands that render the input of Helm and Kustomize.

use super::entry::Entry;
use crate::error::imported::{ImportNote, Tool, object_name};
use crate::escape::shell_quote;
use crate::manifest::diff::items;
use crate::manifest::kinds::group_of;
use serde_json::Value;
use std::collections::BTreeSet;

/// The API groups of files that configure a tool or a component, and that no API server receives.
const TOOL_GROUPS: &str = "apiserver.config.k8s.io audit.k8s.io backstage.io chainsaw.kyverno.io cli.kyverno.io \
    config.kubernetes.io ctlptl.dev eksctl.io garden.io k0sctl.k0sproject.io k3d.io kbld.k14s.io kind.x-k8s.io \
    kops.k8s.io kpt.dev kubeadm.k8s.io kubelet.config.k8s.io kubeproxy.config.k8s.io kubescheduler.config.k8s.io \
    kuttl.dev scaffolder.backstage.io skaffold vendir.k14s.io";

/// The fields of a kustomization that change no result.
const HARMLESS_FIELDS: &str = "apiVersion bases buildMetadata images kind metadata resources sortOptions";

#[derive(Default)]
pub(super) struct ToolFiles {
    charts: BTreeSet<String>,
    /// Whether there is a file in a folder of templates, or a chart with dependencies.
    pub(super) has_chart_content: bool,
    kustomizations: BTreeSet<String>,
    /// The files and folders that a kustomization includes.
    bases: BTreeSet<String>,
    /// Whether a kustomization does more than list its resources.
    changes_objects: bool,
    /// The first file with a document that cannot be parsed and has `{{`.
    pub(super) template: Option<String>,
}

impl ToolFiles {
    /// Returns whether the document configures a tool. Helm and Kustomize find that file by its name.
    pub(super) fn add(&mut self, path: &str, document: &Value) -> bool {
        let (folder, name) = split_path(path);
        let has_no_kind = document["kind"].is_null();
        if has_no_kind && name == "Chart.yaml" {
            self.charts.insert(folder.to_owned());
            self.has_chart_content |= !document["dependencies"][0].is_null();
        } else if group_of(document) == "kustomize.config.k8s.io"
            || document["apiVersion"].is_null() && ["kustomization.yaml", "kustomization.yml"].contains(&name)
        {
            self.kustomizations.insert(folder.to_owned());
            let mut fields = document.as_object().into_iter().flatten();
            self.changes_objects |= fields.any(|(key, _)| !lists(HARMLESS_FIELDS, key));
            let included = ["resources", "bases", "components"]
                .into_iter()
                .flat_map(|key| items(&document[key]));
            self.bases
                .extend(included.filter_map(Value::as_str).map(|path| join(folder, path)));
        } else {
            let is_kubeconfig = document["kind"] == "Config" && document["clusters"].is_array();
            return is_kubeconfig || lists(TOOL_GROUPS, group_of(document));
        }
        true
    }

    /// Forgets the tools whose output would not differ from these objects.
    pub(super) fn drop_harmless(&mut self, entries: &[Entry]) {
        if entries.is_empty() {
            return;
        }
        if !self.has_chart_content {
            self.charts.clear();
        }
        let files = BTreeSet::from_iter(entries.iter().map(|entry| {
            let (folder, name) = split_path(&entry.place.file);
            join(folder, name)
        }));
        let is_read = |path: &String| files.contains(path) || self.kustomizations.contains(path);
        if !self.changes_objects && self.bases.iter().all(is_read) && files.is_subset(&self.bases) {
            self.kustomizations.clear();
        }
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

fn lists(words: &str, word: &str) -> bool {
    words.split(' ').any(|listed| listed == word)
}

/// Whether a document is meant as an object. Other files, such as a chart's values, can have one of an object's keys.
pub(super) fn is_object(document: &Value) -> bool {
    let fields = document.as_object().into_iter().flatten();
    let own = fields.filter(|(key, _)| lists("apiversion kind metadata spec", &key.to_ascii_lowercase()));
    let spec = &document["spec"];
    own.count() > 1 || spec["template"].is_object() || spec["containers"].is_array()
}

/// The note for an object that makes a controller, such as Argo CD or Flux, deploy other manifests.
pub(super) fn reference_note(entry: &Entry) -> Option<ImportNote> {
    let manifest = &entry.manifest;
    let has_chart = |spec: &Value| {
        let mut sources = items(&spec["sources"]).iter().chain([&spec["source"]]);
        sources.any(|source| source["chart"].is_string())
    };
    let is_chart = match (group_of(manifest), manifest["kind"].as_str()?) {
        ("argoproj.io", "Application") => has_chart(&manifest["spec"]),
        ("argoproj.io", "ApplicationSet") => has_chart(&manifest["spec"]["template"]["spec"]),
        ("helm.toolkit.fluxcd.io", "HelmRelease") | ("helm.cattle.io", "HelmChart") => true,
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => false,
        _ => return None,
    };
    Some(ImportNote::Reference {
        object: object_name(manifest),
        place: entry.place.clone(),
        is_chart,
    })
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

/// The folder and the name of a file.
fn split_path(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or((".", path))
}

fn join(folder: &str, relative: &str) -> String {
    // The folders in the current one have no `./` before their names.
    let mut parts = Vec::from_iter(folder.split('/').filter(|_| folder != "."));
    for part in relative.split('/') {
        match part {
            "" | "." => {}
            ".." => _ = parts.pop(),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}
