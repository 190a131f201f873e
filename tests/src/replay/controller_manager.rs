//! Replays recordings of a kube-controller-manager that ran normally, without being advanced step by step.
//!
//! Each step is a batch of client requests, after which the simulation must have the same objects as the recording. The
//! controllers' writes are compared too if they were the same in two runs of the real controllers.

use super::{SymbolTable, minor_of, render_object};
use crate::recording_cluster;
use kubeloupe_core::apiserver::{PatchForm, Verb};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Duration, Name, Time};
use kubeloupe_core::sim::Flags;
use kubeloupe_core::sim::Latency;
use kubeloupe_core::sim::internal::{Effects, Random};
use kubeloupe_core::sim::{Action, Call, Config, Effect, Fault, Schedule, World};
use kubeloupe_formats::wire;
use serde_json::{Value, json};

/// How long the recorder waited for another write before it ended a step.
const QUIET_PERIOD: Duration = Duration::from_millis(1200);
/// How many random action orders are tried if [`Order::Serial`] does not match. Some recordings match only if two
/// workers interleave.
const MAX_RANDOM_ORDERS: u64 = 400;
const MAX_STEPS: u32 = 100_000;
/// The namespaces that exist at the start of every recording.
const NAMESPACES: [&str; 2] = ["a", "b"];

/// The order in which concurrent actions run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Order {
    /// Finishes each kind of work before the next: event deliveries, graph changes, orphaning, deletions.
    Serial,
    /// Picks actions at random with this seed. The clock advances only when no other action is enabled.
    Random(u64),
}

/// Replays `recording` in the serial order and then in random orders, until one matches.
///
/// Returns the number of objects and writes compared, or the first difference in the serial order.
pub fn replay_controller_manager(recording: &Value) -> Result<usize, String> {
    let serial_result = replay_controller_manager_in_order(recording, Order::Serial);
    if serial_result.is_ok() {
        return serial_result;
    }
    (1..=MAX_RANDOM_ORDERS)
        .find_map(|seed| replay_controller_manager_in_order(recording, Order::Random(seed)).ok())
        .map_or(serial_result, Ok)
}

/// Replays `recording` in one order.
pub fn replay_controller_manager_in_order(recording: &Value, order: Order) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut replay = Replay::new(recording, order)?;
    for (index, step) in steps.iter().enumerate() {
        replay
            .replay_step(step, &steps[index..])
            .map_err(|difference| format!("step {index}: {difference}"))?;
    }
    Ok(replay.comparisons)
}

struct Replay {
    world: World,
    /// Maps the recording's placeholders for UIDs and resource versions, such as `u1` and `r1`, to the simulated values.
    symbols: SymbolTable,
    random: Option<Random>,
    should_compare_writes: bool,
    comparisons: usize,
}

impl Replay {
    fn new(recording: &Value, order: Order) -> Result<Self, String> {
        let minor = minor_of(recording)?;
        let config = Config {
            minor,
            controllers: ControllerSet::of(&[ControllerId::GarbageCollector, ControllerId::Namespace]),
            flags: Flags {
                kube_api_qps_milli: 0,
                ..Flags::default()
            },
            latency: Latency {
                watch: Duration::ZERO,
                api: Duration::ZERO,
                pod_start: None,
            },
            ..Config::default()
        };
        let random = match order {
            Order::Serial => None,
            Order::Random(seed) => Some(Random::new(seed)),
        };
        let mut replay = Replay {
            world: World::new(config, recording_cluster(minor), 1),
            symbols: SymbolTable::default(),
            random,
            should_compare_writes: recording["writesAgreeInTwoRuns"] == true,
            comparisons: 0,
        };
        for name in NAMESPACES {
            let body = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
            replay.send_request(&json!({ "verb": "create", "kind": "Namespace", "body": body }))?;
        }
        replay.run_until_quiet()?;
        Ok(replay)
    }

    /// Replays one step. `remaining_steps` starts with this step and includes all later ones.
    fn replay_step(&mut self, step: &Value, remaining_steps: &[Value]) -> Result<(), String> {
        let requests = step["requests"].as_array().map_or(&[][..], Vec::as_slice);
        for (index, request) in requests.iter().enumerate() {
            let result = self.send_request(request)?;
            if let Some(uid) = result.created_uid
                && let Some(symbol) = created_uid_symbol(request, index, remaining_steps)
            {
                self.symbols.bind_uid(&symbol, &uid)?;
            }
            if request["code"] != result.code {
                return Err(format!(
                    "request {index} {request}: got status code {}",
                    result.code
                ));
            }
        }
        let writes = self.run_until_quiet()?;
        self.compare_objects(&step["objects"])?;
        if self.should_compare_writes {
            self.compare_writes(&step["writes"], &writes)?;
        }
        Ok(())
    }

    fn send_request(&mut self, recorded: &Value) -> Result<RequestResult, String> {
        let resolved_request = self.symbols.resolve_request(recorded);
        let request = wire::read_request(self.world.cluster_mut(), &resolved_request)
            .map_err(|error| error.to_string())?;
        let calls = self.apply(&Action::Client(Box::new(request)))?;
        let [call] = calls.as_slice() else {
            return Err(format!("{} calls for one request", calls.len()));
        };
        let created_uid = match (&call.request.verb, call.response.as_object()) {
            (Verb::Create(_), Some(object)) => Some(self.text(object.meta.uid)),
            _ => None,
        };
        Ok(RequestResult {
            code: call.response.code,
            created_uid,
        })
    }

    /// Applies one action and returns its API calls.
    fn apply(&mut self, action: &Action) -> Result<Vec<Call>, String> {
        let mut fx = Effects::default();
        self.world
            .apply_with(action, &mut fx)
            .map_err(|rejection| format!("rejected: {rejection:?}"))?;
        let calls = fx.take().into_iter().filter_map(|effect| match effect {
            Effect::Call(call) => Some(*call),
            _ => None,
        });
        Ok(calls.collect())
    }

    /// Runs the controllers until there has been no write for [`QUIET_PERIOD`]. Returns their writes.
    fn run_until_quiet(&mut self) -> Result<Vec<Value>, String> {
        let start_time = self.world.now();
        let mut writes = Vec::new();
        for _ in 0..MAX_STEPS {
            let quiet_deadline = self.world.last_write().max(start_time) + QUIET_PERIOD;
            // `Action::Advance` moves the clock to the next due time, which must not be after the deadline.
            let next = self
                .next_action()
                .filter(|action| *action != Action::Advance || self.has_work_due_by(quiet_deadline));
            let Some(action) = next else {
                // Advance the clock to the deadline without running anything.
                self.apply(&Action::Fault(Fault::Sleep(quiet_deadline)))?;
                return Ok(writes);
            };
            let calls = self.apply(&action)?;
            writes.extend(calls.iter().filter_map(|call| self.render_write(call)));
        }
        Err(format!("not quiet after {MAX_STEPS} steps"))
    }

    fn has_work_due_by(&self, time: Time) -> bool {
        self.world.next_due().is_some_and(|due| due <= time)
    }

    fn next_action(&mut self) -> Option<Action> {
        let Some(random) = &mut self.random else {
            return self.world.next(Schedule::Fair);
        };
        let mut enabled_actions = self.world.enabled();
        if enabled_actions.len() > 1 {
            enabled_actions.retain(|action| *action != Action::Advance);
        }
        (!enabled_actions.is_empty())
            .then(|| enabled_actions.swap_remove(random.below(enabled_actions.len())))
    }

    /// Renders a write call, or returns `None` for a read.
    fn render_write(&self, call: &Call) -> Option<Value> {
        let cluster = self.world.cluster();
        let verb = &call.request.verb;
        if matches!(verb, Verb::Get | Verb::List) {
            return None;
        }
        let target = &call.request.target;
        let mut rendered = json!({ "verb": wire::verb(verb), "code": call.response.code });
        let resource = cluster.kinds.get(target.kind).resource;
        for (key, name) in [
            ("resource", resource),
            ("namespace", target.namespace),
            ("name", target.name),
        ] {
            if name != Name::EMPTY {
                rendered[key] = self.text(name).into();
            }
        }
        let unsupported_patch_type = matches!(verb, Verb::Patch(patch) if patch.form == PatchForm::Strategic)
            && call.response.code == 415;
        if !unsupported_patch_type && let Some(body) = wire::body(&cluster.names, verb) {
            rendered["body"] = body;
        }
        Some(rendered)
    }

    fn compare_objects(&mut self, recorded: &Value) -> Result<(), String> {
        let cluster = self.world.cluster();
        let stored = self
            .world
            .api()
            .objects()
            .map(|object| render_object(cluster, object));
        let stored: Vec<Value> = stored.filter(|object| object["kind"] != "Namespace").collect();
        let recorded = recorded.as_array().cloned().unwrap_or_default();
        self.comparisons += recorded.len();
        self.symbols.compare(
            "objects",
            &normalized_objects(recorded),
            &normalized_objects(stored),
        )
    }

    fn compare_writes(&mut self, recorded: &Value, simulated: &[Value]) -> Result<(), String> {
        let recorded = recorded.as_array().map_or(&[][..], Vec::as_slice);
        self.comparisons += recorded.len();
        let sorted_lines = |writes: Vec<Value>| {
            let mut lines: Vec<String> = writes.iter().map(Value::to_string).collect();
            lines.sort();
            lines
        };
        let simulated = sorted_lines(
            simulated
                .iter()
                .map(|write| self.normalize_write(write))
                .collect(),
        );
        let recorded = sorted_lines(recorded.iter().map(|write| self.normalize_write(write)).collect());
        if recorded == simulated {
            return Ok(());
        }
        Err(format!(
            "writes\n  recorded {recorded:#?}\n  simulated {simulated:#?}"
        ))
    }

    /// Replaces the UIDs in a write with the recording's symbols, and each `resourceVersion` with `true`.
    fn normalize_write(&self, write: &Value) -> Value {
        match write {
            Value::Array(items) => items.iter().map(|item| self.normalize_write(item)).collect(),
            Value::Object(fields) => {
                let normalize_field = |(key, value): (&String, &Value)| {
                    let value = match (key.as_str(), value) {
                        ("resourceVersion", _) => Value::Bool(true),
                        ("uid", Value::String(uid)) => self
                            .symbols
                            .symbol_of_uid(uid)
                            .map_or_else(|| value.clone(), Value::from),
                        _ => self.normalize_write(value),
                    };
                    (key.clone(), value)
                };
                Value::Object(fields.iter().map(normalize_field).collect())
            }
            _ => write.clone(),
        }
    }

    fn text(&self, name: Name) -> String {
        self.world.cluster().names.text(name).to_owned()
    }
}

struct RequestResult {
    code: u16,
    /// The UID of the created object.
    created_uid: Option<String>,
}

/// Sorts objects by kind, namespace and name, and removes their `resourceVersion`.
fn normalized_objects(mut objects: Vec<Value>) -> Value {
    for object in &mut objects {
        if let Some(metadata) = object["metadata"].as_object_mut() {
            metadata.remove("resourceVersion");
        }
    }
    objects.sort_by_key(|object| {
        let metadata = &object["metadata"];
        format!(
            "{} {} {}",
            object["kind"], metadata["namespace"], metadata["name"]
        )
    });
    objects.into()
}

/// Finds the recording's symbol (such as `u1`) for the UID of the object that `request` creates. The request is at
/// `request_index` in the first of `steps`.
///
/// Responses are not recorded, so this searches the objects that exist after the step, then the writes to the object,
/// then the owner references to it.
fn created_uid_symbol(request: &Value, request_index: usize, steps: &[Value]) -> Option<String> {
    let metadata = &request["body"]["metadata"];
    let (name, namespace) = (&metadata["name"], &metadata["namespace"]);
    let array_field = |step: &Value, field: &str| step[field].as_array().cloned().unwrap_or_default();
    let step = steps.first()?;
    let later_requests = array_field(step, "requests").split_off(request_index + 1);
    let is_recreated = later_requests.iter().any(|other| {
        other["verb"] == "create"
            && other["kind"] == request["kind"]
            && other["body"]["metadata"]["name"] == *name
            && other["body"]["metadata"]["namespace"] == *namespace
    });
    let uid_after_step = array_field(step, "objects").into_iter().find_map(|object| {
        let metadata = &object["metadata"];
        let is_same_object = object["kind"] == request["kind"]
            && metadata["name"] == *name
            && metadata["namespace"] == *namespace;
        is_same_object.then(|| metadata["uid"].clone())
    });
    if !is_recreated && uid_after_step.is_some() {
        return uid_after_step?.as_str().map(str::to_owned);
    }
    let resource = format!("{}s", request["kind"].as_str()?.to_lowercase());
    let uid_from_writes = array_field(step, "writes").into_iter().find_map(|write| {
        let is_same_object =
            write["resource"] == resource && write["name"] == *name && write["namespace"] == *namespace;
        let body = &write["body"];
        let uid = [&body["preconditions"]["uid"], &body["metadata"]["uid"]]
            .into_iter()
            .find(|uid| uid.is_string());
        uid.filter(|uid| is_same_object && Some(*uid) != uid_after_step.as_ref())
            .cloned()
    });
    let uid_from_references = || {
        let later_step_requests = steps[1..].iter().flat_map(|step| array_field(step, "requests"));
        later_requests
            .iter()
            .cloned()
            .chain(later_step_requests)
            .find_map(|other| {
                let references = other["body"]["metadata"]["ownerReferences"].as_array().cloned()?;
                let refers_to_created = |reference: &Value| {
                    reference["kind"] == request["kind"]
                        && reference["name"] == *name
                        && reference["apiVersion"] == request["body"]["apiVersion"]
                        && Some(&reference["uid"]) != uid_after_step.as_ref()
                };
                references
                    .iter()
                    .find(|reference| refers_to_created(reference))
                    .map(|reference| reference["uid"].clone())
            })
    };
    uid_from_writes
        .or_else(uid_from_references)?
        .as_str()
        .map(str::to_owned)
}
