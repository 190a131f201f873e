//! Analysis of hashes: the contribution of each field, comparisons, the origin of a label and collision search.

use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::analyse::{
    CollisionSearch, DumpedTexts, HashSource, Origin, SearchState, compare, explain, find_hash_sources,
};
use kubeloupe_core::hash::internal::{Form, prepare};
use kubeloupe_core::hash::schema::NEWEST_MINOR;
use kubeloupe_tests::replay::template_from_json;
use serde_json::json;

fn template(image: &str) -> Template {
    template_from_json(&json!({
        "metadata": { "labels": { "app": "web" } },
        "spec": { "containers": [{ "name": "c", "image": image, "resources": { "limits": { "memory": "1024Mi" } } }] },
    }))
    .unwrap()
}

#[test]
fn explanation_maps_the_hash_input_to_fields() {
    let input_template = template("nginx");
    // `prepare` applies the defaults of the API server of this minor version.
    let prepared = prepare(&input_template, Form::Manifest, 37).unwrap();
    let explanation = explain(&prepared, &input_template).unwrap();
    // The dump of a template is the text that is hashed.
    assert_eq!(explanation.text, prepared.dump());
    let origin_and_text = |field: &str| {
        let part = explanation.parts.iter().find(|part| part.field == field).unwrap();
        (part.origin, &explanation.text[part.start..part.end])
    };
    assert_eq!(
        origin_and_text("spec.containers[0].image"),
        (Origin::Given, "Image:(string)nginx")
    );
    assert_eq!(
        origin_and_text("spec.containers[0].imagePullPolicy"),
        (Origin::Default, "ImagePullPolicy:(v1.PullPolicy)Always")
    );
    assert_eq!(
        origin_and_text("spec.containers[0].command"),
        (Origin::Zero, "Command:([]string)<nil>")
    );
    // The API server rewrites 1024Mi to its canonical form.
    let (memory_origin, text) = origin_and_text("spec.containers[0].resources.limits[memory]");
    assert_eq!(memory_origin, Origin::Rewritten);
    assert!(text.contains("s:(string)1Gi"), "{text}");
    assert_eq!(
        origin_and_text("metadata.labels[app]"),
        (Origin::Given, "app:web")
    );

    // Any two parts are either nested or disjoint. Only brackets, spaces and names separate them.
    let mut enclosing_ends: Vec<usize> = Vec::new();
    let mut last_end = 0;
    for part in &explanation.parts {
        enclosing_ends.truncate(part.depth);
        assert_eq!(enclosing_ends.len(), part.depth);
        let limit = enclosing_ends.last().copied().unwrap_or(explanation.text.len());
        // A failure prints the Go path of the field.
        assert!(part.start < part.end && part.end <= limit, "{}", part.go);
        if part.is_leaf {
            assert!(part.start >= last_end, "{}", part.go);
            last_end = part.end;
        }
        enclosing_ends.push(part.end);
    }
}

#[test]
fn comparisons_name_the_fields_that_differ() {
    let explain_for_version = |template: &Template, minor| {
        let prepared = prepare(template, Form::Manifest, minor).unwrap();
        explain(&prepared, template).unwrap()
    };
    let (old, new) = (template("nginx:1"), template("nginx:2"));
    let differences = compare(&explain_for_version(&old, 37), &explain_for_version(&new, 37));
    assert_eq!(differences.len(), 1);
    assert_eq!(differences[0].field, "spec.containers[0].image");
    // The field's text in each of the two hash inputs.
    assert_eq!(
        differences[0].dumped,
        DumpedTexts::Both("Image:(string)nginx:1".into(), "Image:(string)nginx:2".into())
    );
    assert_eq!(
        compare(&explain_for_version(&old, 37), &explain_for_version(&old, 37)),
        []
    );

    // Between 1.36 and 1.37, the hash input of every template differs in one field.
    let differences = compare(&explain_for_version(&old, 36), &explain_for_version(&old, 37));
    let fields: Vec<(&str, bool)> = differences
        .iter()
        .map(|difference| {
            (
                difference.field.as_str(),
                matches!(difference.dumped, DumpedTexts::Second(_)),
            )
        })
        .collect();
    assert_eq!(fields, [("spec.evictionResponders", true)]);
    // A field that only the older version has.
    let differences = compare(&explain_for_version(&old, 35), &explain_for_version(&old, 36));
    let field_only_in_first = |difference: &kubeloupe_core::hash::analyse::Difference| {
        matches!(difference.dumped, DumpedTexts::First(_)).then(|| difference.field.clone())
    };
    assert_eq!(
        differences.iter().find_map(field_only_in_first).as_deref(),
        Some("spec.workloadRef")
    );
}

#[test]
fn equal_quantities_can_have_different_hashes() {
    let prepare_with_memory = |memory: &str| {
        let template = template_from_json(&json!({ "spec": { "containers": [
            { "name": "c", "image": "a", "resources": { "limits": { "memory": memory } } }] } }));
        prepare(&template.unwrap(), Form::Manifest, 37).unwrap()
    };
    let (a, b) = (prepare_with_memory("1e9"), prepare_with_memory("1G"));
    assert_ne!(a.hash(None), b.hash(None));
    assert!(a.equals_ignoring_hash(&b));
    assert!(!a.equals_ignoring_hash(&prepare_with_memory("1Gi")));
}

#[test]
fn hash_label_identifies_versions_and_collision_count() {
    let input_template = template_from_json(&json!({
        "metadata": { "labels": { "app": "nginx" } },
        "spec": { "containers": [{ "name": "nginx", "image": "nginx" }] },
    }))
    .unwrap();
    let stored = Template::new(
        prepare(&input_template, Form::Manifest, 22)
            .unwrap()
            .to_api_value(),
    )
    .unwrap();
    let replica_set_template = stored.with_hash_label("6799fc88d8");
    let sources = find_hash_sources(&replica_set_template, Form::Stored, "6799fc88d8", 5).unwrap();
    let expected = [22, 21, 20, 19].map(|minor| HashSource {
        minor,
        collision_count: None,
    });
    assert_eq!(sources, expected);

    // The search also finds a label computed with a collisionCount, and a decimal label as written up to 1.11.
    for (minor, count) in [(30, 3), (11, 0)] {
        let hash = prepare(&stored, Form::Stored, minor).unwrap().hash(Some(count));
        let sources = find_hash_sources(&stored, Form::Stored, &hash.label(minor), 5).unwrap();
        assert!(sources.contains(&HashSource {
            minor,
            collision_count: Some(count)
        }));
    }
    assert_eq!(
        find_hash_sources(&stored, Form::Stored, "5555555555", 20).unwrap(),
        []
    );
}

#[test]
fn collision_search_runs_in_slices_and_finds_a_collision() {
    let (target, changed) = (template("nginx:1"), template("nginx:2"));
    for minor in [12, 30, NEWEST_MINOR] {
        let mut search = CollisionSearch::new(&target, &changed, Form::Manifest, minor).unwrap();
        let mut slice_count = 0;
        let collision = loop {
            match search.run(20_000).unwrap() {
                // `tried` counts the attempts so far, and `expected` is the average number that a search needs.
                SearchState::Searching { tried, expected } => {
                    slice_count += 1;
                    assert_eq!(tried, slice_count * 20_000);
                    assert!(expected > 200_000);
                }
                SearchState::Found(collision) => break collision,
                SearchState::Exhausted => panic!("nothing found"),
            }
        };
        assert!(slice_count > 5);
        let prepare = |template: &Template| prepare(template, Form::Manifest, minor).unwrap();
        let (left, right) = (prepare(&collision.template), prepare(&target));
        assert_eq!(left.hash(None), collision.hash);
        for count in [None, Some(0), Some(7)] {
            assert_eq!(left.hash(count), right.hash(count));
        }
        assert!(!left.equals_ignoring_hash(&right));
    }
}

/// Comparing content digests is equivalent to comparing templates (HS-6).
#[test]
fn content_digest_agrees_with_template_equality() {
    let prepare_with_spec = |spec: serde_json::Value| {
        let template =
            template_from_json(&json!({ "metadata": { "labels": { "app": "a" } }, "spec": spec })).unwrap();
        prepare(&template, Form::Manifest, NEWEST_MINOR).unwrap()
    };
    let prepare_with_container = |extra_fields: serde_json::Value| {
        let mut container = json!({ "name": "c", "image": "i:1" });
        container
            .as_object_mut()
            .unwrap()
            .extend(extra_fields.as_object().unwrap().clone());
        prepare_with_spec(json!({ "containers": [container] }))
    };
    let templates = [
        prepare_with_container(json!({})),
        prepare_with_container(json!({ "args": [], "env": null, "resources": {} })),
        prepare_with_container(json!({ "args": [""] })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1e9" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1G" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1000M" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1Gi" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1Ei" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "memory": "1152921504606846976" } } })),
        prepare_with_container(json!({ "resources": { "limits": { "cpu": "0" } } })),
        prepare_with_container(json!({ "securityContext": {} })),
        prepare_with_container(json!({ "ports": [{ "containerPort": 80 }] })),
        prepare_with_container(json!({ "livenessProbe": { "httpGet": { "port": 80 } } })),
        prepare_with_container(json!({ "livenessProbe": { "httpGet": { "port": "80" } } })),
        prepare_with_spec(json!({ "containers": [{ "name": "c", "image": "i:2" }] })),
        prepare_with_spec(
            json!({ "containers": [{ "name": "c", "image": "i:1" }], "nodeSelector": { "a": "b" } }),
        ),
        prepare_with_spec(
            json!({ "containers": [{ "name": "c", "image": "i:1" }], "nodeSelector": { "ab": "" } }),
        ),
    ];
    let mut equal_pairs = 0;
    for (index, first) in templates.iter().enumerate() {
        for second in &templates[index + 1..] {
            let is_equal = first.equals_ignoring_hash(second);
            equal_pairs += usize::from(is_equal);
            assert_eq!(
                first.content_digest() == second.content_digest(),
                is_equal,
                "{:?}\n{:?}",
                first.value(),
                second.value()
            );
        }
    }
    // Empty equals absent; 1e9, 1G and 1000M are equal, and so are both notations of 1Ei.
    assert_eq!(equal_pairs, 5);
}
