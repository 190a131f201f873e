//! Declares the app's messages, and converts `lessons/NN-id.yaml` to the list in `src/lessons.rs`.

#[path = "../locales/build.rs"]
mod messages;

use serde_json::Value;
use std::path::{Path, PathBuf};
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() {
    messages::main();
    println!("cargo::rerun-if-changed=lessons");
    if let Err(error) = list_lessons() {
        error
            .to_string()
            .lines()
            .for_each(|line| println!("cargo::error={line}"));
    }
}

fn list_lessons() -> Result<()> {
    let mut paths = fs::read_dir("lessons")?
        .map(|entry| Ok(entry?.path()))
        .collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    let mut entries = String::new();
    for path in paths {
        entries += &entry(&path).map_err(|error| format!("www/{}: {error}", path.display()))?;
    }
    Ok(fs::write(
        PathBuf::from(env::var("OUT_DIR")?).join("lessons.rs"),
        format!("&[{entries}]"),
    )?)
}

fn entry(path: &Path) -> Result<String> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let (_, id) = stem.split_once('-').ok_or("name the file NN-id.yaml")?;
    let file: Value = serde_saphyr::from_str(&fs::read_to_string(path)?)?;
    let text = |field: &str| match ["en", "zh"].map(|lang| file["lesson"][field][lang].as_str()) {
        [Some(en), Some(zh)] => Ok([en, zh].map(|text| text.trim().replace(['`', '*'], ""))),
        _ => Err(format!("lesson.{field} needs `en` and `zh`")),
    };
    let (title, question, json) = (text("title")?, text("question")?, file.to_string());
    Ok(format!(
        "BuiltIn {{ id: {id:?}, title: {title:?}, question: {question:?}, json: {json:?} }},"
    ))
}
