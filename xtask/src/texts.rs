//! The text files that the web app and the npm package's custom HTML element load on demand: Chinese messages, the
//! table of rule ids, and sample cluster dumps.

use std::path::Path;

use crate::{TaskResult, files, workspace::Workspace};

const COPIED_FILES: [&str; 3] = [
    "formats/rules.json",
    "www/samples/shop.json",
    "www/samples/stuck.json",
];

/// The crates in the web app's WebAssembly module that have messages in `locales`.
const CRATES_WITH_MESSAGES: [&str; 6] = ["formats", "engine", "figures", "puzzle", "web-lessons", "www"];

/// The name and content of each file.
pub(crate) fn read_all(workspace: &Workspace) -> TaskResult<Vec<(&'static str, Vec<u8>)>> {
    let mut texts = vec![("zh-Hans.ftl", chinese_messages(workspace)?.into_bytes())];
    for path in COPIED_FILES {
        let name = path.rsplit('/').next().unwrap_or(path);
        texts.push((name, files::read(&workspace.path(path))?));
    }
    Ok(texts)
}

pub(crate) fn write(workspace: &Workspace, folder: &Path) -> TaskResult {
    read_all(workspace)?
        .iter()
        .try_for_each(|(name, bytes)| files::write(&folder.join(name), bytes))
}

/// Joins the Chinese `.ftl` files into one text, in the format that `kubeloupe_formats::catalogue::chinese` reads.
fn chinese_messages(workspace: &Workspace) -> TaskResult<String> {
    let mut joined = String::new();
    for name in CRATES_WITH_MESSAGES {
        for path in files::list(&workspace.path(&format!("locales/zh-Hans/{name}")))? {
            let file = files::name(&path);
            joined += &format!("\n### file {name}/{file}\n{}", files::read_text(&path)?);
        }
    }
    Ok(joined)
}
