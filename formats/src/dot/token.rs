use crate::error::{LoadError, Place, Problem};
use crate::limits::{Limit, Limits};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Token {
    /// An identifier or a quoted string.
    Text(String),
    /// `->`
    Arrow,
    /// One of `{}[]=;,`
    Punctuation(char),
}

/// A tokenizer for DOT.
pub(super) struct Tokens<'t> {
    /// The name of the source, for errors.
    source: &'t str,
    text: &'t str,
    offset: usize,
    max_length: u64,
}

impl<'t> Tokens<'t> {
    pub(super) fn new(source: &'t str, text: &'t str, limits: &Limits) -> Self {
        Tokens {
            source,
            text,
            offset: 0,
            max_length: limits.get(Limit::MessageBytes),
        }
    }

    /// The next token and its byte offset, or `None` at the end.
    pub(super) fn next(&mut self) -> Result<Option<(usize, Token)>, LoadError> {
        self.skip_whitespace_and_comments();
        let start = self.offset;
        let rest = &self.text[start..];
        let Some(first) = rest.chars().next() else {
            return Ok(None);
        };
        let token = match first {
            '{' | '}' | '[' | ']' | '=' | ';' | ',' => {
                self.offset += 1;
                Token::Punctuation(first)
            }
            '"' => Token::Text(self.read_quoted()?),
            '-' if rest.starts_with("->") => {
                self.offset += 2;
                Token::Arrow
            }
            _ if is_identifier_char(first) => {
                let length = rest
                    .find(|character| !is_identifier_char(character))
                    .unwrap_or(rest.len());
                // An identifier may contain dashes, but ends before an arrow.
                let length = rest[..length].find("->").unwrap_or(length);
                self.offset += length;
                self.check_length(start, length)?;
                Token::Text(rest[..length].to_owned())
            }
            other => return Err(self.syntax_error(start, format!("unexpected character {other:?}"))),
        };
        Ok(Some((start, token)))
    }

    fn skip_whitespace_and_comments(&mut self) {
        loop {
            let rest = self.text[self.offset..].trim_start();
            self.offset = self.text.len() - rest.len();
            let end = if rest.starts_with("//") || rest.starts_with('#') {
                rest.find('\n').unwrap_or(rest.len())
            } else if rest.starts_with("/*") {
                rest.find("*/").map_or(rest.len(), |end| end + 2)
            } else {
                return;
            };
            self.offset += end;
        }
    }

    /// Reads a quoted string with Go's escapes. An unknown escape keeps its backslash, as in DOT.
    fn read_quoted(&mut self) -> Result<String, LoadError> {
        let start = self.offset;
        let mut text = String::new();
        let mut characters = self.text[start + 1..].char_indices();
        while let Some((offset, character)) = characters.next() {
            if text.len() as u64 > self.max_length {
                break;
            }
            let escaped = match character {
                '"' => {
                    self.offset = start + 1 + offset + 1;
                    self.check_length(start, text.len())?;
                    return Ok(text);
                }
                '\\' => characters.next().map(|(_, escaped)| escaped),
                other => {
                    text.push(other);
                    continue;
                }
            };
            let Some(escaped) = escaped else { break };
            let unescaped = match escaped {
                'n' => Some('\n'),
                't' => Some('\t'),
                'r' => Some('\r'),
                'a' => Some('\u{7}'),
                'b' => Some('\u{8}'),
                'f' => Some('\u{c}'),
                'v' => Some('\u{b}'),
                '"' | '\\' => Some(escaped),
                _ => None,
            };
            let digit_count = match escaped {
                'x' => 2,
                'u' => 4,
                'U' => 8,
                _ => 0,
            };
            if let Some(unescaped) = unescaped {
                text.push(unescaped);
            } else if digit_count > 0 {
                let hex_digits: String = characters
                    .by_ref()
                    .take(digit_count)
                    .map(|(_, digit)| digit)
                    .collect();
                let Ok(code_point) = u32::from_str_radix(&hex_digits, 16) else {
                    let offset = start + 1 + offset;
                    return Err(self.syntax_error(
                        offset,
                        format!("\\{escaped} must be followed by {digit_count} hexadecimal digits"),
                    ));
                };
                // A single byte above 127 is not valid UTF-8.
                let is_non_ascii_byte = escaped == 'x' && code_point > 0x7f;
                let character = char::from_u32(code_point).filter(|_| !is_non_ascii_byte);
                text.push(character.unwrap_or(char::REPLACEMENT_CHARACTER));
            } else {
                text.push('\\');
                text.push(escaped);
            }
        }
        self.check_length(start, text.len())?;
        Err(LoadError::for_document(self.place_at(start), Problem::Truncated))
    }

    fn check_length(&self, start: usize, length: usize) -> Result<(), LoadError> {
        if length as u64 <= self.max_length {
            return Ok(());
        }
        let problem = Problem::Limit {
            limit: Limit::MessageBytes,
            value: self.max_length,
        };
        Err(LoadError::for_document(self.place_at(start), problem))
    }

    pub(super) fn truncated_error(&self) -> LoadError {
        LoadError::for_document(self.place_at(self.text.len()), Problem::Truncated)
    }

    pub(super) fn syntax_error(&self, offset: usize, message: String) -> LoadError {
        LoadError::for_document(self.place_at(offset), Problem::Syntax(message))
    }

    pub(super) fn limit_error(&self, offset: usize, limit: Limit, value: u64) -> LoadError {
        LoadError::for_document(self.place_at(offset), Problem::Limit { limit, value })
    }

    fn place_at(&self, offset: usize) -> Place {
        let before = &self.text.as_bytes()[..offset];
        let line_start = before
            .iter()
            .rposition(|&byte| byte == b'\n')
            .map_or(0, |offset| offset + 1);
        Place {
            source: self.source.to_owned(),
            document: 1,
            line: 1 + before.iter().filter(|&&byte| byte == b'\n').count() as u64,
            column: 1 + (offset - line_start) as u64,
        }
    }
}

fn is_identifier_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '_' | '.' | '-') || !character.is_ascii()
}
