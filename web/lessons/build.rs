//! Declares this crate's messages, and converts the built-in course to the list in `src/library.rs`.

#[path = "../../locales/build.rs"]
mod messages;

use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const CONTENT: &str = "../../content";
const COURSE: &str = "course.yaml";

/// Each folder, with the section that its files have and the prefix of their ids.
const FOLDERS: [(&str, &str, &str); 3] = [
    ("lessons", "lesson", ""),
    ("incidents", "lesson", "incidents/"),
    ("puzzles", "puzzle", "puzzles/"),
];

fn main() {
    messages::main();
    if let Err(error) = list_course() {
        error
            .to_string()
            .lines()
            .for_each(|line| println!("cargo::error={line}"));
    }
}

fn list_course() -> Result<()> {
    println!("cargo::rerun-if-changed={CONTENT}");
    env::set_current_dir(CONTENT)?;
    let mut list = read_chapters().map_err(|error| format!("content/{COURSE}: {error}"))?;
    let (chapters, mut files) = (list.len(), Vec::<(String, String)>::new());
    for (folder, section, prefix) in FOLDERS {
        let mut paths = fs::read_dir(folder)?
            .map(|entry| Ok(entry?.path()))
            .collect::<Result<Vec<_>>>()?;
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
        paths.sort();
        for path in paths {
            let (file, entry) = read(&path, section, prefix, chapters)
                .map_err(|error| format!("content/{}: {error}", path.display()))?;
            // Precomputed lessons and incidents share a folder.
            let name = |id: &str| id.trim_start_matches("incidents/").to_owned();
            if let Some((other, _)) = files.iter().find(|(id, _)| name(id) == name(&file.0)) {
                return Err(format!(
                    "content/{}: `{other}` has the same id; rename the file",
                    path.display()
                )
                .into());
            }
            files.push(file);
            list.push(entry);
        }
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out.join("lessons.json"), Value::from(list).to_string())?;
    files.retain(|(id, _)| id.starts_with("puzzles/"));
    Ok(fs::write(out.join("puzzles.rs"), format!("&{files:?}"))?)
}

/// The chapters' entries in the list.
fn read_chapters() -> Result<Vec<Value>> {
    let chapters: Vec<Value> = serde_saphyr::from_str(&fs::read_to_string(COURSE)?)?;
    let entry = |(chapter, number): (&Value, usize)| {
        let text = |value, field| translations(value, &format!("`{field}` of chapter {number}"));
        let mut entry = json!({ "id": format!("chapter/{number}"), "chapter": number });
        entry["title"] = text(&chapter["title"], "title")?;
        for field in ["objectives", "recap"] {
            let lines = chapter[field].as_array();
            let lines = lines.ok_or(format!("chapter {number} needs the list `{field}`"))?;
            entry[field] = lines
                .iter()
                .map(|line| text(line, field))
                .collect::<Result<_>>()?;
        }
        for field in ["deeper", "shortcuts", "endsAtManifests"] {
            if let Some(ids) = chapter.get(field) {
                entry[field] = ids.clone();
            }
        }
        match chapter.get("capstone") {
            Some(id) => entry["capstone"] = id.clone(),
            None => entry["symptom"] = text(&chapter["symptom"], "symptom")?,
        }
        Ok(entry)
    };
    chapters.iter().zip(1..).map(entry).collect()
}

/// A file's id, after `prefix`, with its content as JSON, and its entry in the list.
fn read(path: &Path, section: &str, prefix: &str, chapters: usize) -> Result<((String, String), Value)> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let (number, id) = stem.split_once('-').ok_or("name the file NNN-id.yaml")?;
    let chapter = match section {
        "puzzle" => chapters,
        _ => number.parse::<usize>().unwrap_or_default() / 100,
    };
    if !(1..=chapters).contains(&chapter) {
        return Err(
            format!("name the file NNN-id.yaml, where the first digit is a chapter of {COURSE}").into(),
        );
    }
    let id = format!("{prefix}{id}");
    let file: Value = serde_saphyr::from_str(&fs::read_to_string(path)?)?;
    let text = |field| translations(&file[section][field], &format!("{section}.{field}"));
    let entry =
        json!({ "id": id, "chapter": chapter, "title": text("title")?, "question": text("question")? });
    Ok(((id, file.to_string()), entry))
}

/// A text in both languages, without Markdown.
fn translations(text: &Value, field: &str) -> Result<Value> {
    let plain = |text: &str| text.trim().replace(['`', '*'], "");
    match ["en", "zh"].map(|lang| text[lang].as_str()) {
        [Some(en), Some(zh)] => Ok(json!({ "en": plain(en), "zh-Hans": plain(zh) })),
        _ => Err(format!("{field} needs `en` and `zh`").into()),
    }
}
