//! A forecast for people, as plain text or Markdown: the headline, then the owner tree, then the assumptions.

use super::columns::{Columns, escaped, harmless};
use super::mark::mark;
use super::report::{cascade_word, reference, refused};
use super::summary::{Summary, assumptions, finally_stuck, headline, some_of, warnings};
use super::tree::{Row, rounded, rows};
use crate::text::{Lang, Phrase, fill_text};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::{Fate, Impact};
use kubeloupe_core::object::Object;
use std::sync::Arc;

/// The most rows of a tree in Markdown; issue trackers truncate long comments.
const MARKDOWN_ROWS: usize = 200;

/// The most warnings or assumptions that are listed.
const SENTENCES: usize = 20;

/// Renders the forecasts of one deletion. The headline describes the first.
pub(super) fn render(delete: &[Arc<Object>], impacts: &[Impact], lang: Lang, markdown: bool) -> String {
    let mut page = Page {
        text: String::new(),
        lang,
        markdown,
    };
    let Some(first) = impacts.first() else {
        return page.text;
    };
    if delete.is_empty() {
        page.paragraph("", Phrase::NoTargets, &[]);
        return page.text;
    }
    let targets: Vec<String> = delete
        .iter()
        .map(|object| reference(&first.cluster, object))
        .collect();
    page.paragraph(
        "## ",
        Phrase::ForecastTitle,
        &[
            &some_of(&targets, lang),
            &first.cluster.minor.to_string(),
            policy(first),
        ],
    );
    page.list(
        headline(first, lang)
            .iter()
            .map(|(label, value)| fill_text(Phrase::ReasonWith, lang, &[label, value])),
    );
    page.section(
        Phrase::Warnings,
        impacts
            .iter()
            .flat_map(|impact| [request_problems(delete, impact, lang), warnings(impact, lang)].concat()),
    );
    if impacts.len() > 1 {
        page.comparison(impacts);
    }
    for group in same_outcomes(impacts) {
        let (impact, policies) = (group[0], group.iter().map(|one| policy(one)).collect::<Vec<_>>());
        page.tree(
            Phrase::TreeBuiltIn,
            &policies,
            &rows(impact, &impact.forecast.verdicts, lang),
        );
        page.tree(
            Phrase::TreeIfFinalized,
            &policies,
            &rows(impact, &impact.if_finalized, lang),
        );
    }
    page.section(
        Phrase::Assumptions,
        impacts.iter().flat_map(|impact| assumptions(impact, lang)),
    );
    let unrelated = first
        .forecast
        .verdicts
        .iter()
        .filter(|one| !first.concerns(one) && !matches!(one.fate, Fate::Kept | Fate::Created | Fate::Changed))
        .count();
    if unrelated > 0 {
        page.paragraph("", Phrase::Unrelated, &[&unrelated.to_string()]);
    }
    page.text
}

fn policy(impact: &Impact) -> &'static str {
    cascade_word(impact.forecast.question.cascade)
}

/// Groups the policies that differ only in timing.
fn same_outcomes(impacts: &[Impact]) -> Vec<Vec<&Impact>> {
    let mut groups: kubeloupe_core::Map<_, Vec<&Impact>> = kubeloupe_core::Map::new();
    for impact in impacts {
        let fates = impact.caused().map(|one| {
            (
                one.fate,
                (one.fate != Fate::Created).then_some(one.object.meta.uid),
            )
        });
        groups
            .entry((impact.if_finalized.len(), fates.collect::<Vec<_>>()))
            .or_default()
            .push(impact);
    }
    groups.into_values().collect()
}

fn request_problems(delete: &[Arc<Object>], impact: &Impact, lang: Lang) -> Vec<String> {
    let forecast = &impact.forecast;
    let about = |phrase, object: &Object| {
        fill_text(
            phrase,
            lang,
            &[&reference(&impact.cluster, object), policy(impact)],
        )
    };
    let unchanged = delete
        .iter()
        .filter(|object| object.meta.is_deleting() && forecast.unchanged.contains(&object.key()));
    let cut_off =
        (!forecast.quiescent).then(|| fill_text(Phrase::ForecastCutOff, lang, &[&rounded(forecast.end)]));
    refused(delete, forecast)
        .map(|object| about(Phrase::DeletionRefused, object))
        .chain(unchanged.map(|object| about(Phrase::AlreadyTerminating, object)))
        .chain(cut_off)
        .collect()
}

struct Page {
    text: String,
    lang: Lang,
    markdown: bool,
}

impl Page {
    fn line(&mut self, markup: &str, indent: &str, line: &str) {
        self.text += &if self.markdown {
            format!("{markup}{}\n", escaped(line))
        } else {
            format!("{indent}{}\n", harmless(line))
        };
    }

    fn paragraph(&mut self, markup: &str, phrase: Phrase, arguments: &[&str]) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        self.line(markup, "", &fill_text(phrase, self.lang, arguments));
        if self.markdown && !markup.is_empty() {
            self.text.push('\n');
        }
    }

    fn list(&mut self, lines: impl Iterator<Item = String>) {
        lines.for_each(|line| self.line("- ", "  ", &line));
    }

    fn omitted(&mut self, total: usize, limit: usize) {
        if total > limit {
            self.line(
                "- ",
                "  ",
                &fill_text(Phrase::LinesOmitted, self.lang, &[&(total - limit).to_string()]),
            );
        }
    }

    fn section(&mut self, title: Phrase, sentences: impl Iterator<Item = String>) {
        let sentences: Set<String> = sentences.collect();
        if !sentences.is_empty() {
            self.paragraph("### ", title, &[]);
            self.list(sentences.iter().take(SENTENCES).cloned());
            self.omitted(sentences.len(), SENTENCES);
        }
    }

    /// The policies side by side, after both stages.
    fn comparison(&mut self, impacts: &[Impact]) {
        let mut columns = Columns::default();
        let mut add =
            |label: &str, cells: Vec<String>| columns.cells([vec![label.to_owned()], cells].concat());
        add(
            "--cascade",
            impacts.iter().map(|impact| policy(impact).to_owned()).collect(),
        );
        let counts: Vec<_> = impacts
            .iter()
            .map(Summary::of)
            .map(|one| (one.built_in.counts(), one.if_finalized.counts()))
            .collect();
        for (line, &(label, _)) in counts[0].0.iter().enumerate() {
            let cells = counts.iter().zip(impacts).map(|((now, later), impact)| {
                let now = now[line].1;
                let finally = if label == Phrase::ObjectsStuck {
                    finally_stuck(impact)
                } else {
                    now + later[line].1
                };
                if finally == now {
                    now.to_string()
                } else {
                    format!("{now} → {finally}")
                }
            });
            let cells: Vec<String> = cells.collect();
            if cells.iter().any(|cell| cell != "0") {
                add(label.text(self.lang), cells);
            }
        }
        add(
            Phrase::ForecastDuration.text(self.lang),
            impacts
                .iter()
                .map(|impact| rounded(impact.forecast.end))
                .collect(),
        );
        self.text.push('\n');
        if self.markdown {
            columns.write_markdown(&mut self.text)
        } else {
            columns.write_to(&mut self.text)
        }
    }

    fn tree(&mut self, title: Phrase, policies: &[&str], rows: &[Row]) {
        if rows.is_empty() {
            return;
        }
        self.paragraph("### ", title, &[&policies.join(self.lang.comma())]);
        let limit = if self.markdown { MARKDOWN_ROWS } else { usize::MAX };
        for row in rows.iter().take(limit) {
            let indent = "  ".repeat(row.depth);
            let phrase = if row.explanation.is_empty() {
                Phrase::ReasonWith
            } else {
                Phrase::RowExplained
            };
            let line = fill_text(phrase, self.lang, &[&row.label, &row.outcome, &row.explanation]);
            self.line(
                &format!("{indent}- "),
                &format!("  {indent}{} ", mark(row.fate)),
                &line,
            );
        }
        self.omitted(rows.len(), limit);
    }
}
