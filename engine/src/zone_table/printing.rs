//! The table as text and as Markdown.

use super::ZoneTable;
use super::report::ReportOptions;
use super::row::Column;
use super::summary::{Group, join};
use kubeloupe_formats::forecast::internal::{escape_markdown, sanitize};
use kubeloupe_formats::text::Lang;

impl ZoneTable {
    /// The sentences about a row's patch, and the lines of its diff and its commands.
    fn describe_offer(
        &self,
        index: usize,
        column: Column,
        options: &ReportOptions,
        lang: Lang,
    ) -> Option<(String, Vec<String>)> {
        match &options.offers.get(index)?[column as usize] {
            Ok(patch) => {
                let text = join(
                    [patch.result(lang), patch.cost(lang), patch.condition(lang)],
                    lang,
                );
                Some((text, [&patch.diff[..], &patch.commands].concat()))
            }
            Err(reason) => Some((reason.describe(lang)?, Vec::new())),
        }
    }

    /// The places of a group's manifests. One template can have several.
    fn sources(&self, group: &Group) -> Vec<&str> {
        let mut sources = Vec::from_iter(
            group
                .rows
                .iter()
                .filter_map(|row| self.rows[row.0].source.as_deref()),
        );
        sources.dedup();
        sources
    }

    /// A row's name, followed by what the gate makes of it.
    fn marked(&self, index: usize, name: String, options: &ReportOptions, lang: Lang) -> String {
        match options.gate.mark(&self.rows[index]) {
            Some(mark) => tr!(lang, zones_marked, name = name, mark = mark.id()),
            None => name,
        }
    }

    /// The lists that end a report, with their titles. A title without items counts the assumptions.
    fn lists(&self, options: &ReportOptions, lang: Lang) -> Vec<(String, Vec<String>)> {
        let (notes, assumptions) = (self.notes(lang), self.assumptions(lang));
        let mut lists =
            Vec::from_iter((!notes.is_empty()).then(|| (tr!(lang, zones_notes).to_owned(), notes)));
        lists.push(if options.lists_assumptions {
            (tr!(lang, zones_assumptions).to_owned(), assumptions)
        } else {
            (
                tr!(lang, zones_assumption_count, count = assumptions.len()),
                Vec::new(),
            )
        });
        lists
    }

    /// The report for a terminal.
    pub fn text(&self, options: &ReportOptions, lang: Lang) -> String {
        let (headline, others) = self.headline(lang);
        let mut lines = vec![headline, others];
        lines.extend(self.describe_unread(lang));
        lines.retain(|line| !line.is_empty());
        for group in self.groups(lang) {
            let names = group
                .rows
                .iter()
                .map(|(index, name)| self.marked(*index, name.clone(), options, lang));
            let names = Vec::from_iter(names).join(lang.comma());
            lines.extend([
                String::new(),
                tr!(lang, zones_named, names = names, subject = group.subject),
            ]);
            lines.extend(self.sources(&group).iter().map(|source| format!("  {source}")));
            for (column, cell) in Column::ALL.into_iter().zip(group.cells) {
                lines.push(format!(
                    "  {}",
                    tr!(lang, zones_row, title = column.title(lang), result = cell.result)
                ));
                let details = [cell.cause, cell.remedy]
                    .into_iter()
                    .filter(|line| !line.is_empty());
                lines.extend(details.map(|line| format!("    {line}")));
                let offered = group
                    .rows
                    .iter()
                    .filter_map(|row| self.describe_offer(row.0, column, options, lang));
                let mut offered = Vec::from_iter(offered);
                offered.dedup_by(|one, other| one == other || !one.1.is_empty() && one.1 == other.1);
                for (text, block) in offered {
                    lines.push(format!("    {text}"));
                    lines.extend(block.iter().map(|line| format!("      {line}")));
                }
            }
        }
        for (title, items) in self.lists(options, lang) {
            lines.extend([String::new(), title]);
            lines.extend(items.iter().map(|item| format!("  - {item}")));
        }
        Vec::from_iter(lines.iter().map(|line| sanitize(line))).join("\n")
    }

    /// The report for a ticket or a pull request.
    pub fn markdown(&self, options: &ReportOptions, lang: Lang) -> String {
        let (headline, others) = self.headline(lang);
        let unread = plain_text(&self.describe_unread(lang).unwrap_or_default());
        let mut blocks = vec![format!("### {headline}"), others, unread];
        let [zone, upgrade] = Column::ALL.map(|column| column.title(lang));
        let workload = tr!(lang, zones_column_workload);
        let mut rows = vec![format!(
            "| {workload} | {zone} | {upgrade} |\n| --- | --- | --- |"
        )];
        for group in self.groups(lang) {
            let names = group
                .rows
                .iter()
                .map(|(index, name)| self.marked(*index, code_span(name), options, lang));
            let names = Vec::from_iter(names).join(lang.comma());
            let mut workloads = tr!(
                lang,
                zones_named,
                names = names,
                subject = plain_text(&group.subject)
            );
            for source in self.sources(&group) {
                workloads += &format!(" {}", code_span(source));
            }
            let [zone, upgrade] = group.cells.map(|cell| {
                let cause = plain_text(&join([cell.cause, cell.remedy], lang));
                tr!(
                    lang,
                    zones_message,
                    result = format!("**{}**", plain_text(&cell.result)),
                    cause = cause
                )
            });
            rows.push(format!("| {workloads} | {zone} | {upgrade} |"));
        }
        blocks.push(rows.join("\n"));
        for index in 0..self.rows.len() {
            for column in Column::ALL {
                let Some((text, block)) = self.describe_offer(index, column, options, lang) else {
                    continue;
                };
                let title = tr!(
                    lang,
                    zones_row,
                    title = code_span(&self.name(index)),
                    result = column.title(lang)
                );
                // No text can end an indented block early.
                let block = Vec::from_iter(block.iter().map(|line| format!("    {}", sanitize(line))));
                blocks.extend([format!("#### {title}"), plain_text(&text), block.join("\n")]);
            }
        }
        for (title, items) in self.lists(options, lang) {
            let items = Vec::from_iter(items.iter().map(|item| format!("- {}", plain_text(item))));
            blocks.extend([
                if items.is_empty() {
                    title
                } else {
                    format!("#### {title}")
                },
                items.join("\n"),
            ]);
        }
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n\n") + "\n"
    }
}

/// Escapes Markdown, and what GitHub would turn into a link.
fn plain_text(text: &str) -> String {
    escape_markdown(text)
        .replace("www.", "www\\.")
        .replace("://", "\\://")
}

/// A name as code, which no renderer turns into a link, a mention or an emoji.
fn code_span(name: &str) -> String {
    match sanitize(name) {
        name if name.contains(['`', '|', '\\']) => plain_text(&name),
        name => format!("`{name}`"),
    }
}
