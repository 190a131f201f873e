//! Removes the values of Secrets from a text that is otherwise published as it is: from its manifests, its actions and its
//! commands.

use super::secret_sources::redact_sources;
use super::secret_words::{REDACTED, for_each_text, regex};
use kubeloupe_engine::yaml;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::{for_each_secret, redact_secret};
use kubeloupe_formats::scenario::internal::{locate, read_tree};
use regex_lite::{Captures, Regex};
use serde_json::Value;
use std::sync::LazyLock;

/// `tree` is the parsed `text`. Returns `None` if it has no Secret with a value.
pub(super) fn without_secret_values(text: &str, tree: &Value) -> Option<String> {
    let mut redacted = tree.clone();
    for_each_secret(&mut redacted, &mut redact);
    if text.to_ascii_lowercase().contains("secret") {
        for_each_text(&mut redacted, &mut |text| *text = redact_commands(text));
        redact_sources(tree, &mut redacted);
    }
    (redacted != *tree).then(|| rewritten(text, tree, &redacted))
}

fn redact(secret: &mut Value) {
    let mut emptied = secret.clone();
    redact_secret(&mut emptied, "");
    // A Secret that only lists its keys stays as it is.
    if emptied != *secret {
        redact_secret(secret, REDACTED);
    }
}

fn parse(text: &str) -> Option<Value> {
    let bytes = text.as_bytes();
    read_tree(Source { name: "", bytes }, Limits::default()).ok()
}

/// Redacts the flags and the documents of a block of shell text.
fn redact_commands(text: &str) -> String {
    static START: LazyLock<Regex> =
        LazyLock::new(|| regex(r#"<<-?\s*['"\\]?(\w+)|(?:-f|--filename)[= ]?-\s*$|\bedit\s+secret"#));
    let mut lines = text.split_inclusive('\n');
    let (mut result, mut commands) = (String::new(), String::new());
    while let Some(line) = lines.next() {
        commands += line;
        if !START.is_match(line) || line.ends_with("\\\n") {
            continue;
        }
        // Without a here-document, a command that waits for a text gets the remaining lines.
        let marker = START.captures_iter(line).find_map(|found| found.get(1));
        let is_end = |line: &str| marker.is_some_and(|marker| line.trim() == marker.as_str());
        let body = String::from_iter(lines.clone().take_while(|line| !is_end(line)));
        if marker.is_some() || parse_documents(&body).any(|(_, tree)| tree["kind"].is_string()) {
            lines.by_ref().take(body.lines().count()).for_each(drop);
            result += &redact_words(&std::mem::take(&mut commands));
            result += &redact_documents(&body, text.contains("patch secret"));
        }
    }
    result + &redact_words(&commands)
}

/// Each YAML document of a text with its tree, which is null if it is invalid. The separators are documents too.
fn parse_documents(text: &str) -> impl Iterator<Item = (String, Value)> {
    let lines = Vec::from_iter(text.split_inclusive('\n'));
    let is_separator = |line: &str| line.trim_end() == "---";
    let documents = lines.chunk_by(|one, next| !is_separator(one) && !is_separator(next));
    let documents = Vec::from_iter(documents.map(<[&str]>::concat));
    documents.into_iter().map(|document| {
        let tree = parse(&document).unwrap_or_default();
        (document, tree)
    })
}

/// If the text `may_be_patch` of a Secret, a document needs no kind.
fn redact_documents(text: &str, may_be_patch: bool) -> String {
    static KIND: LazyLock<Regex> = LazyLock::new(|| regex(r#"(?i)kind["']?\s*:\s*["']?secret\b"#));
    let documents = parse_documents(text).map(|(document, tree)| {
        let mut redacted = tree.clone();
        match &tree {
            Value::Null if KIND.is_match(&document) => return format!("{REDACTED}\n"),
            Value::Object(_) | Value::Array(_) if may_be_patch && tree["kind"].is_null() => {
                redact(&mut redacted)
            }
            _ => for_each_secret(&mut redacted, &mut redact),
        }
        if redacted == tree {
            return document;
        }
        let end = &document[document.trim_end().len()..];
        format!("{}{end}", rewritten(&document, &tree, &redacted).trim_end())
    });
    documents.collect()
}

/// Redacts the flags of `create secret` and `patch secret`, and the manifests that are arguments of any command.
fn redact_words(text: &str) -> String {
    static COMMAND: LazyLock<Regex> = LazyLock::new(|| regex(r"WORD(?:(?:[ \t]|\\\n)+WORD)*"));
    static ABOUT_SECRET: LazyLock<Regex> =
        LazyLock::new(|| regex(r"(?is)\b(create|patch)\b.*\ssecrets?[\s/]"));
    static ARGUMENT: LazyLock<Regex> = LazyLock::new(|| regex("WORD"));
    let commands = COMMAND.replace_all(text, |command: &Captures<'_>| {
        let is_about_secret = ABOUT_SECRET.is_match(&command[0]);
        let mut previous = String::new();
        let words = ARGUMENT.replace_all(&command[0], |found: &Captures<'_>| {
            let word = shlex::split(&found[0]).unwrap_or_default().join(" ");
            let redacted = if is_about_secret {
                redact_argument(&previous, &word)
            } else {
                word.contains("Secret").then(|| redact_documents(&word, false))
            };
            let changed = redacted.filter(|redacted| *redacted != word);
            previous = word;
            changed.map_or_else(|| found[0].to_owned(), |redacted| quoted(&redacted))
        });
        words.into_owned()
    });
    commands.into_owned()
}

/// `None` if the word has no value of a Secret. `previous` is the word before it.
fn redact_argument(previous: &str, word: &str) -> Option<String> {
    const FLAGS: [&str; 4] = ["--from-literal", "--docker-password", "--patch", "-p"];
    let (flag, start) = FLAGS.into_iter().find_map(|flag| match word.strip_prefix(flag) {
        _ if previous == flag => Some((flag, 0)),
        Some(rest) if rest.starts_with('=') => Some((flag, flag.len() + 1)),
        Some(rest) if rest.starts_with(['{', '[']) => Some((flag, flag.len())),
        _ => None,
    })?;
    let (before, value) = word.split_at(start);
    let redacted = match parse(value).filter(|patch| !patch.is_string()) {
        _ if flag == "--from-literal" => format!("{}={REDACTED}", value.split('=').next()?),
        Some(original) if flag != "--docker-password" => {
            let mut patch = original.clone();
            redact(&mut patch);
            (patch != original).then(|| patch.to_string())?
        }
        _ => REDACTED.to_owned(),
    };
    Some(format!("{before}{redacted}"))
}

fn quoted(word: &str) -> String {
    if word
        .chars()
        .all(|character| character.is_ascii_alphanumeric() || "-_.=".contains(character))
    {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

/// The text of `new`. If possible, it keeps the layout and the comments of `text`, whose tree is `old`.
fn rewritten(text: &str, old: &Value, new: &Value) -> String {
    let mut lines = Vec::from_iter(text.split('\n').map(str::to_owned));
    let mut changes = Vec::new();
    add_changes(String::new(), old, new, &mut changes);
    for (path, old, new) in changes {
        let bytes = text.as_bytes();
        let first = locate(Source { name: "", bytes }, &path).line.saturating_sub(1) as usize;
        for (old, new) in old.lines().zip(new.lines()).filter(|(old, new)| old != new) {
            let mut later = lines.iter_mut().skip(first);
            if let Some((start, line)) = later.find_map(|line| Some((line.rfind(old.trim())?, line))) {
                line.replace_range(start..start + old.trim().len(), new.trim());
                // People write the plain text beside a value in base64.
                let end = start + new.trim().len();
                line.truncate(line[end..].find(" #").map_or(line.len(), |comment| end + comment));
            }
        }
    }
    let edited = lines.join("\n");
    if parse(&edited).as_ref() == Some(new) {
        edited
    } else {
        yaml::to_yaml(new)
    }
}

/// Adds the path, the old text and the new text of each value that has become another text.
fn add_changes(path: String, old: &Value, new: &Value, changes: &mut Vec<(String, String, String)>) {
    match new {
        _ if old == new => {}
        Value::String(text) => {
            let old = old.as_str().map_or_else(|| old.to_string(), str::to_owned);
            changes.push((path, old, text.clone()));
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                add_changes(format!("{path}[{index}]"), &old[index], item, changes);
            }
        }
        Value::Object(fields) => {
            for (key, field) in fields {
                add_changes(format!("{path}.{key}"), &old[key], field, changes);
            }
        }
        _ => {}
    }
}
