//! The build script of each crate that has messages.
//!
//! It checks that `locales/<language>/<crate>/*.ftl` parse and agree between languages, and declares one struct per
//! message, with one field per variable. `tr!` builds that struct, so the compiler reports an unknown message, a wrong
//! variable or an unused message.

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The folders of the languages, in the order of `Lang::ALL`.
const LANGUAGES: [&str; 2] = ["en", "zh-Hans"];

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;
type Variables = BTreeSet<String>;

pub(crate) fn main() {
    if let Err(error) = generate() {
        println!("cargo::error={error}");
    }
}

fn generate() -> Result<()> {
    let crate_name = env::var("CARGO_PKG_NAME")?.replace("kubeloupe-", "");
    let root = if Path::new("../locales").exists() {
        ".."
    } else {
        "../.."
    };
    let folders = LANGUAGES.map(|language| format!("{root}/locales/{language}/{crate_name}"));
    let formats_crate_path = if crate_name == "formats" {
        "crate"
    } else {
        "kubeloupe_formats"
    };
    let mut files = BTreeSet::new();
    for folder in &folders {
        println!("cargo::rerun-if-changed={folder}");
        for entry in fs::read_dir(folder)? {
            files.insert(entry?.file_name().to_string_lossy().into_owned());
        }
    }
    let (mut code, out_dir) = (String::new(), PathBuf::from(env::var("OUT_DIR")?));
    for (index, file) in files.iter().filter(|file| file.ends_with(".ftl")).enumerate() {
        let [en, zh] = folders.each_ref().map(|folder| format!("{folder}/{file}"));
        let (messages, translations) = (read_messages(&en)?, read_messages(&zh)?);
        let id_at = |messages: &[(String, Variables)], index| {
            messages.get(index).map(|(id, _): &(String, _)| id.clone())
        };
        for index in 0..messages.len().max(translations.len()) {
            let ids = [id_at(&messages, index), id_at(&translations, index)];
            if ids[0] != ids[1] {
                let id = ids.into_iter().flatten().next().unwrap_or_default();
                return Err(
                    format!("`{id}` must be defined in both {en} and {zh}, in the same order").into(),
                );
            }
        }
        let include = |path: &str, language: &str| -> Result<String> {
            let name = format!("{language}-{file}");
            fs::write(out_dir.join(&name), without_ids(&fs::read_to_string(path)?))?;
            Ok(format!("include_str!(concat!(env!(\"OUT_DIR\"), \"/{name}\"))"))
        };
        writeln!(
            code,
            "static FILE_{index}: Catalogue = Catalogue::new({}, \"{crate_name}/{file}\", \
             || {formats_crate_path}::catalogue::chinese::if_linked({}));",
            include(&en, LANGUAGES[0])?,
            include(&zh, LANGUAGES[1])?
        )?;
        // The crates that depend on this one can use the messages of `shared.ftl`.
        let visibility = if file == "shared.ftl" { "pub" } else { "pub(crate)" };
        for (position, (id, variables)) in messages.iter().enumerate() {
            if let Some(extra) = translations[position].1.difference(variables).next() {
                return Err(
                    format!("{zh}: `{id}` uses `${extra}`, which the English message does not").into(),
                );
            }
            let fields: String = variables
                .iter()
                .map(|name| format!("#[allow(dead_code)] {visibility} r#{name}: (), "))
                .collect();
            writeln!(
                code,
                "#[allow(non_camel_case_types)] {visibility} struct r#{id} {{ {fields}}} \
                 impl r#{id} {{ {visibility} const FILE: &Catalogue = &FILE_{index}; \
                 {visibility} const INDEX: usize = {position}; }}"
            )?;
        }
    }
    Ok(fs::write(out_dir.join("messages.rs"), code)?)
}

/// A file's text without comments, and with one short id for all messages.
fn without_ids(text: &str) -> String {
    let mut compact = String::new();
    for line in text.split_inclusive('\n').filter(|line| !line.starts_with('#')) {
        match line
            .split_once('=')
            .filter(|_| line.starts_with(|first: char| first.is_ascii_alphabetic()))
        {
            Some((_, value)) => compact.extend(["m=", value.trim_start_matches(' ')]),
            None => compact.push_str(line),
        }
    }
    compact
}

/// The messages of a file, with their variables.
fn read_messages(path: &str) -> Result<Vec<(String, Variables)>> {
    let text = fs::read_to_string(Path::new(path)).map_err(|error| format!("{path}: {error}"))?;
    let resource = fluent_syntax::parser::parse(text.as_str()).map_err(|(_, errors)| {
        let preceding_bytes = text.bytes().take(errors[0].pos.start);
        format!(
            "{path}:{}: {}",
            preceding_bytes.filter(|&byte| byte == b'\n').count() + 1,
            errors[0]
        )
    })?;
    let mut messages: Vec<(String, Variables)> = Vec::new();
    for entry in &resource.body {
        let Entry::Message(message) = entry else { continue };
        let id = message.id.name;
        let mut variables = Variables::new();
        let value = message.value.as_ref().filter(|_| message.attributes.is_empty());
        value
            .and_then(|value| visit_pattern(value, &mut variables))
            .ok_or_else(|| format!("{path}: `{id}` may contain only text, variables and selectors"))?;
        if id.contains('-') || messages.iter().any(|(earlier, _)| earlier == id) {
            return Err(format!("{path}: the id `{id}` must be unique and in snake_case").into());
        }
        messages.push((id.to_owned(), variables));
    }
    Ok(messages)
}

/// Collects variables. Returns `None` for message, term and function references, which cannot be checked here.
fn visit_pattern(pattern: &Pattern<&str>, variables: &mut Variables) -> Option<()> {
    for element in &pattern.elements {
        let inline = match element {
            PatternElement::TextElement { .. } => continue,
            PatternElement::Placeable {
                expression: Expression::Inline(inline),
            } => inline,
            PatternElement::Placeable {
                expression: Expression::Select { selector, variants },
            } => {
                for variant in variants {
                    visit_pattern(&variant.value, variables)?;
                }
                selector
            }
        };
        match inline {
            InlineExpression::VariableReference { id } => variables.extend([id.name.to_owned()]),
            InlineExpression::StringLiteral { .. } => {}
            _ => return None,
        }
    }
    Some(())
}
