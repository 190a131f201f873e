//! The programs other than kubectl that a pipeline can have.

use super::client::Client;
use super::documents::read_file;
use super::jsonpath::find;
use super::{Error, Result};
use kubeloupe_formats::text::Lang;
use lexopt::{Arg, Parser, ValueExt};
use regex_lite::RegexBuilder;
use serde_json::Value;

/// Bounds the work for each character of the input.
const MAX_REGEX_BYTES: usize = 20_000;
/// The most commands that `xargs` runs.
const MAX_INVOCATIONS: usize = 200;

/// The name of a program, and its supported arguments.
const USAGES: [(&str, &str); 9] = [
    ("cat", "FILE"),
    ("ls", ""),
    ("echo", "TEXT"),
    ("grep", "[-icnvwEF] [-A N] [-B N] [-C N] PATTERN"),
    ("head", "[-n N]"),
    ("tail", "[-n N]"),
    ("wc", "-l"),
    ("jq", "[-r] .PATH"),
    ("xargs", "[-n N] kubectl COMMAND"),
];

/// Runs a command. Returns `None` if it is not one of these programs.
pub(super) fn run(client: &mut Client<'_>, words: &[String]) -> Option<Result> {
    let (name, words) = words.split_first()?;
    let (name, usage) = USAGES.into_iter().find(|(known, _)| known == name)?;
    let lang = client.context.lang;
    let misuse = || {
        Error::Simulator(tr!(
            lang,
            kubectl_usage,
            usage = format!("{name} {usage}").trim_end()
        ))
    };
    let output = match (name, words) {
        ("cat", []) => client.read_stdin(String::new),
        ("cat", [path]) => read_file(client, path)
            .ok_or_else(|| Error::Kubectl(format!("cat: {path}: No such file or directory"))),
        ("ls", _) if client.environment.files.is_empty() => {
            Err(Error::Simulator(tr!(lang, kubectl_no_files).into()))
        }
        ("ls", _) => {
            Ok(Vec::from_iter(client.environment.files.iter().map(|file| file.name.as_str())).join("\n"))
        }
        ("echo", _) => Ok(words.join(" ")),
        _ => match client.stdin.take() {
            Some(input) if name == "xargs" => {
                return Some(xargs(client, words, &input).unwrap_or_else(|| Err(misuse())));
            }
            Some(input) if name == "grep" => grep(words, &input, lang).unwrap_or_else(|| Err(misuse())),
            Some(input) if name == "jq" => jq(words, &input).ok_or_else(misuse),
            Some(input) => select_lines(name, words, &input).ok_or_else(misuse),
            None => Err(misuse()),
        },
    };
    Some(output.map(|text| client.print_lines(&text)))
}

/// The number after `-n` at the start of `words`, and the remaining words.
fn count_flag(words: &[String]) -> Option<(Option<usize>, &[String])> {
    match words {
        [flag, count, rest @ ..] if flag == "-n" => Some((Some(count.parse().ok()?), rest)),
        [flag, rest @ ..] if flag.starts_with('-') => {
            Some((Some(flag.trim_start_matches(['-', 'n']).parse().ok()?), rest))
        }
        _ => Some((None, words)),
    }
}

fn select_lines(name: &str, words: &[String], input: &str) -> Option<String> {
    let lines = Vec::from_iter(input.lines());
    if name == "wc" {
        return (words == ["-l"]).then(|| lines.len().to_string());
    }
    let (count, _) = count_flag(words).filter(|(_, rest)| rest.is_empty())?;
    let count = count.unwrap_or(10).min(lines.len());
    match name {
        "head" => Some(lines[..count].join("\n")),
        "tail" => Some(lines[lines.len() - count..].join("\n")),
        _ => None,
    }
}

/// The values at a path such as `.items[].metadata.name`.
fn jq(words: &[String], input: &str) -> Option<String> {
    let (is_raw, path) = match words {
        [flag, path] if flag == "-r" => (true, path.as_str()),
        [path] => (false, path.as_str()),
        [] => (false, "."),
        _ => return None,
    };
    if let Some(paths) = path.strip_prefix("del(").and_then(|rest| rest.strip_suffix(')')) {
        return without_fields(input.parse().ok()?, paths);
    }
    let is_path = path.starts_with('.')
        && path
            .chars()
            .all(|character| character.is_ascii_alphanumeric() || ".[]_".contains(character));
    let document: Value = input.parse().ok().filter(|_| is_path)?;
    let values = find(
        &document,
        path.replace("[]", "[*]").replace(".[", "[").trim_end_matches('.'),
    )
    .into_iter();
    let texts = values.map(|value| {
        value
            .as_str()
            .filter(|_| is_raw)
            .map_or_else(|| format!("{value:#}"), str::to_owned)
    });
    Some(
        texts
            .reduce(|all, next| all + "\n" + &next)
            .unwrap_or_else(|| "null".into()),
    )
}

/// jq's `del`, for paths that consist of keys.
fn without_fields(mut document: Value, paths: &str) -> Option<String> {
    for path in paths.split(',').map(str::trim) {
        let is_plain = path.starts_with('.')
            && path
                .chars()
                .all(|character| character.is_ascii_alphanumeric() || "._".contains(character));
        let (parent, key) = path.rsplit_once('.').filter(|_| is_plain)?;
        if let Some(Value::Object(fields)) = document.pointer_mut(&parent.replace('.', "/")) {
            fields.remove(key);
        }
    }
    Some(format!("{document:#}"))
}

fn xargs(client: &mut Client<'_>, words: &[String], input: &str) -> Option<Result> {
    let (count, command) =
        count_flag(words).filter(|(_, rest)| rest.first().is_some_and(|word| word == "kubectl"))?;
    let arguments = Vec::from_iter(input.split_whitespace().map(str::to_owned));
    let groups = arguments.chunks(count.unwrap_or(usize::MAX).max(1));
    if groups.len() > MAX_INVOCATIONS {
        let (lang, count) = (client.context.lang, groups.len());
        return Some(Err(Error::Simulator(tr!(
            lang,
            kubectl_too_many_objects,
            limit = MAX_INVOCATIONS,
            count = count
        ))));
    }
    for group in groups {
        let result = super::run_kubectl(client, &[command, group].concat());
        client.record_result(result);
    }
    Some(Ok(()))
}

/// `None` if the arguments are not supported.
fn grep(words: &[String], input: &str, lang: Lang) -> Option<Result<String>> {
    let (mut parser, mut flags, mut patterns) = (Parser::from_args(words), String::new(), Vec::new());
    let (mut before, mut after) = (None, None);
    while let Some(arg) = parser.next().ok()? {
        match arg {
            Arg::Short(flag @ ('A' | 'B' | 'C')) => {
                let count: usize = parser.value().ok()?.parse().ok()?;
                before = if flag == 'A' { before } else { Some(count) };
                after = if flag == 'B' { after } else { Some(count) };
            }
            Arg::Short('e') => patterns.push(parser.value().ok()?.string().ok()?),
            Arg::Short(flag) if "icnvwEF".contains(flag) => flags.push(flag),
            Arg::Value(pattern) if patterns.is_empty() => patterns.push(pattern.string().ok()?),
            _ => return None,
        }
    }
    let to_extended = |pattern: &String| match (flags.contains('F'), flags.contains('E')) {
        (true, _) => regex_lite::escape(pattern),
        (_, true) => pattern.clone(),
        _ => from_basic_syntax(pattern),
    };
    let (pattern, boundary) = (
        patterns
            .iter()
            .map(to_extended)
            .reduce(|all, next| all + "|" + &next)?,
        if flags.contains('w') { r"\b" } else { "" },
    );
    let mut builder = RegexBuilder::new(&format!("{boundary}(?:{pattern}){boundary}"));
    let regex = match builder
        .case_insensitive(flags.contains('i'))
        .size_limit(MAX_REGEX_BYTES)
        .build()
    {
        Ok(regex) => regex,
        Err(error) => {
            return Some(Err(Error::Simulator(tr!(
                lang,
                kubectl_invalid_pattern,
                detail = error.to_string()
            ))));
        }
    };
    let lines = Vec::from_iter(input.lines());
    let matches =
        Vec::from_iter((0..lines.len()).filter(|&index| regex.is_match(lines[index]) != flags.contains('v')));
    if flags.contains('c') {
        return Some(Ok(matches.len().to_string()));
    } else if matches.is_empty() {
        return Some(Err(Error::Simulator(tr!(lang, kubectl_no_line_matches).into())));
    }
    let (mut output, mut next) = (Vec::new(), 0);
    for &found in &matches {
        let start = found.saturating_sub(before.unwrap_or(0)).max(next);
        output.extend((next > 0 && start > next && before.or(after).is_some()).then(|| "--".to_owned()));
        next = lines
            .len()
            .min(found.saturating_add(after.unwrap_or(0)).saturating_add(1));
        output.extend((start..next).map(|index| {
            match (flags.contains('n'), matches.binary_search(&index)) {
                (true, Ok(_)) => format!("{}:{}", index + 1, lines[index]),
                (true, Err(_)) => format!("{}-{}", index + 1, lines[index]),
                (false, _) => lines[index].to_owned(),
            }
        }));
    }
    Some(Ok(output.join("\n")))
}

/// In a basic regular expression, `|+?(){}` are special only after a backslash.
fn from_basic_syntax(pattern: &str) -> String {
    let (mut extended, mut is_escaped) = (String::new(), false);
    for character in pattern.chars() {
        if character != '\\' || is_escaped {
            extended.extend(("|+?(){}".contains(character) != is_escaped).then_some('\\'));
            extended.push(character);
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    extended
}
