//! Replays recordings of the namespace deleter, in which deletion passes alternate with client requests.

use super::finalizer_order::apply_recorded_finalizer_order;
use super::response::{compare_response_and_events, render_metadata, render_watch_event};
use super::{SymbolTable, minor_of};
use crate::recording_cluster;
use kubeloupe_core::apiserver::{ApiServer, Change, Cluster, Request, Response, Verb, WatchEvent};
use kubeloupe_core::controllers::namespace::{NamespaceContext, NamespaceController};
use kubeloupe_core::object::{
    DiscoveryFailure, Duration, Facts, KindId, Name, NamespaceFacts, NamespacePhase, Object, ObjectKey, Time,
};
use kubeloupe_core::sim::internal::{Effects, NamespaceDecision};
use kubeloupe_core::sim::{Actor, Config, Decision, Effect, QueueName, QueueReason, WorkerId};
use kubeloupe_formats::wire;
use kubeloupe_formats::wire::condition;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

const WORKER: WorkerId = WorkerId {
    queue: QueueName::Namespace,
    number: 0,
};

/// The error in every recording in which discovery fails. Discovery still returns the complete resource list.
const DISCOVERY_ERROR: &str = "unable to retrieve the complete list of server APIs: broken.example.com/v1: the server \
                                is currently unable to handle the request";

/// Replays a namespace deleter recording. Returns the number of calls compared, or the first difference.
pub fn replay_namespace(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut replay = Replay::new(recording)?;
    let mut call_count = 0;
    for (number, step) in steps.iter().enumerate() {
        let result = match step["do"].as_str() {
            Some("namespace") => replay.compare_initial_state(step),
            Some("client") => replay.client_request(&step["request"]).map(|()| call_count += 1),
            Some("pass") => replay.replay_pass(step).map(|calls| call_count += calls),
            _ => Err("unknown step".to_owned()),
        };
        result.map_err(|difference| format!("step {number}, {}: {difference}", step["do"]))?;
    }
    Ok(call_count)
}

struct Replay {
    cluster: Cluster,
    api: ApiServer,
    controller: NamespaceController,
    symbols: SymbolTable,
    /// The ADDED events of the two initial namespaces, which are recorded with the first Namespace request.
    initial_events: Vec<WatchEvent>,
    /// Whether this version deletes pods before all other content (ordered deletion).
    pods_first: bool,
    now: Time,
}

/// The API calls of one pass, in the format of the recordings.
struct Calls(Vec<Value>);

impl Replay {
    fn new(recording: &Value) -> Result<Self, String> {
        let server_minor = match &recording["serverKubernetes"] {
            Value::Null => minor_of(recording)?,
            version => minor_of(&json!({ "kubernetes": version }))?,
        };
        let mut cluster = recording_cluster(server_minor);
        let resources: Option<Vec<KindId>> = recording["resources"]
            .as_array()
            .ok_or("no resources")?
            .iter()
            .map(|resource| {
                let resource_name = resource.as_str()?;
                let has_resource_name =
                    |names: &kubeloupe_core::object::Names, kind: &kubeloupe_core::object::Kind| {
                        names.text(kind.resource) == resource_name
                    };
                wire::resolve_kind(&cluster, None, has_resource_name).map(|(kind, _)| kind)
            })
            .collect();
        let config = Config {
            minor: minor_of(recording)?,
            namespace_resources: Some(resources.ok_or("unknown resource")?),
            ..Config::default()
        };
        let mut api = ApiServer::default();
        for name in ["a", "b"] {
            let create =
                json!({ "verb": "create", "kind": "Namespace", "body": { "metadata": { "name": name } } });
            send(&mut cluster, &mut api, Time::START, &create)?;
        }
        Ok(Replay {
            initial_events: api.take_watch_events(),
            controller: NamespaceController::new(&config),
            pods_first: config.minor >= 33,
            cluster,
            api,
            symbols: SymbolTable::default(),
            now: Time::START,
        })
    }

    /// Returns namespace `a`, the one that the recordings delete, if it still exists.
    fn stored_namespace(&self) -> Option<&Arc<Object>> {
        let kind = self.cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE)?;
        let name = self.cluster.names.find("a")?;
        self.api.get(&ObjectKey {
            kind,
            namespace: Name::EMPTY,
            name,
        })
    }

    /// Compares the initial state of the namespace.
    fn compare_initial_state(&mut self, step: &Value) -> Result<(), String> {
        let stored = self.stored_namespace().ok_or("no namespace")?.clone();
        let metadata = render_metadata(&self.cluster, &stored);
        self.symbols.compare("metadata", &step["metadata"], &metadata)?;
        self.symbols
            .compare("spec", &step["spec"], &self.render_namespace(&stored)["spec"])
    }

    /// Renders a namespace with its conditions sorted by type and without timestamps.
    fn render_namespace(&self, namespace: &Object) -> Value {
        let Facts::Namespace(facts) = &namespace.facts else {
            return Value::Null;
        };
        let mut spec = json!({});
        if !facts.spec_finalizers.is_empty() {
            let finalizers = facts
                .spec_finalizers
                .iter()
                .map(|&finalizer| self.cluster.names.text(finalizer));
            spec["finalizers"] = finalizers.collect();
        }
        json!({
            "metadata": render_metadata(&self.cluster, namespace),
            "spec": spec,
            "status": self.render_status(facts.phase, &facts.conditions),
        })
    }

    fn render_status(
        &self,
        phase: NamespacePhase,
        conditions: &[kubeloupe_core::object::NamespaceCondition],
    ) -> Value {
        let names = &self.cluster.names;
        let by_type: BTreeMap<&str, Value> = conditions
            .iter()
            .map(|condition| {
                let rendered = json!({
                    "type": names.text(condition.kind),
                    "status": names.text(condition.status),
                    "reason": names.text(condition.reason),
                    "message": condition::message(names, "a", condition),
                });
                (names.text(condition.kind), rendered)
            })
            .collect();
        let mut status = json!({ "phase": format!("{phase:?}") });
        if !by_type.is_empty() {
            status["conditions"] = by_type.into_values().collect();
        }
        status
    }

    /// Sends a client request and compares the result.
    fn client_request(&mut self, recorded: &Value) -> Result<(), String> {
        let mut request = recorded.clone();
        if let Some(body) = recorded.get("body") {
            request["body"] = self.symbols.resolve(body);
        }
        let targets_namespace = recorded["kind"] == "Namespace";
        let mut response = send(&mut self.cluster, &mut self.api, self.now, &request)?;
        let mut events = Vec::new();
        if targets_namespace {
            events.append(&mut self.initial_events);
        }
        events.extend(self.api.take_watch_events());
        if targets_namespace && recorded["verb"] == "delete" {
            apply_recorded_finalizer_order(
                &self.cluster,
                &mut self.api,
                recorded,
                &mut response,
                &mut events,
            );
        }
        compare_response_and_events(&mut self.symbols, &self.cluster, recorded, &response, &events)
            .map_err(|difference| format!("{recorded}: {difference}"))
    }

    /// Runs one pass of the deleter. Returns the number of calls that it made.
    fn replay_pass(&mut self, step: &Value) -> Result<usize, String> {
        let seconds_since_deletion = step["secondsSinceDeletion"].as_i64().ok_or("no time")?;
        let deleted_at = self
            .stored_namespace()
            .and_then(|stored| stored.meta.deletion_timestamp);
        self.now = deleted_at.unwrap_or(self.now) + Duration::from_secs(seconds_since_deletion);
        let discovery_fails = step["discoveryFails"] == true;
        let error = Arc::make_mut(&mut self.cluster.names).intern(DISCOVERY_ERROR);
        // Fail the whole discovery call, not only some API groups.
        self.cluster.discovery_failure = discovery_fails.then_some(DiscoveryFailure::Whole(error));
        let mut fx = Effects::default();
        self.start_worker(&mut fx)?;
        let (calls, events) = self.serve_requests(&mut fx);
        self.compare_outcome(step, fx.as_slice())?;
        let call_count = self.compare_calls(&step["calls"], &calls)?;
        self.compare_events(&step["watch"], &events)?;
        let rendered = self
            .stored_namespace()
            .map_or(Value::Null, |stored| self.render_namespace(stored));
        self.symbols.compare("namespace", &step["namespace"], &rendered)?;
        Ok(call_count)
    }

    /// Makes the worker start on the namespace now. The controller waits five seconds before it processes a deleted
    /// namespace, so its watch event is backdated by five seconds.
    fn start_worker(&mut self, fx: &mut Effects) -> Result<(), String> {
        let kind = self
            .cluster
            .kinds
            .find_by_group(Name::EMPTY, Name::NAMESPACE)
            .ok_or("no kind")?;
        let name = self.cluster.names.find("a").ok_or("no name")?;
        let mut terminating_namespace = Object {
            kind,
            meta: Default::default(),
            facts: Facts::Namespace(Arc::new(NamespaceFacts::default())),
        };
        terminating_namespace.meta.name = name;
        terminating_namespace.meta.deletion_timestamp = Some(self.now);
        let mut cx = NamespaceContext {
            cluster: &self.cluster,
            now: Time(self.now.0 - Duration::from_secs(5).0),
            fx: &mut Effects::off(),
        };
        self.controller
            .observe(Change::Modified, &Arc::new(terminating_namespace), &mut cx);
        let mut cx = NamespaceContext {
            cluster: &self.cluster,
            now: self.now,
            fx,
        };
        // Queue the namespace, whose delay has now passed, and let the worker take it.
        self.controller.advance(&mut cx);
        self.controller.take(WORKER, &mut cx);
        Ok(())
    }

    /// Serves the worker's requests until the pass ends. Returns the rendered calls and watch events.
    fn serve_requests(&mut self, fx: &mut Effects) -> (Vec<Value>, Vec<Value>) {
        let mut calls = Vec::new();
        while let Some(request) = self.controller.request(WORKER).cloned() {
            let actor = Actor::NamespaceController;
            let response = self.api.handle(&mut self.cluster, self.now, actor, &request, fx);
            calls.push(self.render_call(&request, &response));
            let mut cx = NamespaceContext {
                cluster: &self.cluster,
                now: self.now,
                fx,
            };
            self.controller.handle_response(WORKER, &response, &mut cx);
        }
        let watch_events = self.api.take_watch_events();
        let events = watch_events
            .iter()
            .map(|event| render_watch_event(&self.cluster, event))
            .collect();
        (calls, events)
    }

    fn render_call(&self, request: &Request, response: &Response) -> Value {
        let names = &self.cluster.names;
        let target = &request.target;
        let mut call = json!({
            "verb": wire::verb(&request.verb),
            "apiVersion": names.text(target.api_version),
            "resource": names.text(self.cluster.kinds.get(target.kind).resource),
            "code": response.code,
        });
        let mut set_field = |key: &str, value: Value| call[key] = value;
        for (key, name) in [("namespace", target.namespace), ("name", target.name)] {
            if name != Name::EMPTY {
                set_field(key, names.text(name).into());
            }
        }
        match &request.verb {
            Verb::UpdateNamespaceStatus(status) => {
                set_field("subresource", "status".into());
                set_field(
                    "body",
                    json!({ "status": self.render_status(status.phase, &status.conditions) }),
                );
            }
            Verb::Finalize(_) => {
                set_field("subresource", "finalize".into());
                set_field("body", json!({ "status": {} }));
            }
            verb => {
                if let Some(body) = wire::body(names, verb) {
                    set_field("body", body);
                }
            }
        }
        if let Some(reason) = response.reason() {
            set_field("reason", wire::reason(reason).into());
        }
        if let (Verb::Get, Some(object)) = (&request.verb, response.as_object()) {
            set_field("uid", names.text(object.meta.uid).into());
            set_field("resourceVersion", object.meta.resource_version.to_string().into());
        }
        call
    }

    /// Compares the calls of a pass, ignoring the order between the resources in the namespace.
    fn compare_calls(&mut self, recorded: &Value, calls: &[Value]) -> Result<usize, String> {
        let recorded = recorded.as_array().ok_or("no calls")?;
        let recorded = Calls(recorded.clone()).normalized(self.pods_first);
        let calls = Calls(calls.to_vec()).normalized(self.pods_first);
        let count = calls.0.len();
        self.symbols
            .compare("calls", &Value::Array(recorded.0), &Value::Array(calls.0))?;
        Ok(count)
    }

    /// Compares the watch events of each object in order, ignoring the order between objects.
    fn compare_events(&mut self, recorded: &Value, events: &[Value]) -> Result<(), String> {
        let recorded = recorded.as_array().map_or(&[][..], Vec::as_slice);
        let (recorded, events) = (group_by_object(recorded), group_by_object(events));
        self.symbols.compare("watch", &recorded, &events)
    }

    /// Compares how the pass ended (done, content remaining with an estimate, or an error) and how it was requeued.
    fn compare_outcome(&self, step: &Value, effects: &[Effect]) -> Result<(), String> {
        let names = &self.cluster.names;
        let mut simulated = json!({ "error": null, "estimateSeconds": null });
        for effect in effects {
            match effect {
                Effect::Decided {
                    decision: Decision::Namespace(NamespaceDecision::ContentRemains { estimate_s, .. }),
                    ..
                } => simulated["estimateSeconds"] = (*estimate_s).into(),
                Effect::Decided {
                    decision: Decision::Namespace(NamespaceDecision::DiscoveryIncomplete),
                    ..
                } => {
                    if let Some(DiscoveryFailure::Whole(error)) = self.cluster.discovery_failure {
                        simulated["error"] = names.text(error).into();
                    }
                }
                _ => {}
            }
        }
        let recorded = json!({
            "error": step["error"],
            "estimateSeconds": step["resourcesRemaining"]["estimateSeconds"],
        });
        if simulated != recorded {
            return Err(format!("outcome\n  recorded {recorded}\n  simulated {simulated}"));
        }
        let requeue = effects.iter().rev().find_map(|effect| match effect {
            Effect::Enqueued { why: reason, due, .. } => Some((*reason, *due)),
            _ => None,
        });
        let expected = match (step["error"].is_null(), recorded["estimateSeconds"].as_i64()) {
            (false, _) => Some(QueueReason::Failed),
            (true, Some(_)) => Some(QueueReason::Remaining),
            (true, None) => None,
        };
        if requeue.map(|(reason, _)| reason) != expected {
            return Err(format!("requeue: {expected:?} recorded, {requeue:?} simulated"));
        }
        match (requeue, recorded["estimateSeconds"].as_i64()) {
            (Some((QueueReason::Remaining, due)), Some(estimate_s)) => {
                let expected = self.now + Duration::from_secs(estimate_s / 2 + 1);
                if due == Some(expected) {
                    Ok(())
                } else {
                    Err(format!("due {due:?} instead of {expected}"))
                }
            }
            _ => Ok(()),
        }
    }
}

impl Calls {
    /// Sorts the calls for the namespace's content by resource. The calls for one resource, and those for the namespace
    /// itself, keep their order.
    fn normalized(mut self, pods_first: bool) -> Self {
        let resource = |call: &Value| call["resource"].as_str().unwrap_or_default().to_owned();
        let is_content = |call: &Value| call["resource"] != "namespaces";
        let content_start = self.0.iter().position(is_content).unwrap_or(self.0.len());
        let content_length = self.0[content_start..]
            .iter()
            .take_while(|call| is_content(call))
            .count();
        let content = &mut self.0[content_start..content_start + content_length];
        // With ordered deletion, the leading pod calls stay in place, so a later pod call fails the comparison.
        let pod_call_count = content
            .iter()
            .take_while(|call| pods_first && resource(call) == "pods")
            .count();
        content[pod_call_count..].sort_by_key(resource);
        self
    }
}

fn group_by_object(events: &[Value]) -> Value {
    let mut events_by_object: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for event in events {
        let meta = &event["metadata"];
        let object_key = format!("{} {}/{}", event["kind"], meta["namespace"], meta["name"]);
        events_by_object
            .entry(object_key)
            .or_default()
            .push(event.clone());
    }
    events_by_object
        .into_iter()
        .map(|(object_key, events)| (object_key, Value::Array(events)))
        .collect()
}

fn send(cluster: &mut Cluster, api: &mut ApiServer, now: Time, request: &Value) -> Result<Response, String> {
    let request = wire::read_request(cluster, request).map_err(|error| error.to_string())?;
    Ok(api.handle(cluster, now, Actor::Client, &request, &mut Effects::off()))
}
