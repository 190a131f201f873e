//! The English and Chinese text for comparisons of revisions.

use super::revisions::{RevisionComparison, RevisionHistory, TemplateChange, TemplateRevision};
use super::words::{SHOWN, cut};
use crate::text::Lang;

/// Characters that are kept before the first difference between two long values.
const CONTEXT: usize = 20;

pub(super) fn history_lines(histories: &[RevisionHistory], lang: Lang, lines: &mut Vec<String>) {
    let mut single = 0;
    for RevisionHistory {
        reference,
        comparisons,
    } in histories
    {
        if comparisons.is_empty() {
            single += 1;
            continue;
        }
        lines.push(String::new());
        lines.push(match lang {
            Lang::En => format!("Revisions of {reference}, newest first"),
            Lang::Zh => format!("{reference} 的修订版本（从新到旧）"),
        });
        for comparison in comparisons {
            lines.push(format!("  {}", comparison.summary(lang)));
            lines.extend(
                comparison
                    .changes
                    .iter()
                    .flatten()
                    .map(|change| change.line(lang)),
            );
        }
    }
    if single > 0 {
        lines.push(String::new());
        lines.push(match (lang, single) {
            (Lang::En, 1) => "1 workload has no earlier ReplicaSet in the input to compare with.".to_owned(),
            (Lang::En, _) => {
                format!("{single} workloads have no earlier ReplicaSet in the input to compare with.")
            }
            (Lang::Zh, _) => format!("{single} 个工作负载在输入中没有更早的 ReplicaSet 可供对比。"),
        });
    }
}

impl RevisionComparison {
    /// One sentence that names both revisions and summarizes the changes. It contains no template values.
    pub fn summary(&self, lang: Lang) -> String {
        let (from, to) = (self.from.title(lang), self.to.title(lang));
        match (self.changes.as_deref(), lang) {
            (None, Lang::En) => {
                format!("{to} cannot be compared with {from}: a template has invalid or unknown fields.")
            }
            (None, Lang::Zh) => format!("{to} 无法与 {from} 对比：模板含有无效或未知的字段。"),
            (Some([]), Lang::En) => format!("{to} has the same template as {from}."),
            (Some([]), Lang::Zh) => format!("{to} 与 {from} 的模板相同。"),
            (Some([TemplateChange { field, change, .. }]), _) => match (*change, lang) {
                ("reordered", Lang::En) => format!("{to} differs from {from} only in the order of {field}."),
                ("reordered", Lang::Zh) => format!("{to} 与 {from} 只有 {field} 的顺序不同。"),
                (_, Lang::En) => format!("{to} differs from {from} in 1 field."),
                (_, Lang::Zh) => format!("{to} 与 {from} 有 1 个字段不同。"),
            },
            (Some(changes), Lang::En) => format!("{to} differs from {from} in {} fields.", changes.len()),
            (Some(changes), Lang::Zh) => format!("{to} 与 {from} 有 {} 个字段不同。", changes.len()),
        }
    }
}

impl TemplateRevision {
    /// For example, `web-5d9c8b7f4 (revision 2)`.
    pub fn title(&self, lang: Lang) -> String {
        let name = &self.name;
        match (self.kind.as_str(), self.revision, lang) {
            ("Deployment", _, Lang::En) => format!("Deployment {name} (no matching ReplicaSet)"),
            ("Deployment", _, Lang::Zh) => format!("Deployment {name}（没有匹配的 ReplicaSet）"),
            (_, Some(revision), Lang::En) => format!("{name} (revision {revision})"),
            (_, Some(revision), Lang::Zh) => format!("{name}（修订版本 {revision}）"),
            (_, None, _) => name.clone(),
        }
    }
}

impl TemplateChange {
    /// The field, with the name of its list element if there is one.
    pub fn title(&self) -> String {
        match &self.name {
            Some(name) => format!("{} ({name})", self.field),
            None => self.field.clone(),
        }
    }

    /// The kind of change, as one word.
    pub fn label(&self, lang: Lang) -> &'static str {
        match (self.change, lang) {
            (change, Lang::En) => change,
            ("added", Lang::Zh) => "新增",
            ("removed", Lang::Zh) => "移除",
            ("reordered", Lang::Zh) => "重排",
            (_, Lang::Zh) => "修改",
        }
    }

    fn line(&self, lang: Lang) -> String {
        let values = match (self.before.as_deref(), self.after.as_deref()) {
            (Some(before), Some(after)) => {
                format!("{}  →  {}", excerpt(before, after), excerpt(after, before))
            }
            (before, after) => cut(before.or(after).unwrap_or_default()),
        };
        format!("    {:<9} {}  {values}", self.label(lang), self.title())
    }
}

/// Shortens `value` so that its first difference from `other` stays visible.
fn excerpt(value: &str, other: &str) -> String {
    let common = value
        .chars()
        .zip(other.chars())
        .take_while(|(a, b)| a == b)
        .count();
    if common + CONTEXT <= SHOWN {
        return cut(value);
    }
    format!(
        "…{}",
        cut(&value.chars().skip(common - CONTEXT).collect::<String>())
    )
}
