//! Prints tables, and the rows that change during `--watch`.

use super::args::Args;
use super::client::Client;
use super::columns::Cell;
use super::{Result, clock};
use crate::text::format_duration;
use kubeloupe_core::object::Duration;

const DEFAULT_WATCH_TIME: Duration = Duration::from_secs(60);
const MAX_WATCHED_ROWS: usize = 500;

pub(super) type Row<'h> = Vec<Cell<'h>>;

/// Formats the rows for objects of one kind as an aligned table. Omits each column in which no row has a value.
pub(super) fn format_table(rows: &[Row<'_>], show_headers: bool) -> String {
    let mut lines = vec![String::new(); rows.len() + usize::from(show_headers)];
    for (column, (heading, _)) in rows[0].iter().enumerate() {
        if rows.iter().all(|row| row[column].1.is_none()) {
            continue;
        }
        let placeholder = match *heading {
            "VOLUME" | "STORAGECLASS" | "CLAIM" | "STATUS" => "",
            "IP" => "<none>",
            _ => "<unknown>",
        };
        let values = rows
            .iter()
            .map(|row| row[column].1.as_deref().unwrap_or(placeholder));
        let cells = show_headers.then_some(*heading).into_iter().chain(values);
        let width = cells.clone().map(str::len).fold(3, usize::max) + 3;
        for (line, cell) in lines.iter_mut().zip(cells) {
            line.extend([cell, &" ".repeat(width - cell.len())]);
        }
    }
    Vec::from_iter(lines.iter().map(|line| line.trim_end())).join("\n")
}

/// Prints the current rows, and then each row that changes. As in a watch, a removed object appears once more.
pub(super) fn watch<'h>(
    client: &mut Client<'_>,
    args: &Args,
    rows_of: impl Fn(&mut Client<'_>) -> Vec<Row<'h>>,
) -> Result {
    let time = clock::duration_flag(args, "request-timeout")?;
    let time = time
        .or(client.environment.watch_time)
        .unwrap_or(DEFAULT_WATCH_TIME);
    let is_same = |left: &Row<'_>, right: &Row<'_>| {
        let mut cells = left.iter().zip(right);
        cells.all(|(left, right)| left == right || ["AGE", "LAST SEEN", "FIRST SEEN"].contains(&left.0))
    };
    let name = |row: &Row<'h>| Vec::from_iter(row.iter().filter(|cell| cell.0.starts_with("NAME")).cloned());
    let (mut printed, mut previous) = (Vec::new(), Vec::<Row<'h>>::new());
    let is_full = clock::wait(client, time, |later| {
        let current = rows_of(later);
        let is_removed = |row: &&Row<'h>| current.iter().all(|other| name(other) != name(row));
        let is_changed = |row: &&Row<'h>| !previous.iter().any(|other| is_same(row, other));
        printed.extend(
            previous
                .iter()
                .filter(is_removed)
                .chain(current.iter().filter(is_changed))
                .cloned(),
        );
        previous = current;
        printed.len() > MAX_WATCHED_ROWS
    });
    if !is_full {
        client.wait_for(time);
    }
    // Events and objects of the kind Event have different columns.
    for rows in printed.chunk_by(|left, right| left.len() == right.len()) {
        client.print(format_table(rows, !args.is_enabled("no-headers")));
    }
    let lang = client.context.lang;
    client.add_note(&tr!(
        lang,
        kubectl_watch_ended,
        time = format_duration(lang, client.waited)
    ));
    Ok(())
}
