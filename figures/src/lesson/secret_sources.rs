//! Redacts the places from which a figure's commands take the values of Secrets: variables, files and `sed` commands.

use super::secret_words::{REDACTED, for_each_text, regex};
use regex_lite::{Captures, Regex};
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// `redacted` is `original` without the values that stand in its Secrets. A source is found by a use that it has lost.
pub(super) fn redact_sources(original: &Value, redacted: &mut Value) {
    static VARIABLE: LazyLock<Regex> = LazyLock::new(|| regex(r"\$\{?(\w+)"));
    static FILE: LazyLock<Regex> =
        LazyLock::new(|| regex(r"\$\(\s*(?:cat|head|tail)\b[^)|]*?\s(?:\./)?([^\s)|]+)\s*[)|]"));
    static FLAG: LazyLock<Regex> =
        LazyLock::new(|| regex(r"secret\b.*--from-(?:env-)?file[= ](?:\S*=)?(?:\./)?(\S+)"));
    let before = all_text(original);
    // One source can use another.
    loop {
        let after = all_text(redacted);
        let lost = |pattern: &Regex| {
            let count = |text, name: &str| names(pattern, text).filter(|other| *other == name).count();
            BTreeSet::from_iter(
                names(pattern, &before).filter(|name| count(&before, name) > count(&after, name)),
            )
        };
        let variables = Vec::from_iter(
            lost(&VARIABLE)
                .into_iter()
                .filter(|name| !names_object(&after, name)),
        );
        let files = Vec::from_iter(lost(&FILE).into_iter().chain(names(&FLAG, &before)));
        let was_value = |text: &str| before.matches(text).count() > after.matches(text).count();
        for_each_text(redacted, &mut |text| {
            *text = redact_replacements(
                &redact_files(&redact_assignments(text, &variables), &files),
                &was_value,
            );
        });
        if all_text(redacted) == after {
            return;
        }
    }
}

fn all_text(tree: &Value) -> String {
    let mut all = String::new();
    for_each_text(&mut tree.clone(), &mut |text| all.extend([text.as_str(), "\n"]));
    all
}

fn names<'t>(pattern: &Regex, text: &'t str) -> impl Iterator<Item = &'t str> {
    let found = pattern
        .captures_iter(text)
        .filter_map(|found| Some(found.get(1)?.as_str()));
    Vec::from_iter(found).into_iter()
}

/// Whether kubectl also gets the variable as a name, which is public.
fn names_object(text: &str, variable: &str) -> bool {
    regex(&format!(
        r#"kubectl[^\n|;&]*(\s|/|--namespace=)"?\$\{{?{variable}\b"#
    ))
    .is_match(text)
}

fn redact_assignments(text: &str, variables: &[&str]) -> String {
    static ASSIGNMENT: LazyLock<Regex> = LazyLock::new(|| regex(r"(^|[\s;&])(\w+)=WORD"));
    let replaced = ASSIGNMENT.replace_all(text, |found: &Captures<'_>| {
        if variables.contains(&&found[2]) {
            format!("{}{}={REDACTED}", &found[1], &found[2])
        } else {
            found[0].to_owned()
        }
    });
    replaced.into_owned()
}

/// Redacts what `echo`, `printf` and here-documents write to these files.
fn redact_files(text: &str, files: &[&str]) -> String {
    static TARGET: LazyLock<Regex> = LazyLock::new(|| regex(r"(?:>|\btee\s)\s*(?:\./)?([^\s;&|<>]+)"));
    static ECHO: LazyLock<Regex> =
        LazyLock::new(|| regex(r"\b(?:echo|printf)(?:[ \t]+WORD)+([^\n;&>]*>+\s*(?:\./)?([^\s;&|<>]+))"));
    static MARKER: LazyLock<Regex> = LazyLock::new(|| regex(r#"<<-?\s*['"\\]?(\w+)"#));
    let text = ECHO.replace_all(text, |found: &Captures<'_>| {
        if files.contains(&&found[2]) {
            format!("echo {REDACTED}{}", &found[1])
        } else {
            found[0].to_owned()
        }
    });
    let mut marker = None;
    let lines = text.split('\n').map(|line| {
        if marker.is_some_and(|marker| line.trim() != marker) {
            return REDACTED;
        }
        let writes_file = names(&TARGET, line).any(|name| files.contains(&name));
        marker = names(&MARKER, line).next().filter(|_| writes_file);
        line
    });
    Vec::from_iter(lines).join("\n")
}

/// Redacts what `sed` puts into a Secret, or in place of a text that `was_value` of one.
fn redact_replacements(text: &str, was_value: &dyn Fn(&str) -> bool) -> String {
    static SUBSTITUTIONS: LazyLock<[Regex; 3]> = LazyLock::new(|| {
        ["/", r"\|", "#"].map(|mark| regex(&format!(r"\bs{mark}([^{mark}\n]+){mark}([^{mark}\n]*){mark}")))
    });
    let lines = text.split('\n').map(|line| {
        let Some((command, rest)) = line.split_once("sed ") else {
            return line.to_owned();
        };
        let prints_secret = command.contains("kubectl") && command.contains(" secret");
        let rest = SUBSTITUTIONS.iter().fold(rest.to_owned(), |rest, pattern| {
            let replaced = pattern.replace_all(&rest, |found: &Captures<'_>| {
                let mark = &found[0][1..2];
                if prints_secret || was_value(&found[1]) {
                    format!("s{mark}{}{mark}{REDACTED}{mark}", &found[1])
                } else {
                    found[0].to_owned()
                }
            });
            replaced.into_owned()
        });
        format!("{command}sed {rest}")
    });
    Vec::from_iter(lines).join("\n")
}
