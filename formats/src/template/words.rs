//! Formats hash reports and errors.

use super::collision::CollisionReport;
use super::report::{Comparison, HashReport, HashRow, LabelReport, MakerRow, TemplateReport, version};
use super::revision_words::history_lines;
use crate::text::Lang;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{
    Expected, HashError, MAX_DEPTH, MAX_QUANTITY_BYTES, MAX_QUANTITY_EXPONENT, MAX_TEXT_BYTES, MAX_VALUES,
    QuantityError, Shape, TemplateLimit,
};
use kubeloupe_core::sorted::sort;

/// Characters of a dumped text that are shown of a field.
pub(super) const SHOWN: usize = 100;

impl HashReport {
    /// For people, in `lang`.
    pub fn text(&self, lang: Lang) -> String {
        let mut lines = Vec::new();
        let is_dump = self.templates.len() > 1 && !self.histories.is_empty();
        for template in &self.templates {
            if !lines.is_empty() {
                lines.push(String::new());
            }
            template.lines(lang, !is_dump, &mut lines);
        }
        if let Some(comparison) = &self.comparison
            && self
                .histories
                .iter()
                .all(|history| history.comparisons.is_empty())
        {
            lines.push(String::new());
            comparison.lines(lang, &mut lines);
        }
        if is_dump {
            history_lines(&self.histories, lang, &mut lines);
        }
        lines.join("\n")
    }

    /// What else people should know, each remark once.
    pub fn remarks(&self, lang: Lang) -> Vec<String> {
        let mut remarks: Vec<String> = Vec::new();
        let mut say = |remark: String| {
            if !remarks.contains(&remark) {
                remarks.push(remark);
            }
        };
        for template in &self.templates {
            let reference = &template.reference;
            let unsure = template.hashes.iter().filter(|row| !row.certain);
            let unsure = minors(unsure.map(|row| row.minor));
            if !unsure.is_empty() {
                say(tr!(lang, hash_unverified, object = reference, versions = unsure));
            }
            if template.hashes.iter().any(|row| row.depends_on_zone) {
                say(tr!(lang, hash_time_zone, object = reference));
            }
            for row in &template.hashes {
                if template.hashes.len() > 1 {
                    continue;
                }
                if !row.unknown_fields.is_empty() {
                    let fields = row.unknown_fields.join(lang.comma());
                    say(tr!(
                        lang,
                        hash_ignored_fields,
                        object = reference,
                        version = row.kubernetes,
                        fields = fields
                    ));
                }
                if !row.dropped_fields.is_empty() {
                    let fields = row.dropped_fields.join(lang.comma());
                    say(tr!(
                        lang,
                        hash_dropped_fields,
                        object = reference,
                        version = row.kubernetes,
                        fields = fields
                    ));
                }
            }
        }
        remarks
    }
}

impl CollisionReport {
    /// For people, in `lang`.
    pub fn text(&self, lang: Lang) -> String {
        tr!(
            lang,
            hash_collision,
            object = self.reference,
            hash = self.hash,
            version = self.kubernetes,
            image = self.image,
            annotation = self.annotation,
            value = self.value,
            first = self.first,
            second = self.second
        )
    }
}

impl TemplateReport {
    fn lines(&self, lang: Lang, list_fields: bool, lines: &mut Vec<String>) {
        lines.push(self.heading(lang));
        if let Some(error) = &self.error {
            lines.push(format!("  {}", describe_hash_error(error, lang)));
            return;
        }
        let mut rows = self.hashes.iter().peekable();
        while let Some(row) = rows.next() {
            // Versions that agree share a line.
            let mut oldest = row.minor;
            while let Some(next) =
                rows.next_if(|next| next.hash == row.hash && next.label == row.label && next.name == row.name)
            {
                oldest = next.minor;
            }
            lines.push(hash_line(row, oldest));
        }
        if let Some(name) = &self.current_replica_set {
            lines.push(format!("  {}", tr!(lang, hash_current_replica_set, name = name)));
        }
        if let Some(label) = &self.label {
            label.lines(lang, lines);
        }
        for comparison in &self.versions_differ {
            comparison.lines(lang, lines);
        }
        if let Some(dump) = &self.dump
            && list_fields
            && self.versions_differ.is_empty()
        {
            lines.push(format!(
                "  {}",
                tr!(
                    lang,
                    hash_input,
                    version = dump.kubernetes,
                    bytes = dump.text.len().to_string()
                )
            ));
            for part in dump
                .parts
                .iter()
                .filter(|part| part.is_leaf && part.origin != "zero")
            {
                let text = cut(&dump.text[part.start..part.end]);
                lines.push(format!(
                    "    {:<9} {}  {text}",
                    origin(part.origin, lang),
                    part.field
                ));
            }
        }
    }

    fn heading(&self, lang: Lang) -> String {
        let form = match self.form {
            "manifest" => tr!(lang, hash_manifest),
            _ => tr!(lang, hash_stored),
        };
        match self.collision_count {
            None => tr!(lang, hash_heading, object = self.reference, form = form),
            Some(count) => tr!(
                lang,
                hash_heading_with_count,
                object = self.reference,
                form = form,
                count = count.to_string()
            ),
        }
    }
}

fn hash_line(row: &HashRow, oldest: u32) -> String {
    let versions = if oldest == row.minor {
        row.kubernetes.clone()
    } else {
        format!("{} – {}", version(oldest), row.kubernetes)
    };
    let name = row.name.as_deref().unwrap_or_default();
    let label = if row.label == row.hash { "" } else { &row.label };
    let line = format!("  {versions:<12} {:<10}  {name}  {label}", row.hash);
    line.trim_end().to_owned()
}

impl LabelReport {
    fn lines(&self, lang: Lang, lines: &mut Vec<String>) {
        let (label, most) = (&self.label, self.tried_counts);
        if self.made_by.is_empty() {
            lines.push(format!(
                "  {}",
                tr!(
                    lang,
                    hash_label_unmatched,
                    label = label,
                    oldest = version(OLDEST_MINOR),
                    newest = version(NEWEST_MINOR),
                    max = most
                )
            ));
            return;
        }
        let mut rest: Vec<&MakerRow> = self.made_by.iter().collect();
        while let Some(first) = rest.first() {
            let count = first.collision_count;
            let (same, others): (Vec<&MakerRow>, Vec<&MakerRow>) = rest
                .iter()
                .copied()
                .partition(|maker| maker.collision_count == count);
            let versions = minors(same.iter().map(|maker| maker.minor));
            lines.push(format!(
                "  {}",
                match count {
                    None => tr!(lang, hash_label, label = label, versions = versions),
                    Some(count) => tr!(
                        lang,
                        hash_label_with_count,
                        label = label,
                        versions = versions,
                        count = count.to_string()
                    ),
                }
            ));
            rest = others;
        }
    }
}

impl Comparison {
    fn lines(&self, lang: Lang, lines: &mut Vec<String>) {
        let (first, second) = (&self.first, &self.second);
        let verdict = match self.same_hash.zip(self.equal_for_api) {
            Some((true, true)) => tr!(lang, hash_pair_equal, first = first, second = second),
            Some((true, false)) => tr!(lang, hash_pair_collision, first = first, second = second),
            Some((false, true)) => tr!(lang, hash_pair_equivalent, first = first, second = second),
            Some((false, false)) => tr!(lang, hash_pair_different, first = first, second = second),
            None => tr!(lang, hash_pair, first = first, second = second),
        };
        lines.push(format!("  {verdict}"));
        for row in &self.differences {
            let field = if row.field.is_empty() { &row.go } else { &row.field };
            match (&row.first, &row.second) {
                (Some(first), Some(second)) => {
                    lines.push(format!("    ~ {field}  {}  →  {}", cut(first), cut(second)));
                }
                (Some(first), None) => lines.push(format!("    - {field}  {}", cut(first))),
                (None, Some(second)) => lines.push(format!("    + {field}  {}", cut(second))),
                (None, None) => {}
            }
        }
    }
}

/// Minor versions as ranges: `1.19 – 1.22, 1.30`.
fn minors(minors: impl Iterator<Item = u32>) -> String {
    let mut sorted: Vec<u32> = minors.collect();
    sort(&mut sorted);
    let mut ranges: Vec<(u32, u32)> = Vec::new();
    for minor in sorted {
        match ranges.last_mut() {
            Some((_, last)) if *last + 1 == minor => *last = minor,
            _ => ranges.push((minor, minor)),
        }
    }
    let texts = ranges.into_iter().map(|(first, last)| {
        if first == last {
            version(first)
        } else {
            format!("{} – {}", version(first), version(last))
        }
    });
    texts.collect::<Vec<_>>().join(", ")
}

pub(super) fn cut(text: &str) -> String {
    match text.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn origin(origin: &'static str, lang: Lang) -> &'static str {
    match origin {
        "given" => tr!(lang, hash_origin_given),
        "rewritten" => tr!(lang, hash_origin_rewritten),
        "default" => tr!(lang, hash_origin_default),
        other => other,
    }
}

/// Explains why a template cannot be hashed.
pub fn describe_hash_error(error: &HashError, lang: Lang) -> String {
    let (oldest, newest) = (version(OLDEST_MINOR), version(NEWEST_MINOR));
    let at = |field: &str, cause: String, expected, found| {
        let error = tr!(lang, common_labelled, label = field, text = cause);
        match remedy(expected, found, lang) {
            Some(remedy) => tr!(lang, common_sentences, first = error, second = remedy),
            None => error,
        }
    };
    let wrong_type = |field, expected, found| {
        let cause = tr!(
            lang,
            error_wrong_type,
            expected = type_name(expected, lang),
            found = shape(found, lang)
        );
        at(field, cause, expected, found)
    };
    let wrong_value = |field, expected, found, text| {
        let cause = tr!(
            lang,
            error_invalid_value,
            expected = type_name(expected, lang),
            text = cut(text)
        );
        at(field, cause, expected, found)
    };
    match error {
        HashError::Version(minor) => tr!(
            lang,
            hash_unsupported_version,
            minor = minor.to_string(),
            oldest = oldest,
            newest = newest
        ),
        HashError::NotATemplate(found) => wrong_type("template", Expected::Map, *found),
        HashError::Limit(TemplateLimit::Values) => tr!(lang, hash_too_many_values, max = MAX_VALUES),
        HashError::Limit(TemplateLimit::TextBytes) => tr!(lang, hash_too_many_bytes, max = MAX_TEXT_BYTES),
        HashError::Limit(TemplateLimit::Depth) => tr!(lang, hash_too_deep, max = MAX_DEPTH),
        HashError::WrongType {
            field,
            expected,
            found,
        } => wrong_type(field, *expected, *found),
        HashError::Number {
            field,
            expected,
            text,
        } => wrong_value(field, *expected, Shape::Number, text),
        HashError::Time { field, text } => wrong_value(field, Expected::Time, Shape::Text, text),
        HashError::Quantity { field, text, error } => {
            let text = cut(text);
            let cause = match error {
                QuantityError::Absurd => tr!(
                    lang,
                    hash_quantity_too_large,
                    text = text,
                    max = MAX_QUANTITY_EXPONENT
                ),
                QuantityError::TooLong => tr!(
                    lang,
                    hash_quantity_too_long,
                    text = text,
                    max = MAX_QUANTITY_BYTES
                ),
                QuantityError::Suffix => tr!(lang, hash_quantity_suffix, text = text),
                QuantityError::Format | QuantityError::Numeric => {
                    tr!(lang, hash_quantity_invalid, text = text)
                }
            };
            at(field, cause, Expected::Quantity, Shape::Text)
        }
        HashError::Unsupported(field) => tr!(lang, hash_managed_fields, field = field),
        HashError::UnknownFields(fields) => tr!(
            lang,
            hash_unknown_fields,
            oldest = oldest,
            newest = newest,
            fields = fields.join(lang.comma())
        ),
    }
}

/// How to correct a value, if the expected and actual types suggest a way.
fn remedy(expected: Expected, found: Shape, lang: Lang) -> Option<String> {
    let range = |min: i64, max: i64| tr!(lang, hash_use_range, min = min.to_string(), max = max.to_string());
    Some(match (expected, found) {
        (Expected::Int32 | Expected::Int64, Shape::Text) => tr!(lang, hash_use_number).to_owned(),
        (Expected::Int32, Shape::Number) => range(i32::MIN.into(), i32::MAX.into()),
        (Expected::Int64, Shape::Number) => range(i64::MIN, i64::MAX),
        (Expected::Bool, Shape::Text) => tr!(lang, hash_use_boolean).to_owned(),
        (Expected::Text, Shape::Bool | Shape::Number) => tr!(lang, hash_use_quotes).to_owned(),
        (Expected::Quantity, _) => tr!(lang, hash_use_quantity).to_owned(),
        (Expected::List, Shape::Map | Shape::Text | Shape::Number | Shape::Bool) => {
            tr!(lang, hash_use_list).to_owned()
        }
        _ => return None,
    })
}

fn type_name(expected: Expected, lang: Lang) -> &'static str {
    match expected {
        Expected::Bool => tr!(lang, error_type_boolean),
        Expected::Int32 => tr!(lang, hash_type_int32),
        Expected::Int64 => tr!(lang, hash_type_int64),
        Expected::Text => tr!(lang, error_type_string),
        Expected::List => tr!(lang, error_type_list),
        Expected::Map => tr!(lang, error_type_mapping),
        Expected::Quantity => tr!(lang, hash_type_quantity),
        Expected::IntOrText => tr!(lang, hash_type_int_or_string),
        Expected::Time => tr!(lang, error_expected_timestamp),
    }
}

fn shape(shape: Shape, lang: Lang) -> &'static str {
    match shape {
        Shape::Null => tr!(lang, error_type_null),
        Shape::Bool => tr!(lang, error_type_boolean),
        Shape::Number => tr!(lang, error_type_number),
        Shape::Text => tr!(lang, error_type_string),
        Shape::List => tr!(lang, error_type_list),
        Shape::Map => tr!(lang, error_type_mapping),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::hash::{Form, prepare};

    #[test]
    fn what_is_wrong_names_its_place_and_what_puts_it_right() {
        for (container, en, zh) in [
            (
                r#""ports":[{"containerPort":"80"}]"#,
                "spec.containers[0].ports[0].containerPort: expected a 32-bit integer, found a string. Use a number without quotes, such as 8080.",
                "spec.containers[0].ports[0].containerPort：应为整数（32 位），实际为字符串。请使用不带引号的数字，例如 8080。",
            ),
            (
                r#""resources":{"limits":{"cpu":"1e2147483648"}}"#,
                "Use a value such as 500m, 2 or 1Gi",
                "请使用 500m、2 或 1Gi 这样",
            ),
            (
                r#""env":[{"name":"A","value":1}]"#,
                "Put the value in quotes",
                "请为该值加上引号",
            ),
            (
                r#""tty":"yes""#,
                "Use true or false without quotes",
                "请使用不带引号的 true 或 false",
            ),
            (
                r#""ports":80"#,
                "Start each list item with a dash",
                "请在每个列表项前加上短横线",
            ),
        ] {
            let text = format!(r#"{{"spec":{{"containers":[{{"name":"c",{container}}}]}}}}"#);
            let source = crate::Source {
                name: "t",
                bytes: text.as_bytes(),
            };
            let found = super::super::read_templates(&[source], crate::limits::Limits::default());
            let template = found.expect("it can be read")[0]
                .template
                .clone()
                .expect("it is a template");
            let error = prepare(&template, Form::Manifest, NEWEST_MINOR).expect_err(en);
            for (lang, wanted) in [(Lang::En, en), (Lang::Zh, zh)] {
                let said = describe_hash_error(&error, lang);
                assert!(said.contains(wanted), "{said}");
                assert!(said.contains("spec.containers[0]."), "{said}");
            }
        }
    }
}
