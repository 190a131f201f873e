//! `head`, `tail`, `wc`, `grep` and `sed`, as far as tutorials use them.

use super::shell::MAX_TEXT_BYTES;
use super::{Error, Result};
use kubeloupe_formats::text::Lang;
use lexopt::{Arg, Parser, ValueExt};
use regex_lite::RegexBuilder;

/// Bounds the work for each character of the input.
const MAX_REGEX_BYTES: usize = 20_000;

/// The number after `-n` at the start of `words`, and the remaining words.
pub(super) fn count_flag(words: &[String]) -> Option<(Option<usize>, &[String])> {
    match words {
        [flag, count, rest @ ..] if flag == "-n" => Some((Some(count.parse().ok()?), rest)),
        [flag, rest @ ..] if flag.starts_with('-') => {
            Some((Some(flag.trim_start_matches(['-', 'n']).parse().ok()?), rest))
        }
        _ => Some((None, words)),
    }
}

pub(super) fn select_lines(name: &str, words: &[String], input: &str) -> Option<String> {
    let lines = Vec::from_iter(input.lines());
    if name == "wc" {
        return (words == ["-l"]).then(|| input.matches('\n').count().to_string());
    }
    let (count, _) = count_flag(words).filter(|(_, rest)| rest.is_empty())?;
    let count = count.unwrap_or(10).min(lines.len());
    match name {
        "head" => Some(lines[..count].join("\n")),
        "tail" => Some(lines[lines.len() - count..].join("\n")),
        _ => None,
    }
}

/// `None` if the arguments are not supported.
pub(super) fn grep(words: &[String], input: &str, lang: Lang) -> Option<Result<String>> {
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

/// One `s` command. `None` if the arguments are not supported, or if the text would grow too much.
pub(super) fn sed(words: &[String], input: &str) -> Option<String> {
    let (script, flags) = words.split_last()?;
    let (rest, is_extended) = (script.strip_prefix('s')?, flags.iter().any(|flag| flag == "-E"));
    let ["", pattern, text, scope @ ("" | "g")] = Vec::from_iter(rest.split(rest.chars().next()?))[..] else {
        return None;
    };
    if flags.iter().any(|flag| flag != "-E" && flag != "-e") || pattern.is_empty() || pattern.ends_with('\\')
    {
        return None;
    }
    let (mut replacement, mut characters) = (String::new(), text.chars());
    while let Some(character) = characters.next() {
        let is_escaped = character == '\\';
        match (
            is_escaped,
            if is_escaped { characters.next()? } else { character },
        ) {
            (true, 'n') => replacement.push('\n'),
            (true, group @ '1'..='9') => replacement += &format!("${{{group}}}"),
            (true, other) if other.is_alphanumeric() => return None,
            (false, '&') => replacement += "${0}",
            (_, '$') => replacement += "$$",
            (_, other) => replacement.push(other),
        }
    }
    let pattern = if is_extended {
        pattern.to_owned()
    } else {
        from_basic_syntax(pattern)
    };
    let regex = RegexBuilder::new(&pattern)
        .size_limit(MAX_REGEX_BYTES)
        .build()
        .ok()?;
    let (mut output, limit) = (String::new(), MAX_TEXT_BYTES.max(input.len() + MAX_REGEX_BYTES));
    for line in input.lines() {
        let mut end = 0;
        for groups in regex
            .captures_iter(line)
            .take(if scope == "g" { usize::MAX } else { 1 })
        {
            let found = groups
                .get(0)
                .filter(|found| output.len() + found.len() * replacement.matches('$').count() <= limit)?;
            output += &line[end..found.start()];
            groups.expand(&replacement, &mut output);
            end = found.end();
        }
        output.extend([&line[end..], "\n"]);
    }
    Some(output)
}
