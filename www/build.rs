//! Declares the app's messages, and converts the lessons and puzzles to the list in `src/lessons.rs`.

#[path = "../locales/build.rs"]
mod messages;

use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() {
    messages::main();
    if let Err(error) = list_lessons() {
        error
            .to_string()
            .lines()
            .for_each(|line| println!("cargo::error={line}"));
    }
}

fn list_lessons() -> Result<()> {
    let (mut files, mut list) = (Vec::new(), Vec::new());
    for (folder, section, prefix) in [("lessons", "lesson", ""), ("puzzles", "puzzle", "puzzles/")] {
        println!("cargo::rerun-if-changed={folder}");
        let mut paths = fs::read_dir(folder)?
            .map(|entry| Ok(entry?.path()))
            .collect::<Result<Vec<_>>>()?;
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
        paths.sort();
        for path in paths {
            let (file, entry) =
                read(&path, section, prefix).map_err(|error| format!("www/{}: {error}", path.display()))?;
            files.push(file);
            list.push(entry);
        }
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("lessons.json"), Value::from(list).to_string())?;
    Ok(fs::write(out.join("lessons.rs"), format!("&{files:?}"))?)
}

/// A file's id, after `prefix`, with its content as JSON, and its entry in the list.
fn read(path: &Path, section: &str, prefix: &str) -> Result<((String, String), Value)> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let (_, id) = stem.split_once('-').ok_or("name the file NNN-id.yaml")?;
    let id = format!("{prefix}{id}");
    let file: Value = serde_saphyr::from_str(&fs::read_to_string(path)?)?;
    let plain = |text: &str| text.trim().replace(['`', '*'], "");
    let text = |field: &str| match ["en", "zh"].map(|lang| file[section][field][lang].as_str()) {
        [Some(en), Some(zh)] => Ok(json!({ "en": plain(en), "zh-Hans": plain(zh) })),
        _ => Err(format!("{section}.{field} needs `en` and `zh`")),
    };
    let entry = json!({ "id": id, "title": text("title")?, "question": text("question")? });
    Ok(((id, file.to_string()), entry))
}
