//! Writes a program as a controller-runtime reconciler. `cargo xtask conformance puzzles` compiles and runs the result.

mod guard;
mod rbac;
mod reconcile;
mod snippets;
#[cfg(test)]
mod tests;

use crate::format::{ChildKind, ChildStart};
use crate::level::Level;
use crate::program::{Program, Statement};
use serde_json::Value;

/// The Go code that follows `Reconcile`. The lines between `#if WORD` and `#end` are kept if `WORD` is a feature of the
/// puzzle, such as `hasBucket`, or if the code above uses it. A declaration must therefore follow its users. Sections
/// can nest. Names that start with `$` are placeholders.
const TEMPLATE: &str = include_str!("declarations.template");

/// The imports, grouped and ordered as gofmt requires.
const IMPORTS: [&[&str]; 2] = [
    &[
        r#""cmp""#,
        r#""context""#,
        r#""crypto/sha256""#,
        r#""fmt""#,
        r#""strings""#,
        r#""sync""#,
        r#""time""#,
    ],
    &[
        r#"corev1 "k8s.io/api/core/v1""#,
        r#"rbacv1 "k8s.io/api/rbac/v1""#,
        r#"apierrors "k8s.io/apimachinery/pkg/api/errors""#,
        r#"metav1 "k8s.io/apimachinery/pkg/apis/meta/v1""#,
        r#""k8s.io/apimachinery/pkg/runtime""#,
        r#""k8s.io/apimachinery/pkg/runtime/schema""#,
        r#""k8s.io/apimachinery/pkg/util/rand""#,
        r#"ctrl "sigs.k8s.io/controller-runtime""#,
        r#""sigs.k8s.io/controller-runtime/pkg/builder""#,
        r#""sigs.k8s.io/controller-runtime/pkg/client""#,
        r#""sigs.k8s.io/controller-runtime/pkg/controller/controllerutil""#,
        r#""sigs.k8s.io/controller-runtime/pkg/event""#,
        r#""sigs.k8s.io/controller-runtime/pkg/handler""#,
        r#""sigs.k8s.io/controller-runtime/pkg/predicate""#,
    ],
];

const KEYWORDS: &str = "break case chan const continue default defer else fallthrough for func go goto if import \
                        interface map package range return select struct switch type var";

/// Generates one gofmt-clean file: `Reconcile`, followed by only the declarations that it needs.
pub(crate) fn generate_source(level: &Level, program: &Program) -> String {
    let (cluster, child_kind) = (&level.cluster, level.vocabulary.child_kind);
    let is_cluster_scoped = child_kind == Some(ChildKind::ClusterRole);
    let (package, namespace, name) = if is_cluster_scoped {
        ("rbacv1", r#""""#, "ownerID(req)")
    } else {
        ("corev1", "req.Namespace", "req.Name")
    };
    let child_type = format!("{package}.{}", child_kind.map_or("", ChildKind::name));
    let features = features(level, program);
    let fill_names = |code: &str| {
        code.replace("$childNamespace", namespace)
            .replace("$childName", name)
    };
    let marks_children = features.contains(&"watchesLabel");
    let reconcile_code = fill_names(&reconcile::reconcile_function(
        program,
        is_cluster_scoped,
        marks_children,
    ));
    let code =
        append_declarations(&reconcile_code, &fill_names(TEMPLATE), &features).replace("$Child", &child_type);

    let mut variable = level.vocabulary.variable.clone();
    if contains_identifier(KEYWORDS, &variable) || contains_identifier(&reconcile_code, &variable) {
        variable += "Object";
    }
    let api_version = Value::from(cluster.text(cluster.api_version(cluster.object_key)));
    // `Level::read` accepts only kinds that are exported identifiers in Go, so the kind needs no escaping.
    format!(
        "package controller\n\nimport (\n{})\n\n{}\n{code}",
        import_lines(&code),
        rbac::markers(cluster, &code)
    )
    .replace("$object", &variable)
    .replace("$Kind", &cluster.kind_name(cluster.object_key))
    .replace("$apiVersion", &api_version.to_string())
}

/// The names of the template's sections that depend on the level or on the arguments of a line.
fn features(level: &Level, program: &Program) -> Vec<&'static str> {
    let child_kind = level.vocabulary.child_kind;
    let creations = Vec::from_iter(program.0.iter().filter_map(|line| match line.statement {
        Statement::CreateChild { generate_name, owned } => Some((generate_name, owned)),
        _ => None,
    }));
    let starts_unowned = level
        .spec
        .child
        .is_some_and(|child| child.start == ChildStart::Unowned);
    // `Owns` sees only the children that have a usable owner reference.
    let needs_label_watch = child_kind == Some(ChildKind::ClusterRole)
        || creations.iter().any(|&(_, owned)| !owned)
        || (creations.is_empty() && starts_unowned);
    let has_generated_name = creations.iter().any(|&(generate_name, _)| generate_name);
    let features = [
        ("hasGeneratedName", has_generated_name),
        ("hasNoGeneratedName", !has_generated_name),
        ("hasBucket", level.vocabulary.has_bucket),
        ("hasChild", child_kind.is_some()),
        ("hasPod", child_kind == Some(ChildKind::Pod)),
        (
            "hasFixedName",
            creations.iter().any(|&(generate_name, _)| !generate_name),
        ),
        ("watchesLabel", needs_label_watch),
        ("watchesOwned", child_kind.is_some() && !needs_label_watch),
    ];
    features
        .into_iter()
        .filter_map(|(name, is_present)| is_present.then_some(name))
        .collect()
}

fn append_declarations(reconcile_code: &str, template: &str, features: &[&str]) -> String {
    let mut code = reconcile_code.to_owned();
    // Whether each open section is kept.
    let mut sections = Vec::new();
    for line in template.lines() {
        if let Some(word) = line.strip_prefix("#if ") {
            sections.push(features.contains(&word) || contains_identifier(&code, word));
        } else if line == "#end" {
            sections.pop();
        } else if !sections.contains(&false) {
            code.extend([line, "\n"]);
        }
    }
    let has_predicate = contains_identifier(&code, "expectations");
    code.replace(
        "$watchOptions",
        if has_predicate {
            ", builder.WithPredicates(observe)"
        } else {
            ""
        },
    )
}

/// Whether the code has this identifier outside its comment lines.
fn contains_identifier(code: &str, identifier: &str) -> bool {
    let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    let mut words = lines.flat_map(|line| {
        line.split(|character: char| !character.is_ascii_alphanumeric() && character != '$')
    });
    words.any(|word| word == identifier)
}

fn import_lines(code: &str) -> String {
    let format_group = |imports: &[&str]| {
        let used_imports = imports.iter().filter(|import| {
            let name = import.split_once(' ').map(|(alias, _)| alias);
            contains_identifier(
                code,
                name.or(import.trim_matches('"').rsplit('/').next())
                    .unwrap_or_default(),
            )
        });
        used_imports
            .flat_map(|import| ["\t", import, "\n"])
            .collect::<String>()
    };
    IMPORTS.map(format_group).join("\n")
}
