//! Makes text from the input safe for terminals, shells and Markdown.

/// Sanitizes `text` and escapes its Markdown syntax.
pub fn escape_markdown(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in sanitize(text).chars() {
        if matches!(
            c,
            '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '|' | '#' | '~' | '&' | '@' | '$'
        ) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

/// Makes untrusted text safe to print: replaces control, zero-width and bidirectional characters with U+FFFD.
pub fn sanitize(text: &str) -> String {
    let is_unsafe = |c: char| {
        c.is_control()
            || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
    };
    text.chars()
        .map(|c| if is_unsafe(c) { '\u{fffd}' } else { c })
        .collect()
}

/// Quotes untrusted text as one shell argument. A leading hyphen is replaced, because kubectl would read it as a flag
/// and no valid name has one.
pub fn shell_word(text: &str) -> String {
    shell_quote(&sanitize(
        &text
            .strip_prefix('-')
            .map_or_else(|| text.to_owned(), |rest| format!("\u{fffd}{rest}")),
    ))
}

/// Quotes `text` for a POSIX shell unless it has only safe characters.
pub fn shell_quote(text: &str) -> String {
    // shlex would also quote the `=`, `,` and `%` of ordinary kubectl arguments.
    if !text.is_empty()
        && text
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "-_./:@%+=,".contains(c))
    {
        return text.to_owned();
    }
    let quoted = shlex::Quoter::new().allow_nul(true).quote(text);
    quoted.expect("only a zero byte can be refused").into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_replaced() {
        assert_eq!(
            sanitize("a\u{1b}[2Jb\u{202e}c\n"),
            "a\u{fffd}[2Jb\u{fffd}c\u{fffd}"
        );
        assert_eq!(sanitize("shop/web-é"), "shop/web-é");
    }
}
