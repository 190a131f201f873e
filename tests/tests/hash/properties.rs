//! Properties of the hash for random templates.

use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::analyse::{Origin, explain};
use kubeloupe_core::hash::internal::{Form, Value, prepare, safe_decode, safe_encode};
use kubeloupe_core::hash::schema::{self, Kind, NEWEST_MINOR, OLDEST_MINOR, ROOT, Type, type_at};
use proptest::prelude::*;

/// Generates a value of a Go type. Each decision consumes one byte of `choices`.
fn random_value(
    ty: &'static Type,
    minor: u32,
    choices: &mut impl Iterator<Item = u8>,
    depth: usize,
) -> Value {
    let mut pick = |bound: usize| usize::from(choices.next().unwrap_or(0)) % bound;
    // Some types have their own JSON form. Match them by their Go names.
    match ty.printed {
        "resource.Quantity" => {
            let texts = [
                "1",
                "100m",
                "128Mi",
                "1.5Gi",
                "1e3",
                "0",
                "0.0001",
                "1Ei",
                "-3",
                "12345678901234567890",
            ];
            return Value::text(texts[pick(texts.len())]);
        }
        "intstr.IntOrString" => {
            return if pick(2) == 0 {
                Value::Int(80)
            } else {
                Value::text("http")
            };
        }
        "v1.Time" | "v1.FieldsV1" | "v1.Fields" => return Value::Null,
        _ => {}
    }
    match ty.kind {
        Kind::Bool => Value::Bool(pick(2) == 1),
        Kind::Int32 | Kind::Int64 | Kind::Int => Value::Int([0, 1, -1, 30, 65_536][pick(5)]),
        Kind::String => Value::text(["", "a", "latest", "nginx:latest", "é<&>"][pick(5)]),
        Kind::Pointer(target) => random_value(type_at(target), minor, choices, depth),
        Kind::Slice(element) => {
            let count = if depth > 7 { 0 } else { pick(3) };
            let elements = (0..count).map(|_| random_value(type_at(element), minor, choices, depth + 1));
            Value::List(elements.collect())
        }
        Kind::Map(_, element) => {
            let count = if depth > 7 { 0 } else { pick(3) };
            let entries = (0..count).map(|index| {
                let key = ["cpu", "memory"][index % 2];
                (
                    key.into(),
                    random_value(type_at(element), minor, choices, depth + 1),
                )
            });
            Value::from(entries.collect::<Vec<_>>())
        }
        Kind::Struct(..) => {
            let mut fields = Vec::new();
            random_fields(ty, minor, choices, depth, &mut fields);
            Value::from(fields)
        }
        Kind::Uint | Kind::Uint8 | Kind::Uint64 | Kind::Opaque => Value::Null,
    }
}

fn random_fields(
    ty: &'static Type,
    minor: u32,
    choices: &mut impl Iterator<Item = u8>,
    depth: usize,
    fields: &mut Vec<(Box<str>, Value)>,
) {
    for field in schema::fields(ty, minor) {
        // `field.of` is the index of the field's type in the table of Go types.
        if field.is_inline() {
            random_fields(type_at(field.of), minor, choices, depth, fields);
        } else if field.json != "managedFields" && choices.next().unwrap_or(0).is_multiple_of(4) && depth < 12
        {
            fields.push((
                field.json.into(),
                random_value(type_at(field.of), minor, choices, depth + 1),
            ));
        }
    }
}

/// Generates a `v1.PodTemplateSpec`, the root type of the schema.
fn random_template(minor: u32, choices: &[u8]) -> Template {
    Template::new(random_value(
        type_at(ROOT),
        minor,
        &mut choices.iter().copied(),
        0,
    ))
    .unwrap()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, ..crate::properties::config() })]

    #[test]
    fn manifest_and_its_stored_form_have_the_same_hash(
        minor in OLDEST_MINOR..=NEWEST_MINOR,
        choices in proptest::collection::vec(any::<u8>(), 0..2_000),
    ) {
        let manifest = random_template(minor, &choices);
        let prepared = prepare(&manifest, Form::Manifest, minor).unwrap();
        let stored = Template::new(prepared.to_api_value()).unwrap();
        let prepared_again = prepare(&stored, Form::Stored, minor).unwrap();
        // The dump of a template is the text that is hashed.
        prop_assert_eq!(prepared_again.dump(), prepared.dump());
        prop_assert_eq!(prepared_again.hash(Some(3)), prepared.hash(Some(3)));
        // Defaulting is idempotent.
        let defaulted_twice = prepare(&stored, Form::Manifest, minor).unwrap();
        prop_assert_eq!(defaulted_twice.to_api_value(), prepared.to_api_value());
        prop_assert!(prepared_again.equals_ignoring_hash(&prepared));
        prop_assert_eq!(prepared_again.content_digest(), prepared.content_digest());
    }

    #[test]
    fn random_templates_are_equal_exactly_when_their_digests_are(
        minor in OLDEST_MINOR..=NEWEST_MINOR,
        choices in proptest::collection::vec(any::<u8>(), 0..200),
        other_choices in proptest::collection::vec(any::<u8>(), 0..200),
    ) {
        let prepare_random = |choices: &[u8]| {
            let template = random_template(minor, choices);
            // The digest leaves out labels and finalizers, which are compared separately.
            let template = template.with_change(|value| {
                if let Some(Value::Map(metadata)) = value.get_mut("metadata") {
                    metadata.remove("labels");
                    metadata.remove("finalizers");
                }
            });
            prepare(&template.unwrap(), Form::Manifest, minor).unwrap()
        };
        let (left, right) = (prepare_random(&choices), prepare_random(&other_choices));
        prop_assert_eq!(left.content_digest() == right.content_digest(), left.equals_ignoring_hash(&right));
    }

    #[test]
    fn changing_any_field_changes_the_hash_input(
        minor in OLDEST_MINOR..=NEWEST_MINOR,
        choices in proptest::collection::vec(any::<u8>(), 0..600),
        part_index in any::<prop::sample::Index>(),
    ) {
        let template = random_template(minor, &choices);
        let prepared = prepare(&template, Form::Stored, minor).unwrap();
        let explanation = explain(&prepared, &template).unwrap();
        let explicit_parts: Vec<_> = explanation.parts.iter().filter(|part| part.is_leaf && part.origin == Origin::Given).collect();
        if !explicit_parts.is_empty() {
            let field = &part_index.get(&explicit_parts).field;
            let mut value = prepared.value().clone();
            let is_changed = change_field(&mut value, field);
            prop_assert!(is_changed, "{} cannot be changed", field);
            let changed_template = Template::new(value).unwrap();
            let after = prepare(&changed_template, Form::Stored, minor).unwrap();
            prop_assert_ne!(after.dump(), prepared.dump(), "{}", field);
        }
    }

    #[test]
    fn safe_encoding_round_trips(number in any::<u32>()) {
        prop_assert_eq!(safe_decode(&safe_encode(&number.to_string())), Some(number));
    }
}

/// Changes the value at the path `field` to another of the same type. Returns false if that is not possible.
fn change_field(value: &mut Value, field: &str) -> bool {
    if field.is_empty() {
        match value {
            Value::Bool(flag) => *flag = !*flag,
            Value::Int(int) => *int += 1,
            Value::Text(text) => *text = if &**text == "7" { "8".into() } else { "7".into() },
            Value::List(elements) => elements.push(Value::Null),
            Value::Map(fields) if fields.is_empty() => return true,
            Value::Map(_) | Value::Null | Value::Number(_) => return false,
        }
        return true;
    }
    let field = field.strip_prefix('.').unwrap_or(field);
    if let Some(rest) = field.strip_prefix('[') {
        let (segment, rest) = rest.split_once(']').unwrap();
        return match value {
            Value::List(elements) => change_field(&mut elements[segment.parse::<usize>().unwrap()], rest),
            other => other
                .get_mut(segment)
                .is_some_and(|value| change_field(value, rest)),
        };
    }
    let end = field.find(['.', '[']).unwrap_or(field.len());
    value
        .get_mut(&field[..end])
        .is_some_and(|value| change_field(value, &field[end..]))
}
