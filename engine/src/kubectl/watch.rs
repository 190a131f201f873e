//! `--watch`, which prints the rows of a table again when their objects change.

use super::args::{Args, Verb};
use super::client::Client;
use super::columns::human_duration;
use super::select::select;
use super::table::{Row, format_table};
use super::{Context, Files, Result, Venue, clock, events_command, get};
use crate::text::format_duration;
use kubeloupe_core::object::{Duration, Facts, Object, Time};
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::Arc;

const DEFAULT_WATCH_TIME: Duration = Duration::from_secs(60);
/// The most rows that a watch prints at once.
const MAX_ROWS: usize = 500;
/// The columns that change with time alone.
const TIME_COLUMNS: [&str; 5] = ["AGE", "DURATION", "FIRST SEEN", "LAST SCHEDULE", "LAST SEEN"];
/// The kinds of the system Namespaces and their objects.
const SYSTEM_KINDS: [&str; 4] = ["ConfigMap", "Namespace", "Service", "ServiceAccount"];

type OwnedRow = Vec<(String, Option<String>)>;

/// A running `get --watch` or `events --watch`. It holds no interned names, so it can observe any world.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    pub(super) command: String,
    args: Args,
    namespace: String,
    files: Files,
    /// The name of the watched kind.
    pub(super) kind: String,
    /// The latest row of each object by its namespace and name, and of each Event by its cells.
    listed: BTreeMap<String, Arc<ListedRow>>,
    /// The rows that have not been printed yet.
    rows: Vec<OwnedRow>,
    /// Whether the next observation prints nothing, because it belongs to another course of events.
    pub(super) is_outdated: bool,
}

#[derive(Debug)]
struct ListedRow {
    cells: OwnedRow,
    /// `None` for an Event, which is not printed again when it disappears.
    object: Option<ListedObject>,
}

#[derive(Debug)]
struct ListedObject {
    resource_version: u64,
    created_at: Option<Time>,
}

/// Which rows an observation computes again.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Refresh {
    /// Those of the objects that have been written.
    Written,
    /// Also those that can change without a write, such as the counts of a workload, which come from its Pods.
    Derived,
}

/// Runs a watch for a fixed time. In the workbench, leaves it to the shell instead, which keeps it running.
pub(super) fn run(client: &mut Client<'_>, args: &Args, kind: &str) -> Result {
    let mut watch = Watch {
        command: String::new(),
        args: args.clone(),
        namespace: client.context.namespace.to_owned(),
        files: client.files.clone(),
        kind: kind.to_owned(),
        listed: BTreeMap::new(),
        rows: Vec::new(),
        is_outdated: false,
    };
    let timeout = clock::duration_flag(args, "request-timeout")?;
    if client.environment.venue == Venue::Workbench && timeout.is_none() && !client.is_captured {
        watch.list(client, Refresh::Derived);
        client.watch = Some(watch);
        return Ok(());
    }
    let time = timeout
        .or(client.environment.watch_time)
        .unwrap_or(DEFAULT_WATCH_TIME);
    let is_full = clock::wait(client, time, |later| {
        watch.list(later, Refresh::Derived);
        watch.is_full()
    });
    if !is_full {
        client.wait_for(time);
    }
    client.print_lines(&watch.take_output());
    let lang = client.context.lang;
    client.add_note(&tr!(
        lang,
        kubectl_watch_ended,
        time = format_duration(lang, client.waited)
    ));
    Ok(())
}

impl Watch {
    /// Makes the next observation print the whole table, and nothing from before.
    pub(super) fn restart(&mut self) {
        (self.listed, self.rows) = Default::default();
    }

    pub(super) fn row_count(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn is_full(&self) -> bool {
        self.rows.len() > MAX_ROWS
    }

    /// Collects the rows that have changed since the last call.
    pub(super) fn observe(&mut self, context: Context<'_>, refresh: Refresh) {
        if self.is_full() {
            return;
        }
        // Adding the system Namespaces copies the world.
        let shown = SYSTEM_KINDS
            .contains(&self.kind.as_str())
            .then(|| context.world.with_system_namespaces());
        let (shown, namespace) = (shown.flatten(), self.namespace.clone());
        let mut client = Client::new(Context {
            world: shown.as_ref().unwrap_or(context.world),
            namespace: &namespace,
            ..context
        });
        client.files = self.files.clone();
        self.list(&mut client, refresh);
    }

    pub(super) fn take_output(&mut self) -> String {
        let (rows, show_headers) = (take(&mut self.rows), !self.args.is_enabled("no-headers"));
        let rows = Vec::from_iter(
            rows.iter()
                .map(|row| Row::from_iter(row.iter().map(|(heading, value)| (&**heading, value.clone())))),
        );
        // Events and objects of the kind Event have different columns.
        let tables = rows.chunk_by(|left, right| left.len() == right.len());
        Vec::from_iter(tables.map(|rows| format_table(rows, show_headers))).join("\n")
    }

    fn list(&mut self, client: &mut Client<'_>, refresh: Refresh) {
        let (current, mut previous) = (self.current_rows(client, refresh), take(&mut self.listed));
        let mut changed = Vec::new();
        for (key, row) in current {
            let old = previous.remove(&key);
            if old.is_none_or(|old| !old.looks_like(&row)) {
                changed.push(row.cells.clone());
            }
            self.listed.insert(key, row);
        }
        if !take(&mut self.is_outdated) {
            let now = client.context.world.now();
            self.rows
                .extend(previous.values().filter_map(|row| row.at_removal(now)));
            self.rows.append(&mut changed);
        }
    }

    fn current_rows(&self, client: &mut Client<'_>, refresh: Refresh) -> Vec<(String, Arc<ListedRow>)> {
        let (args, mut rows) = (&self.args, Vec::new());
        let mut add_events = |events: Vec<Row<'_>>| {
            rows.extend(events.into_iter().map(|row| {
                let cells = owned(row);
                let key = format!("{:?}", Vec::from_iter(timeless_cells(&cells)));
                (key, Arc::new(ListedRow { cells, object: None }))
            }));
        };
        if args.verb == Verb::Events {
            add_events(events_command::rows(client, args).unwrap_or_default());
            return rows;
        }
        let (Ok(columns), Ok(selection)) = (
            get::ExtraColumns::parse(args),
            select(client, args, &args.positionals),
        ) else {
            return rows;
        };
        add_events(get::event_rows(client, args, &columns, &selection.events));
        let object_row = |object: &&Object| {
            let meta = &object.meta;
            let key = [meta.namespace, meta.name]
                .map(|name| client.text(name))
                .join("/");
            let is_current = |old: &&Arc<ListedRow>| {
                (refresh == Refresh::Written || matches!(object.facts, Facts::Pod(_)))
                    && !self.is_outdated
                    && (old.object.as_ref()).is_some_and(|old| old.resource_version == meta.resource_version)
            };
            let row = self.listed.get(&key).filter(is_current).cloned();
            let row = row.unwrap_or_else(|| {
                Arc::new(ListedRow {
                    cells: owned(get::object_row(client, args, &columns, object, false)),
                    object: Some(ListedObject {
                        resource_version: meta.resource_version,
                        created_at: meta.creation_timestamp,
                    }),
                })
            });
            (key, row)
        };
        let objects = selection.objects.iter().take(get::MAX_LISTED_OBJECTS);
        objects.map(object_row).chain(rows).collect()
    }
}

impl ListedRow {
    fn looks_like(&self, other: &ListedRow) -> bool {
        std::ptr::eq(self, other) || timeless_cells(&self.cells).eq(timeless_cells(&other.cells))
    }

    /// As in a real watch, a removed object appears once more.
    fn at_removal(&self, now: Time) -> Option<OwnedRow> {
        let (created_at, mut cells) = (self.object.as_ref()?.created_at, self.cells.clone());
        for (_, age) in cells.iter_mut().filter(|(heading, _)| heading == "AGE") {
            *age = created_at.map(|time| human_duration(now - time));
        }
        // Even a Pod that is removed at once gets a deletion timestamp.
        if cells.iter().any(|(heading, _)| heading == "RESTARTS") {
            let statuses = cells.iter_mut().filter(|(heading, _)| heading == "STATUS");
            for (_, status) in statuses.filter(|(_, status)| {
                matches!(
                    status.as_deref(),
                    Some("Pending" | "ContainerCreating" | "Running")
                )
            }) {
                *status = Some("Terminating".into());
            }
        }
        Some(cells)
    }
}

fn owned(row: Row<'_>) -> OwnedRow {
    row.into_iter()
        .map(|(heading, value)| (heading.to_owned(), value))
        .collect()
}

fn timeless_cells(row: &OwnedRow) -> impl Iterator<Item = &Option<String>> {
    row.iter()
        .filter(|(heading, _)| !TIME_COLUMNS.contains(&heading.as_str()))
        .map(|(_, value)| value)
}
