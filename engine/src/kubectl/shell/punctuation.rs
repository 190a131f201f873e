//! Restores the quotes, dashes and spaces that phone keyboards and blogs replace with typographic ones.

/// What encloses a character.
#[derive(Clone, Copy, PartialEq)]
enum Scope {
    Command,
    /// The plain quote that ends the text, and whether it was opened by a typographic one.
    Quoted(char, bool),
}

/// Quoted text stays as it is. The exception is a typographic quote inside another, as in the JSON of a patch, where all
/// quotes were replaced.
pub(super) fn with_plain_punctuation(source: &str) -> String {
    let (mut text, mut scopes, mut is_escaped) = (String::new(), Vec::new(), false);
    for (index, typed) in source.char_indices() {
        let scope = scopes.last().copied().unwrap_or(Scope::Command);
        let plain = match (typed, scope) {
            (_, Scope::Quoted(_, false)) => typed,
            ('‘' | '’', Scope::Command | Scope::Quoted('\'', _)) => '\'',
            ('“' | '”', _) => '"',
            ('\u{a0}', Scope::Command) => ' ',
            ('—', Scope::Command) => {
                text.push('-');
                '-'
            }
            // An en dash replaces both `--flag` and `-f` or `-it`.
            ('–', Scope::Command) if text.ends_with(' ') => {
                let name = source[index..]
                    .chars()
                    .skip(1)
                    .take_while(char::is_ascii_alphabetic);
                text.extend((name.count() > 2).then_some('-'));
                '-'
            }
            _ => typed,
        };
        let is_literal = matches!(scope, Scope::Quoted('\'', _));
        match (plain, scope) {
            _ if is_escaped => {}
            ('\'' | '"', Scope::Command) => scopes.push(Scope::Quoted(plain, plain != typed)),
            (_, Scope::Quoted(end, _)) if plain == end => drop(scopes.pop()),
            ('(', _) if !is_literal && text.ends_with('$') => scopes.push(Scope::Command),
            (')', Scope::Command) => drop(scopes.pop()),
            _ => {}
        }
        is_escaped = plain == '\\' && !is_escaped && !is_literal;
        text.push(plain);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_syntax_is_rewritten() {
        for (typed, expected) in [
            ("get\u{a0}pods —all", "get pods --all"),
            ("-p ‘{“a”:“b — c”}’ —x", r#"-p '{"a":"b — c"}' --x"#),
            ("run –it –n a –image=b –f –", "run -it -n a --image=b -f -"),
            ("echo “it’s”", r#"echo "it’s""#),
            (r#"echo "$(get —x ‘a’)""#, r#"echo "$(get --x 'a')""#),
        ] {
            assert_eq!(with_plain_punctuation(typed), expected);
        }
        for kept in [
            r#"echo "a — ‘b’ \" “c”""#,
            "echo 1–2 'a –b'",
            "echo '\\' 'a — “b”'",
            r#"echo "$(echo "a — b") —""#,
        ] {
            assert_eq!(with_plain_punctuation(kept), kept);
        }
    }
}
