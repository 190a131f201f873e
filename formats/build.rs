//! Compiles `rules.json`, which describes the simulated Kubernetes behaviours, into the tables of `text::rule`. There is
//! one table each for the rules' explanations, their details (title and upstream source) and the reasons that a
//! forecast prints, so that a WebAssembly module links only the text it uses.

#[path = "../locales/build.rs"]
mod locales;

use serde_json::Value;
use std::{env, error::Error, fmt::Write, fs, path::Path};

fn main() -> Result<(), Box<dyn Error>> {
    locales::main();
    println!("cargo::rerun-if-changed=rules.json");
    let rules_json: Value = serde_json::from_str(&fs::read_to_string("rules.json")?)
        .map_err(|error| format!("rules.json: {error}"))?;
    let version = string_at(&rules_json, "/kubernetes")?;
    let [mut explanations, mut details, mut reasons] = [const { String::new() }; 3];
    for topic in array_field(&rules_json, "topics")? {
        for rule in array_field(topic, "rules")? {
            let id = string_at(rule, "/id")?;
            writeln!(
                explanations,
                "({id:?}, {:?}),",
                translations(rule, "explanation")?
            )?;
            let upstream = match rule.get("upstream") {
                Some(Value::Null) => "None".to_owned(),
                _ => format!(
                    "Some(UpstreamSource {{ version: {version:?}, file: {:?}, symbol: {:?} }})",
                    string_at(rule, "/upstream/file")?,
                    string_at(rule, "/upstream/symbol")?
                ),
            };
            writeln!(
                details,
                "({id:?}, ({:?}, {upstream})),",
                translations(rule, "title")?
            )?;
            if id.starts_with("CTL-") {
                writeln!(reasons, "({id:?}, {:?}),", translations(rule, "reason")?)?;
            }
        }
    }
    let out_dir = env::var("OUT_DIR")?;
    for (name, rows) in [
        ("explanations", explanations),
        ("details", details),
        ("reasons", reasons),
    ] {
        fs::write(
            Path::new(&out_dir).join(format!("rule_{name}.rs")),
            format!("&[{rows}]"),
        )?;
    }
    Ok(())
}

fn array_field<'a>(entry: &'a Value, field: &str) -> Result<&'a Vec<Value>, String> {
    entry[field]
        .as_array()
        .ok_or_else(|| format!("rules.json: {field} must be an array"))
}

fn string_at<'a>(entry: &'a Value, pointer: &str) -> Result<&'a str, String> {
    let text = entry
        .pointer(pointer)
        .and_then(Value::as_str)
        .filter(|text| !text.is_empty());
    text.ok_or_else(|| {
        format!(
            "rules.json: {} needs a string at {pointer}",
            entry["id"].as_str().unwrap_or("an entry")
        )
    })
}

fn translations<'a>(rule: &'a Value, field: &str) -> Result<[&'a str; 2], String> {
    Ok([
        string_at(rule, &format!("/{field}/en"))?,
        string_at(rule, &format!("/{field}/zh"))?,
    ])
}
