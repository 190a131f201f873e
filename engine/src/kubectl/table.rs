//! Prints tables.

use super::columns::Cell;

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
