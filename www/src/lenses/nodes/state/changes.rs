//! What the user, the shell and the jobs do to the state.

use super::load::creates_node;
use super::{FaultKind, FaultPlan, FaultTarget, LoadedScenario, NodesState, Report, RunRequest};
use crate::state::{Changes, NodeOptions, NodeSettings, Plan, Settings, Setup, Start};
use crate::store::OpenDocument;
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::{ChangeName, Editor, Operation, RunMoment, UserAction};
use kubeloupe_engine::kubectl::internal::Reply;
use kubeloupe_engine::lenses::nodes::{NodeStateFlags, run_end};
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::ops::Range;
use std::rc::Rc;

/// The command for the drain that a click starts.
pub fn drain_command(node: &str) -> String {
    format!(
        "kubectl drain {} --ignore-daemonsets --delete-emptydir-data --force",
        shell_word(node)
    )
}

impl NodesState {
    /// Shows a document at its moment.
    pub fn follow(&mut self, open: OpenDocument) {
        if !loads_like(&self.open, &open) {
            self.generation += 1;
            (self.loaded, self.error, self.skipped, self.results) = Default::default();
            self.shown_run.take();
        }
        if self.open.cluster.generation != open.cluster.generation {
            self.table = Default::default();
        }
        if !Rc::ptr_eq(&self.document().scenario.start, &open.document.scenario.start) {
            self.plan = Plan::of_start(&open.document.scenario.start);
        }
        self.open = open;
        let moment = self.store.moment();
        if std::mem::replace(&mut self.moment, moment) != moment {
            self.requested_time = moment.time;
            (self.cursor, self.stepped_from, self.awaits_step) = (moment.time, None, false);
        }
    }

    /// Simulates the same runs again, whose captions lack a language that has been loaded since.
    pub fn restart(&mut self) {
        (self.results, self.restarts) = (Default::default(), self.restarts + 1);
        self.shown_run.take();
    }

    /// Edits a generated cluster. An example becomes the user's own cluster, without its faults. The error is a message for
    /// the user.
    pub fn build(
        &mut self,
        name: ChangeName,
        change: impl FnOnce(&mut Plan),
        lang: Lang,
    ) -> Result<(), String> {
        let start = self.store.get().scenario.start.clone();
        let Some(mut plan) = Plan::of_start(&start) else {
            return Ok(());
        };
        change(&mut plan);
        let app_count = plan.app_count();
        plan.budgets.retain(|budget| budget.0 <= app_count);
        plan.check(lang)?;
        let mut file = match &*start {
            Start::Applied(file, _) => file.clone(),
            _ => json!({ "kubeloupe": "v2", "title": tr!(lang, source_drawing) }),
        };
        plan.write_to(&mut file);
        self.change(|editor| {
            editor.edit(name, 0, |document| {
                document
                    .actions
                    .retain(|action| !matches!(action.operation, Operation::Skip(_)));
                document.scenario.start = Start::of_applied_file(file).into();
            })
        });
        Ok(())
    }

    /// Changes a setting. `key` tells it from the others.
    pub fn set(&mut self, key: &'static str, change: impl FnOnce(&mut NodeOptions)) {
        self.change(|editor| {
            editor.edit(ChangeName::Setting(key), 0, |document| {
                change(&mut document.scenario.settings.nodes)
            })
        });
    }

    /// Shows one of the two runs. This is not a change that can be undone.
    pub fn show_side(&mut self, side: usize) {
        self.change(|editor| {
            editor.edit_all_versions(|setup| {
                setup.settings.nodes.side = side.min(setup.settings.nodes.compares.into())
            })
        });
    }

    /// Adds a fault at the shown time. It replaces the faults of a generated example if none of them has started.
    pub fn inject(&mut self, kind: FaultKind, target: FaultTarget) {
        let (at, Some(loaded)) = (self.cursor(), self.loaded.clone()) else {
            return;
        };
        let is_replaced =
            self.plan().is_some() && self.own_actions().all(|(action, _)| action.time(&loaded) > at);
        let skipped = self
            .own_actions()
            .filter(|_| is_replaced)
            .flat_map(|(_, indexes)| indexes.clone());
        let requests = |target| FaultPlan { at, kind, target }.requests(&loaded);
        let requests = match self.nodes_of(target) {
            Some(nodes) if nodes.is_empty() => return,
            // A zone's name selects the Nodes that it has at the start.
            Some(nodes) if !target.nodes(&loaded.roster).eq(nodes.iter().copied()) => nodes
                .into_iter()
                .map(FaultTarget::Node)
                .flat_map(requests)
                .collect(),
            _ => requests(target),
        };
        self.act(Operation::Requests(requests), skipped.collect());
    }

    /// Adds faults at their own times.
    pub fn add_faults(&mut self, faults: &[FaultPlan]) {
        let Some(loaded) = self.loaded.clone() else { return };
        self.change(|editor| {
            editor.edit(ChangeName::Action, 0, |document| {
                for fault in faults {
                    document.act(RunMoment::at(fault.at), fault.operation(&loaded));
                }
            })
        });
    }

    /// Removes the user's action with this index.
    pub fn remove_action(&mut self, index: usize) {
        self.change(|editor| editor.remove_actions(index..=index));
    }

    /// Removes some of the scenario's own actions.
    pub fn skip_actions(&mut self, indexes: Range<usize>) {
        self.change(|editor| editor.skip(indexes));
    }

    /// Performs the scenario actions of a click at the shown time.
    pub fn add_requests(&mut self, requests: Vec<Value>) {
        if !requests.is_empty() {
            self.act(Operation::Requests(requests), Vec::new());
        }
    }

    /// Like [`Self::add_requests`], for a click that stands for a command.
    pub fn add_command(&mut self, command: String, request: Value) {
        self.store.log_gesture(Some(command));
        self.add_requests(vec![request]);
    }

    /// Deletes the Nodes of a zone at the shown time.
    pub fn delete_nodes(&mut self, zone: usize) {
        let Some(report) = self.report(self.options().side) else {
            return;
        };
        let nodes = self
            .nodes_of(FaultTarget::Zone(zone))
            .unwrap_or_default()
            .into_iter();
        let nodes = nodes.filter(|&node| {
            !report
                .history
                .node_at(node, self.cursor())
                .has(NodeStateFlags::ABSENT)
        });
        let names = nodes.map(|node| &report.history.roster.nodes[node].name);
        let words = Vec::from_iter(names.clone().map(|name| shell_word(name))).join(" ");
        let command = format!("kubectl delete node {words}");
        self.store.log_gesture((!words.is_empty()).then_some(command));
        let requests =
            names.map(|name| json!({ "delete": { "apiVersion": "v1", "kind": "Node", "name": name } }));
        self.add_requests(requests.collect());
    }

    /// Starts a drain at the shown time, or stops the one that is running.
    pub fn toggle_drain(&mut self, node: usize) {
        let Some(history) = self.report(self.options().side).map(|report| &report.history) else {
            return;
        };
        let name = &history.roster.nodes[node].name;
        match history.is_draining(node, self.cursor()) {
            true => self.add_requests(vec![json!({ "stopDrain": { "node": name } })]),
            false => self.add_command(
                drain_command(name),
                json!({ "drain": { "node": name, "ignoreDaemonSets": true, "deleteEmptyDirData": true, "force": true } }),
            ),
        }
    }

    /// Changes the settings of the run that is shown. `key` tells the changed one from the others.
    pub fn set_settings(&mut self, key: &'static str, settings: NodeSettings) {
        let changes = Changes::between(self.base_settings(), settings);
        self.set(key, |options| options.changes[options.side] = changes);
    }

    pub fn compare(&mut self, compares: bool) {
        self.set("compare", |options| {
            (options.compares, options.side) = (compares, usize::from(compares));
            options.changes[1] = if compares {
                options.changes[0].clone()
            } else {
                Changes::default()
            };
        });
        self.results[1] = self.results[0].clone().filter(|_| compares);
    }

    pub fn set_loaded(&mut self, generation: u32, loaded: Result<Rc<LoadedScenario>, String>) {
        match loaded {
            _ if generation != self.generation => {}
            Ok(loaded) => self.loaded = Some(loaded),
            Err(error) => self.error = Some(error),
        }
    }

    pub fn accept_report(&mut self, side: usize, request: RunRequest, report: Report) {
        let is_useful = report.is_complete
            || report.history.end() >= self.cursor
            || self.results[side].as_ref().is_none_or(|old| old.0 == request);
        if is_useful && self.request(side).as_ref() == Some(&request) {
            self.results[side] = Some((request, report));
            self.differences = [0, 1].map(|side| {
                let [own, other] = [side, 1 - side]
                    .map(|side| self.current_report(side).filter(|report| report.is_complete));
                own?.first_difference(other?)
            });
            if self.awaits_step {
                self.step_forward();
            }
        }
    }

    /// Changes the document. The result is shown at once, unless the cluster must be loaded again.
    pub(super) fn change<T>(&mut self, change: impl FnOnce(&mut Editor<Setup>) -> T) -> T {
        let (result, document) = (self.store.change(change), self.store.get());
        if self.open.cluster.is_loaded_from(&document.scenario) {
            self.follow(OpenDocument {
                document,
                ..self.open.clone()
            });
        }
        result
    }

    fn act(&mut self, operation: Operation, skipped: Vec<usize>) {
        self.act_with(|editor, moment| {
            editor.act_at(moment, operation);
            editor.skip_with_last_change(skipped);
        });
    }

    /// Performs an input of the prompt at the shown time.
    pub fn apply_reply(&mut self, reply: &mut Reply, lang: Lang) {
        self.act_with(|editor, moment| reply.apply(editor, moment, lang));
    }

    /// Adds actions after the steps that are shown, and leaves time for their effects.
    pub(super) fn act_with(&mut self, change: impl FnOnce(&mut Editor<Setup>, RunMoment)) {
        let cursor = self.cursor();
        self.seek(cursor);
        self.change(|editor| {
            change(editor, RunMoment::after(cursor));
            let end_s = run_end::after_action(editor.moment.time).0 / Time::from_secs(1).0;
            editor.edit_all_versions(|setup| {
                let until = &mut setup.settings.nodes.until;
                *until = until.map(|seconds| seconds.max(end_s));
            });
        });
    }
}

/// Whether both have the same [`LoadedScenario`].
fn loads_like(one: &OpenDocument, other: &OpenDocument) -> bool {
    let inputs = |open: &OpenDocument| {
        let settings = &open.document.scenario.settings;
        let nodes = NodeOptions {
            replaces: settings.nodes.replaces,
            ..NodeOptions::default()
        };
        let entries = open.document.actions.iter().flat_map(UserAction::requests);
        (
            Settings {
                nodes,
                ..settings.clone()
            },
            Vec::from_iter(entries.filter(|entry| creates_node(entry)).cloned()),
        )
    };
    one.document.scenario.starts_like(&other.document.scenario) && inputs(one) == inputs(other)
}
