//! Formats a [`LoadError`] in English or Simplified Chinese.

use crate::catalogue::Lang;
use crate::error::imported::MAX_MANIFEST_BYTES;
use crate::error::{
    Expected, Found, LoadError, MAX_TREE_DEPTH, MAX_TREE_LINES, MAX_TREE_OBJECTS, Place, Problem, Vocabulary,
};
use crate::limits::Limit;
use kubeloupe_core::versions::internal::GateState;
use kubeloupe_core::versions::{Gate, GateError};

/// Words of the parser's messages about a text whose start has a meaning in YAML, such as `*All* go` or `"web" is gone`.
const MISREAD_STARTS: [&str; 4] = [
    "found unknown anchor",
    "while scanning an anchor",
    "while scanning a block scalar",
    "invalid trailing content after",
];

/// Formats an error as `location: field: cause. Remedy.`
pub fn describe_error(error: &LoadError, lang: Lang) -> String {
    with_place(
        describe_problem(&error.problem, lang),
        &error.field,
        &error.place,
        lang,
    )
}

/// Puts the field and the location before a text, if they are known.
pub(super) fn with_place(text: String, field: &str, place: &Place, lang: Lang) -> String {
    [field, &describe_place(place, lang)]
        .into_iter()
        .filter(|label| !label.is_empty())
        .fold(text, |text, label| {
            tr!(lang, common_labelled, label = label, text = text)
        })
}

/// Formats a location such as `dump.yaml, document 2, line 10, column 3`, omitting the unknown parts.
pub(crate) fn describe_place(place: &Place, lang: Lang) -> String {
    let mut parts = Vec::new();
    if !place.source.is_empty() {
        parts.push(place.source.clone());
    }
    if place.document > 0 {
        parts.push(tr!(
            lang,
            error_place_document,
            number = place.document.to_string()
        ));
    }
    let (line, column) = (place.line.to_string(), place.column.to_string());
    if place.line > 0 && place.column > 0 {
        parts.push(tr!(lang, error_place_line_column, line = line, column = column));
    } else if place.line > 0 {
        parts.push(tr!(lang, error_place_line, line = line));
    }
    parts.join(lang.comma())
}

/// What to use instead of a flag for evictions that kube-controller-manager does not have.
fn other_flag_hint(flag: &str, lang: Lang) -> Option<&'static str> {
    Some(match flag.trim_start_matches('-') {
        "pod-eviction-timeout" => tr!(lang, error_hint_pod_eviction_timeout),
        "enable-taint-manager" => tr!(lang, error_hint_enable_taint_manager),
        "default-not-ready-toleration-seconds" | "default-unreachable-toleration-seconds" => {
            tr!(lang, error_hint_default_toleration)
        }
        _ => return None,
    })
}

/// Formats the cause and the remedy.
fn describe_problem(problem: &Problem, lang: Lang) -> String {
    match problem {
        Problem::Syntax(detail) if detail.starts_with("mapping values are not allowed") => {
            tr!(lang, error_unquoted_colon).to_owned()
        }
        Problem::Syntax(detail) if detail == "expected string scalar" => {
            tr!(lang, error_collection_as_key).to_owned()
        }
        Problem::Syntax(detail)
            if let Some(symbol @ ("`'" | "@'" | "%'")) = detail.strip_prefix("unexpected character: `") =>
        {
            tr!(lang, error_unquoted_symbol, symbol = &symbol[..1])
        }
        Problem::Syntax(detail) if MISREAD_STARTS.iter().any(|words| detail.contains(words)) => {
            tr!(lang, error_unquoted_start, detail = detail)
        }
        Problem::Syntax(detail) => tr!(lang, error_syntax, detail = detail),
        Problem::Truncated => tr!(lang, error_truncated).to_owned(),
        Problem::WrongType { expected, found } => {
            let needs_quotes = matches!(expected, Expected::Text | Expected::Version)
                && matches!(found, Found::Bool | Found::Number);
            let (expected, found) = (
                self::expected_text(*expected, lang),
                self::found_text(*found, lang),
            );
            if needs_quotes {
                tr!(lang, error_value_needs_quotes, expected = expected, found = found)
            } else {
                tr!(lang, error_wrong_type, expected = expected, found = found)
            }
        }
        Problem::Unreadable { expected, text } => tr!(
            lang,
            error_invalid_value,
            expected = self::expected_text(*expected, lang),
            text = text
        ),
        Problem::Limit { limit, value } => {
            let unit = limit_unit_text(*limit, lang);
            match limit {
                Limit::InputBytes
                | Limit::Objects
                | Limit::Nodes
                | Limit::Documents
                | Limit::SourceBytes
                | Limit::Files
                | Limit::UnpackedBytes => tr!(lang, error_too_large, max = value, unit = unit),
                Limit::Aliases | Limit::AliasExpansion => {
                    tr!(lang, error_too_many_aliases, max = value, unit = unit)
                }
                _ => tr!(lang, error_over_limit, max = value, unit = unit),
            }
        }
        Problem::UnknownField { name, nearest, known } => tr!(
            lang,
            error_unknown_field,
            name = name,
            hint = valid_names_hint(*nearest, known, lang)
        ),
        Problem::UnknownWord {
            vocabulary: Vocabulary::ScalableKind,
            word,
            known,
            ..
        } => {
            tr!(
                lang,
                error_not_scalable,
                kind = word,
                scalable_kinds = known.join(", ")
            )
        }
        Problem::UnknownWord {
            vocabulary,
            word: value,
            nearest,
            known,
        } => {
            let hint = match (vocabulary, nearest) {
                // There are too many switches (settings for behavior that differs between Kubernetes versions) to list.
                (Vocabulary::Switch, None) => tr!(lang, error_hint_switches).to_owned(),
                (Vocabulary::Flag, _) if let Some(hint) = other_flag_hint(value, lang) => hint.to_owned(),
                _ => valid_names_hint(*nearest, known, lang),
            };
            tr!(
                lang,
                error_unknown_value,
                category = value_category_text(*vocabulary, lang),
                value = value,
                hint = hint
            )
        }
        Problem::MissingField(name) => tr!(lang, error_missing_field, name = name),
        Problem::NodesNotSimulated { fault } => tr!(lang, error_nodes_not_simulated, fault = fault),
        Problem::NoSuchNode { name } => tr!(lang, error_no_such_node, name = name),
        Problem::NoSuchZone { name } => tr!(lang, error_no_such_zone, name = name),
        // A scenario action must have exactly one verb, such as `create` or `delete`.
        Problem::OneVerb => tr!(lang, error_action_needs_one_verb).to_owned(),
        Problem::Patch(detail) => tr!(lang, error_invalid_request_body, detail = detail),
        Problem::SecondDocument => tr!(lang, error_second_document).to_owned(),
        Problem::UnknownKind { api_version, kind } => tr!(
            lang,
            error_unknown_kind,
            kind = format!("{api_version} {kind}").trim_start()
        ),
        Problem::AmbiguousKind { kind, candidates } => tr!(
            lang,
            error_ambiguous_kind,
            kind = kind,
            versions = candidates.join(lang.comma())
        ),
        Problem::NamespaceMissing { kind } => tr!(lang, error_namespace_missing, kind = kind),
        Problem::NamespaceNotAllowed { kind } => tr!(lang, error_namespace_not_allowed, kind = kind),
        Problem::NotAnObject => tr!(lang, error_not_an_object).to_owned(),
        Problem::File { name, reason } => tr!(lang, error_cannot_read_file, name = name, reason = reason),
        Problem::DescribeOutput => tr!(lang, error_describe_output).to_owned(),
        Problem::Table => tr!(lang, error_table).to_owned(),
        Problem::ErrorMessage(message) => tr!(lang, error_file_is_error_message, message = message),
        Problem::NoResources => tr!(lang, error_no_resources).to_owned(),
        Problem::SupportBundleErrors => tr!(lang, error_support_bundle_errors).to_owned(),
        Problem::EmptyFile => tr!(lang, error_empty_file).to_owned(),
        Problem::NoBreakSpace => tr!(lang, error_no_break_space).to_owned(),
        Problem::TerminalColours => tr!(lang, error_terminal_colours).to_owned(),
        Problem::SnakeCaseKeys => tr!(lang, error_snake_case_keys).to_owned(),
        Problem::ListTruncated => tr!(lang, error_list_truncated).to_owned(),
        Problem::RepeatedKey(key) => tr!(lang, error_repeated_key, key = key),
        Problem::DocumentTooLarge(max_mib) => tr!(lang, error_document_too_large, max = max_mib),
        Problem::ZipTooLarge(max_mib) => tr!(lang, error_zip_too_large, max = max_mib),
        Problem::TooManyLayers(max) => tr!(lang, error_too_many_layers, max = max),
        Problem::UnexpectedArchive => tr!(lang, error_unexpected_archive).to_owned(),
        Problem::TreeNotText => tr!(lang, error_tree_not_text).to_owned(),
        Problem::TreeLine(word) => tr!(lang, error_tree_line, word = word),
        Problem::TreeIndentation => tr!(lang, error_tree_indentation).to_owned(),
        Problem::TreeMark(mark) => tr!(lang, error_tree_mark, mark = mark),
        Problem::TreeKind(kind) => tr!(lang, error_tree_kind, kind = kind),
        Problem::TreeUnknownObject(object) => tr!(lang, error_tree_unknown_object, object = object),
        Problem::TreeRepeated(object) => tr!(lang, error_tree_repeated, object = object),
        Problem::TreeTooLarge => tr!(
            lang,
            error_tree_too_large,
            lines = MAX_TREE_LINES,
            levels = MAX_TREE_DEPTH,
            objects = MAX_TREE_OBJECTS
        ),
        Problem::TreeCustomKind(kind) => tr!(lang, error_tree_custom_kind, kind = kind),
        Problem::TreeFinalizerTimes(name) => tr!(lang, error_tree_finalizer_times, name = name),
        Problem::TreeExistingObject(object) => tr!(lang, error_tree_existing_object, object = object),
        Problem::TreeNothingNew => tr!(lang, error_tree_nothing_new).to_owned(),
        Problem::CountWithoutZone => tr!(lang, error_count_without_zone).to_owned(),
        Problem::PatchBody => tr!(lang, error_patch_body).to_owned(),
        Problem::FixedSwitch(name) => tr!(lang, error_fixed_switch, name = name),
        Problem::InvalidZones => tr!(lang, error_invalid_zones).to_owned(),
        Problem::InvalidZone(name) => tr!(lang, error_invalid_zone, name = name),
        Problem::NotApplied(name) => tr!(lang, error_not_applied, name = name),
        Problem::StartOfSnapshot(name) => tr!(lang, error_start_of_snapshot, name = name),
        Problem::RemovedField(name) => tr!(lang, error_removed_field, name = name),
        Problem::Manifests => tr!(lang, error_manifests, advice = tr!(lang, note_manifests_advice)),
        Problem::TooManyPods => tr!(lang, import_too_many_pods, max = crate::limits::MAX_PODS),
        Problem::ManifestsTooLarge => tr!(lang, import_too_large, max = MAX_MANIFEST_BYTES >> 20),
        Problem::InvalidImported => tr!(lang, import_invalid_record).to_owned(),
        Problem::Incomplete(warning) => warning.describe(lang),
        Problem::ImportFailed(note) => note.describe(true, lang),
        Problem::NotText => tr!(lang, error_not_text).to_owned(),
        Problem::Compressed => tr!(lang, error_unsupported_archive).to_owned(),
        Problem::Damaged => tr!(lang, error_damaged_archive).to_owned(),
        Problem::OutOfRange {
            least: min,
            most: max,
            found,
        } => tr!(
            lang,
            error_out_of_range,
            min = min.to_string(),
            max = max.to_string(),
            found = found
        ),
        Problem::StrayText => tr!(lang, error_unrecognized_line).to_owned(),
        Problem::YamlNotBuiltIn => tr!(lang, error_yaml_not_loaded).to_owned(),
        Problem::MinorNotKnown { minor, nearest } => tr!(
            lang,
            error_unsupported_version,
            minor = minor.to_string(),
            nearest = nearest
        ),
        Problem::Gate {
            gate,
            minor,
            why: reason,
        } => self::describe_gate_error(*gate, *minor, *reason, lang),
        Problem::NoTemplate => tr!(lang, error_no_template).to_owned(),
        Problem::NothingFound => tr!(lang, error_no_objects).to_owned(),
    }
}

/// Explains why a feature gate cannot be set, and what to do instead.
fn describe_gate_error(feature_gate: Gate, minor: u32, reason: GateError, lang: Lang) -> String {
    let minor_text = minor.to_string();
    let cause = match reason {
        GateError::MinorNotCompared => tr!(lang, error_gates_not_simulated, minor = minor_text),
        GateError::NotThere { since: None } => tr!(lang, error_gate_unknown, minor = minor_text),
        GateError::NotThere { since: Some(since) } => {
            tr!(
                lang,
                error_gate_too_new,
                minor = minor_text,
                since = since.to_string()
            )
        }
        GateError::Fixed(GateState::GoneOff) => tr!(lang, error_gate_removed_disabled, minor = minor_text),
        GateError::Fixed(GateState::GoneOn) => tr!(lang, error_gate_removed_enabled, minor = minor_text),
        GateError::Fixed(_) => tr!(lang, error_gate_locked, minor = minor_text),
        GateError::Needs(required_gate) => tr!(
            lang,
            error_gate_dependency_disabled,
            required = required_gate.name()
        ),
    };
    let remedy = match (reason, feature_gate.switches().next()) {
        (GateError::Needs(required_gate), _) => tr!(
            lang,
            error_remedy_gate_dependency,
            gate = feature_gate.name(),
            required = required_gate.name()
        ),
        (_, Some(switch)) => tr!(lang, error_remedy_gate_switch, name = switch.name()),
        (_, None) => tr!(lang, error_remedy_gate_remove).to_owned(),
    };
    tr!(lang, common_sentences, first = cause, second = remedy)
}

fn valid_names_hint(nearest: Option<&str>, known: &[&str], lang: Lang) -> String {
    match nearest {
        Some(nearest) => tr!(lang, error_hint_similar_name, name = nearest),
        None => tr!(lang, error_hint_valid_names, names = known.join(lang.comma())),
    }
}

fn expected_text(expected_type: Expected, lang: Lang) -> &'static str {
    match expected_type {
        Expected::Text => tr!(lang, error_type_string),
        Expected::Bool => tr!(lang, error_expected_bool),
        Expected::Integer => tr!(lang, error_type_integer),
        Expected::Number => tr!(lang, error_type_number),
        Expected::List => tr!(lang, error_type_list),
        Expected::Mapping => tr!(lang, error_type_mapping),
        Expected::Timestamp => tr!(lang, error_expected_timestamp),
        Expected::Rate => tr!(lang, error_expected_rate),
        Expected::Duration => tr!(lang, error_expected_duration),
        Expected::Reference => tr!(lang, error_expected_reference),
        Expected::Comparison => tr!(lang, error_expected_comparison),
        Expected::WaitsFor => tr!(lang, error_expected_waits_for),
        Expected::Version => tr!(lang, error_expected_version),
        Expected::FormatVersion => tr!(lang, error_expected_format_version),
        Expected::Setting => tr!(lang, error_expected_setting),
    }
}

fn found_text(found_type: Found, lang: Lang) -> &'static str {
    match found_type {
        Found::Null => tr!(lang, error_type_null),
        Found::Bool => tr!(lang, error_type_boolean),
        Found::Number => tr!(lang, error_type_number),
        Found::Text => tr!(lang, error_type_string),
        Found::List => tr!(lang, error_type_list),
        Found::Mapping => tr!(lang, error_type_mapping),
    }
}

fn value_category_text(vocabulary: Vocabulary, lang: Lang) -> &'static str {
    match vocabulary {
        Vocabulary::Controller => tr!(lang, error_vocabulary_controller),
        Vocabulary::Flag => tr!(lang, error_vocabulary_flag),
        Vocabulary::Fate => tr!(lang, error_vocabulary_outcome),
        Vocabulary::Schedule => tr!(lang, error_vocabulary_schedule),
        Vocabulary::Start => tr!(lang, error_vocabulary_start),
        Vocabulary::Policy => tr!(lang, error_vocabulary_policy),
        Vocabulary::Fault => tr!(lang, error_vocabulary_fault),
        Vocabulary::PatchType => tr!(lang, error_vocabulary_patch_type),
        Vocabulary::ScalableKind => "kind",
        Vocabulary::Subresource => tr!(lang, error_vocabulary_subresource),
        Vocabulary::Switch => tr!(lang, error_vocabulary_switch),
        Vocabulary::Gate => tr!(lang, error_vocabulary_gate),
    }
}

fn limit_unit_text(limit: Limit, lang: Lang) -> &'static str {
    match limit {
        Limit::InputBytes => tr!(lang, error_limit_input_bytes),
        Limit::Objects => tr!(lang, error_limit_objects),
        Limit::Documents => tr!(lang, error_limit_documents),
        Limit::Depth => tr!(lang, error_limit_depth),
        Limit::Aliases => tr!(lang, error_limit_aliases),
        Limit::AliasExpansion => tr!(lang, error_limit_alias_expansion),
        Limit::Finalizers => tr!(lang, error_limit_finalizers),
        Limit::OwnerReferences => tr!(lang, error_limit_owner_references),
        Limit::Labels => tr!(lang, error_limit_labels),
        Limit::Versions => tr!(lang, error_limit_versions),
        Limit::Conditions => tr!(lang, error_limit_conditions),
        Limit::NameBytes => tr!(lang, error_limit_name_bytes),
        Limit::MessageBytes => tr!(lang, error_limit_message_bytes),
        Limit::Actions => tr!(lang, error_limit_actions),
        Limit::Expectations => tr!(lang, error_limit_expectations),
        Limit::Steps => tr!(lang, error_limit_steps),
        Limit::SourceBytes => tr!(lang, error_limit_source_bytes),
        Limit::Files => tr!(lang, error_limit_files),
        Limit::UnpackedBytes => tr!(lang, error_limit_unpacked_bytes),
        Limit::Nodes => tr!(lang, error_limit_nodes),
        Limit::Recorded => tr!(lang, error_limit_recorded_requests),
        Limit::TemplateValues => tr!(lang, error_limit_template_values),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_state_location_cause_and_remedy() {
        let error = LoadError::for_field(
            Place {
                source: "dump.yaml".to_owned(),
                document: 2,
                line: 10,
                column: 3,
            },
            "metadata.labels.version".to_owned(),
            Problem::WrongType {
                expected: Expected::Text,
                found: Found::Number,
            },
        );
        assert_eq!(
            describe_error(&error, Lang::En),
            "dump.yaml, document 2, line 10, column 3: metadata.labels.version: expected a string, found a number. \
             Put the value in quotes."
        );
        assert_eq!(
            describe_error(&error, Lang::Zh),
            "dump.yaml、第 2 个文档、第 10 行第 3 列：metadata.labels.version：应为字符串，实际为数字。请为该值加上引号。"
        );
        let error = LoadError::for_document(
            Place::default(),
            Problem::UnknownField {
                name: "knds".to_owned(),
                nearest: Some("kinds"),
                known: &["kinds"],
            },
        );
        assert_eq!(
            describe_error(&error, Lang::En),
            "unknown field `knds`. Did you mean `kinds`?"
        );
    }
}
