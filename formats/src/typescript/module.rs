//! Collects ts-rs declarations into one TypeScript module. The tests of the `engine` and `puzzle` crates include this
//! file too.

use std::collections::BTreeMap;
use ts_rs::{Config, TS, TypeVisitor};

/// The declarations of the visited types and of the types that they use, by name.
#[derive(Default)]
pub(super) struct Module(BTreeMap<String, String>);

impl TypeVisitor for Module {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let config = Config::new().with_large_int("number");
        // Primitives and containers have no declaration.
        if T::output_path().is_none() || self.0.contains_key(&T::ident(&config)) {
            return;
        }
        let (name, body) = (T::ident(&config), T::inline(&config));
        let declaration = if T::IS_ENUM || !body.starts_with('{') {
            let variants = mark_readonly(&body, " ").replace("} | {", "}\n  | {");
            format!("type {name} ={variants};")
        } else {
            format!(
                "interface {name}{}\n}}",
                mark_readonly(body.trim_end_matches('}'), "\n  ")
            )
        };
        let docs = T::docs().unwrap_or_default();
        self.0.insert(
            name,
            format!("\n{}\nexport {declaration}\n", collapse_jsdoc(&docs)),
        );
        T::visit_dependencies(self);
    }
}

impl Module {
    /// The source text. The types in `imports` are declared in other modules of the package.
    pub(super) fn render(mut self, imports: &[&str]) -> String {
        self.0.retain(|name, _| !imports.contains(&name.as_str()));
        format!(
            "// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.\n\
             import type {{ {} }} from \"./types.js\";\n{}",
            imports.join(", "),
            self.0.into_values().collect::<String>()
        )
    }
}

/// Marks fields and arrays `readonly`, for which ts-rs has no option, and puts `separator` before each field.
fn mark_readonly(body: &str, separator: &str) -> String {
    let mut output = String::new();
    let mut is_optional_field = false;
    for part in body.split_inclusive("*/") {
        let (code, docs) = part.split_at(part.find("/**").unwrap_or(part.len()));
        for token in code.split_whitespace() {
            if token.ends_with(':') {
                is_optional_field = token.ends_with("?:");
                output += &format!("{separator}readonly {}", token.replace('"', ""));
            } else if is_optional_field && token == "null," {
                // Drop `| null` from an optional field, because serde omits it instead of writing `null`.
                output = format!("{},", output.trim_end_matches(" |"));
            } else {
                output += &format!(
                    " {}",
                    token.replace("Array<", "ReadonlyArray<").replace('\'', "\"")
                );
            }
        }
        if !docs.is_empty() {
            output += &format!("\n{}", collapse_jsdoc(docs)).replace('\n', separator);
        }
    }
    output
}

/// Collapses a JSDoc block with one line of text to `/** text */`.
fn collapse_jsdoc(docs: &str) -> String {
    match docs.lines().collect::<Vec<_>>()[..] {
        [_, line, _] => format!("/*{} */", line.trim()),
        _ => docs.trim().to_owned(),
    }
}
