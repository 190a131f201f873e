//! Checks the `assert` steps of the garbage collector [test vectors](super).
//!
//! Each list must match completely. `calls`, `events` and `watch` cover the time since the previous assertion. `P1`
//! stands for the short name of an object; see [`notation`](super::notation).
//!
//! | Field | Expected value |
//! |---|---|
//! | `graph` | All nodes in any order: `P1`, or `v(P1)` for a virtual node |
//! | `dependents`, `owners` | For each named node, its dependents in any order or its owner references in order |
//! | `flags` | For each named node, `B` for beingDeleted and `F` for deletingDependents |
//! | `D`, `O` | attemptToDelete and attemptToOrphan, front first; `old P1` is a node that has left the graph |
//! | `G` | graphChanges, front first: `add P1`, `update P1`, `del P1`, or `vdel P1` for a virtual deletion |
//! | `delayed` | The items waiting to be added to `D` or `O`, with the remaining delay: `{"P1": "5ms"}` |
//! | `cache` | The absent owner cache, in any order |
//! | `calls` | The controllers' API calls in order; see [`calls`](super::calls) |
//! | `events` | The recorded Events: `P1 OwnerRefInvalidNamespace`, followed by the owner |
//! | `watch` | The watch events: `MODIFIED P1` |
//! | `code`, `reason` | The response to the last client request |
//! | `api` | For each named object, `null` if it is not stored, or selected fields (see below) |
//! | `stored` | All stored objects, in any order |
//! | `now`, `nextDue` | The virtual time, and the time of the next timer, both measured from the start |
//!
//! The fields for `api` are `finalizers`, `owners`, `deleting`, `grace`, `generation`, `resourceVersion`, `phase`,
//! `conditions` and `specFinalizers`.

use super::collector::Harness;
use super::{check_eq, parse_duration_ns, strings, view};
use kubeloupe_core::object::{Facts, NamespacePhase, Object};
use kubeloupe_core::sim::QueueName;
use serde_json::{Value, json};
use std::sync::Arc;

pub(super) fn check(harness: &mut Harness, args: &Value) -> Result<(), String> {
    for (field, expected) in args.as_object().ok_or("assert must be an object")? {
        check_field(harness, field, expected)?;
    }
    Ok(())
}

fn check_field(harness: &mut Harness, field: &str, expected: &Value) -> Result<(), String> {
    match field {
        "graph" => check_eq(
            field,
            &sorted(view::graph_nodes(harness)),
            &sorted(strings(expected)?),
        ),
        "dependents" => check_each_node(
            harness,
            field,
            expected,
            |harness, name| view::dependents(harness, name).map(sorted),
            true,
        ),
        "owners" => check_each_node(harness, field, expected, view::owners, false),
        "flags" => check_each_node(
            harness,
            field,
            expected,
            |harness, name| Ok(vec![view::flags(harness, name)?]),
            false,
        ),
        "D" => check_eq(
            field,
            &view::queued_items(harness, QueueName::AttemptToDelete),
            &strings(expected)?,
        ),
        "O" => check_eq(
            field,
            &view::queued_items(harness, QueueName::AttemptToOrphan),
            &strings(expected)?,
        ),
        "G" => check_eq(field, &view::graph_changes(harness), &strings(expected)?),
        "delayed" => check_delayed(harness, field, expected),
        "cache" => check_eq(
            field,
            &sorted(view::absent_owners(harness)),
            &sorted(strings(expected)?),
        ),
        "calls" => check_eq(field, &harness.calls, &strings(expected)?),
        "events" => check_eq(field, &harness.events, &strings(expected)?),
        "watch" => check_eq(field, &harness.watch_events, &strings(expected)?),
        "code" => {
            let code = harness
                .last_response
                .as_ref()
                .map(|response| u64::from(response.code));
            check_eq(field, &code, &expected.as_u64())
        }
        "reason" => {
            let reason = harness
                .last_response
                .as_ref()
                .and_then(|response| response.reason());
            check_eq(
                field,
                &reason.map(|reason| format!("{reason:?}")),
                &expected.as_str().map(str::to_owned),
            )
        }
        "api" => {
            for (name, expected) in expected.as_object().ok_or("api must be an object")? {
                check_object(harness, name, expected)
                    .map_err(|difference| format!("api {name}: {difference}"))?;
            }
            Ok(())
        }
        "stored" => {
            let cluster = harness.world.cluster();
            let actual = harness
                .world
                .api()
                .objects()
                .map(|object| harness.object_table.format_object(cluster, object))
                .collect();
            check_eq(field, &sorted(actual), &sorted(strings(expected)?))
        }
        "now" => check_eq(field, &harness.world.now().0, &parse_duration_ns(expected)?),
        "nextDue" => check_eq(
            field,
            &harness.world.next_due().map(|due| due.0),
            &Some(parse_duration_ns(expected)?),
        ),
        other => Err(format!("unknown assertion {other}")),
    }
}

fn sorted(mut list: Vec<String>) -> Vec<String> {
    list.sort();
    list
}

fn check_each_node(
    harness: &mut Harness,
    field: &str,
    expected: &Value,
    get_actual: impl Fn(&mut Harness, &str) -> Result<Vec<String>, String>,
    any_order: bool,
) -> Result<(), String> {
    for (name, expected) in expected.as_object().ok_or(format!("{field} must be an object"))? {
        let expected = match expected {
            Value::String(text) => vec![text.clone()],
            list => strings(list)?,
        };
        let expected = if any_order { sorted(expected) } else { expected };
        check_eq(
            &format!("{field} of {name}"),
            &get_actual(harness, name)?,
            &expected,
        )?;
    }
    Ok(())
}

fn check_delayed(harness: &Harness, field: &str, expected: &Value) -> Result<(), String> {
    let now = harness.world.now();
    let mut actual: Vec<(String, i64)> = view::delayed_items(harness)
        .into_iter()
        .map(|(item, due)| (item, (due - now).0))
        .collect();
    let mut expected_delays = Vec::new();
    for (item, delay) in expected.as_object().ok_or("delayed must be an object")? {
        expected_delays.push((item.clone(), parse_duration_ns(delay)?));
    }
    actual.sort();
    expected_delays.sort();
    check_eq(field, &actual, &expected_delays)
}

fn check_object(harness: &mut Harness, name: &str, expected: &Value) -> Result<(), String> {
    let identity = harness
        .object_table
        .resolve_identity(harness.world.cluster_mut(), name)?;
    let stored: Option<Arc<Object>> = harness
        .world
        .api()
        .objects()
        .find(|object| object.meta.uid == identity.uid)
        .cloned();
    let Some(stored) = stored else {
        return check_eq("stored", &Value::Null, expected);
    };
    let fields = expected.as_object().ok_or("the object is still stored")?;
    let cluster = harness.world.cluster();
    let names = &cluster.names;
    let meta = &stored.meta;
    let facts = match &stored.facts {
        Facts::Namespace(facts) => Some(facts),
        _ => None,
    };
    for (field, expected) in fields {
        let actual = match field.as_str() {
            "finalizers" => json!(
                meta.finalizers
                    .iter()
                    .map(|&finalizer| names.text(finalizer))
                    .collect::<Vec<_>>()
            ),
            "owners" => {
                let owners = meta.owner_references.iter();
                json!(
                    owners
                        .map(|owner| harness.object_table.format_reference(cluster, owner))
                        .collect::<Vec<_>>()
                )
            }
            "deleting" => json!(meta.is_deleting()),
            "grace" => json!(meta.deletion_grace_period_s),
            "generation" => json!(meta.generation),
            "resourceVersion" => json!(meta.resource_version),
            "phase" => match facts.map(|facts| facts.phase) {
                Some(NamespacePhase::Active) => json!("Active"),
                Some(NamespacePhase::Terminating) => json!("Terminating"),
                None => Value::Null,
            },
            "specFinalizers" => {
                let finalizers = facts.into_iter().flat_map(|facts| facts.spec_finalizers.iter());
                json!(
                    finalizers
                        .map(|&finalizer| names.text(finalizer))
                        .collect::<Vec<_>>()
                )
            }
            "conditions" => {
                let conditions = facts.into_iter().flat_map(|facts| facts.conditions.iter());
                let format_condition = |condition: &kubeloupe_core::object::NamespaceCondition| {
                    format!(
                        "{}={} {}",
                        names.text(condition.kind),
                        names.text(condition.status),
                        names.text(condition.reason)
                    )
                };
                json!(conditions.map(format_condition).collect::<Vec<_>>())
            }
            other => return Err(format!("unknown field {other}")),
        };
        check_eq(field, &actual, expected)?;
    }
    Ok(())
}
