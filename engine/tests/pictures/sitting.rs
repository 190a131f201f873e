//! A seeded random cluster, and random actions on it.

use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_engine::document::{Operation, Performance, UserAction};
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::{Recorder, Run, Session};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::sync::Arc;

const PARTS: [&str; 9] = [
    "Deployment/recommendation-service replicas=2",
    "Deployment/api replicas=6",
    "Deployment/empty",
    "StatefulSet/db replicas=3",
    "DaemonSet/agent",
    "Cache/sessions finalizer=example.com/flush\n  Deployment/redis replicas=1\n  Secret/password",
    "Service/web app=web",
    "PodDisruptionBudget/web app=web maxUnavailable=1",
    "Pod/debug",
];
/// `<Kind>` stands for the name of a random object of that kind.
const COMMANDS: [&str; 22] = [
    "scale deployment <Deployment> --replicas=4",
    "scale deployment <Deployment> --replicas=1",
    "scale statefulset db --replicas=1",
    "set image deployment/<Deployment> *=web:2",
    "set image deployment/<Deployment> *=web:missing",
    "rollout restart statefulset db",
    "rollout undo deployment <Deployment>",
    "delete pod <Pod>",
    "delete pod <Pod> --force --grace-period=0",
    "delete pod db-0",
    "delete replicaset <ReplicaSet> --cascade=orphan",
    "delete replicaset <ReplicaSet>",
    "delete deployment <Deployment> --cascade=foreground",
    "delete cache sessions --cascade=foreground",
    "delete node <Node>",
    "label pod <Pod> app=other --overwrite",
    "create deployment shop --image=shop:1 --replicas=2",
    "create job report --image=report:1",
    "drain <Node> --ignore-daemonsets --force --timeout=60s",
    "taint node <Node> a=b:NoExecute",
    "zoneOutage",
    "zoneRecovers",
];

pub(super) struct Sitting {
    pub file: ScenarioFile,
    pub scenario: Arc<Scenario>,
    pub actions: Vec<UserAction>,
}

impl Sitting {
    /// A cluster with two zones of two Nodes, and no actions.
    pub(super) fn of_tree(tree: &str) -> Self {
        let text = json!({ "zones": { "zone-a": 2, "zone-b": 2 }, "tree": tree }).to_string();
        let file = ScenarioFile::new("random.json", text);
        Sitting {
            scenario: file.read().unwrap().into(),
            file,
            actions: Vec::new(),
        }
    }

    pub(super) fn new(seed: u64) -> Self {
        let random = &mut Random::new(seed);
        let parts = PARTS.into_iter().filter(|_| random.below(8) <= seed as usize % 6);
        let tree = Vec::from_iter(["Deployment/web replicas=2"].into_iter().chain(parts)).join("\n");
        let mut sitting = Sitting::of_tree(&tree);
        let mut performance = sitting.perform(());
        while sitting.actions.len() < 4 {
            let (run, last) = (
                &mut performance.runs_mut()[0],
                sitting.actions.last().map_or(Time::START, UserAction::time),
            );
            // One action in three interrupts the work that the previous one has caused.
            let time = match random.below(3) {
                0 => last + Duration::from_millis([0, 30, 5_000][random.below(3)]),
                _ => run.horizon(),
            };
            run.seek(run.times().partition_point(|&other| other <= time) - 1)
                .unwrap();
            if let Some(requests) = random_requests(run.world(), random) {
                sitting
                    .actions
                    .push(UserAction::after(time, Operation::Requests(requests)));
                performance.follow(&sitting.actions).unwrap();
                while !performance.advance(1_000).unwrap() {}
            }
        }
        sitting
    }

    /// Simulates the actions to their end, as a lens does.
    pub(super) fn perform<R: Recorder>(&self, recorder: R) -> Performance<R> {
        let mut performance = Performance::new(
            Session::new(Run::from_scenario(self.scenario.clone(), recorder)),
            None,
        );
        performance.follow(&self.actions).unwrap();
        while !performance.advance(1_000).unwrap() {}
        performance
    }
}

/// Returns `None` if the cluster has no object for the chosen command.
fn random_requests(world: &World, random: &mut Random) -> Option<Vec<Value>> {
    let (cluster, mut command) = (world.cluster(), COMMANDS[random.below(COMMANDS.len())].to_owned());
    if command.starts_with("zone") {
        return Some(vec![json!({ "fault": { command: { "zone": "zone-a" } } })]);
    }
    if let Some(kind) = command.split(['<', '>']).nth(1) {
        let objects = Vec::from_iter(
            world
                .api()
                .objects()
                .filter(|object| cluster.names.text(cluster.kinds.get(object.kind).kind) == kind),
        );
        let object = objects.get(random.below(objects.len().max(1)))?;
        command = command.replace(&format!("<{kind}>"), cluster.names.text(object.meta.name));
    }
    Some(requests_of(world, &command)).filter(|requests| !requests.is_empty())
}

pub(super) fn requests_of(world: &World, command: &str) -> Vec<Value> {
    let context = Context {
        world,
        epoch: Default::default(),
        namespace: "default",
        lang: Lang::En,
    };
    kubectl::run(context, command).actions
}
