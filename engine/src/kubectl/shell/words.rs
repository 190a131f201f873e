//! Divides a shell word into its text, variables and command substitutions.

use super::syntax::{self, Mode, Refusal, Statement};
use brush_parser::ParserOptions;
use brush_parser::word::{self, Parameter, ParameterExpr, SpecialParameter, WordPiece, WordPieceWithSource};
use regex_lite::Regex;
use std::sync::LazyLock;

/// The most opening parentheses from a word's first `$(` on. The parser's time is exponential in their number.
pub(super) const MAX_PARENTHESES: usize = 6;

const NAME: &str = "[A-Za-z_][A-Za-z0-9_]*";

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the pattern is valid")
}

#[derive(Clone, Debug, Default)]
pub(super) struct Word(pub(super) Vec<Part>);

#[derive(Clone, Debug)]
pub(super) struct Part {
    pub(super) content: Content,
    pub(super) is_quoted: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Content {
    Text(String),
    Variable(String),
    /// `$?`
    Status,
    Substitution(Vec<Statement>),
}

impl Word {
    pub(super) fn quoted(text: &str) -> Self {
        Word(vec![Part {
            content: Content::Text(text.to_owned()),
            is_quoted: true,
        }])
    }

    /// Reads a word of a command.
    pub(super) fn parse(source: &str, mode: Mode) -> Result<Self, Refusal> {
        static BEFORE_EXPANSION: LazyLock<Regex> =
            LazyLock::new(|| regex(r#"(?s)^(?:[^'"\\$`]|\\.|'[^']*'|"(?:[^"\\$`]|\\.)*")*"#));
        // Other patterns, such as `*=nginx` and `{.items[*]}`, match no file, so a shell leaves them as they are.
        static TILDE_BRACES_OR_GLOB: LazyLock<Regex> = LazyLock::new(|| {
            regex(r"^(\w+=)?~|\{[^{}]*,.*\}|\},.*\}\}|\{-?\w+\.\.-?\w[\w.]*\}|^([^=]*/)?\*[^=]*$|<")
        });
        let unsupported = || Refusal::Syntax(source.to_owned());
        let rest = if source.contains('$') {
            BEFORE_EXPANSION.replace(source, "")
        } else {
            "".into()
        };
        if mode == Mode::Literal {
            let words = shlex::split(source).filter(|_| !rest.contains("$("));
            return words
                .map(|words| Word::quoted(&words.concat()))
                .ok_or_else(unsupported);
        }
        check_expansions(&rest)?;
        let mut word = Word::default();
        word.add(
            source,
            word::parse(source, &options()).map_err(|_| unsupported())?,
            false,
        )?;
        let unquoted = String::from_iter(word.0.iter().map(|part| match &part.content {
            Content::Text(text) if !part.is_quoted => text,
            _ => "'",
        }));
        // bash does not always split the values in a word that also has a lone `$`.
        let is_split = |part: &Part| !part.is_quoted && !matches!(part.content, Content::Text(_));
        match unquoted.contains('$') && word.0.iter().any(is_split)
            || unquoted.contains(['~', '{', '*', '<']) && TILDE_BRACES_OR_GLOB.is_match(&unquoted)
        {
            true => Err(unsupported()),
            false => Ok(word),
        }
    }

    /// Adds a line of a here-document whose marker is not quoted.
    pub(super) fn add_document_line(&mut self, line: &str) -> Result<(), Refusal> {
        check_expansions(line)?;
        let pieces = word::parse_heredoc(line, &options());
        self.add(
            line,
            pieces.map_err(|_| Refusal::Syntax(line.trim().to_owned()))?,
            true,
        )
    }

    fn add(
        &mut self,
        source: &str,
        pieces: Vec<WordPieceWithSource>,
        in_quotes: bool,
    ) -> Result<(), Refusal> {
        for WordPieceWithSource {
            piece,
            start_index,
            end_index,
        } in pieces
        {
            let (content, is_quoted) = match piece {
                WordPiece::Text(text) if text == "$" && source[end_index..].starts_with(['(', '{']) => {
                    return Err(Refusal::Unclosed);
                }
                WordPiece::Text(text) => (Content::Text(text), in_quotes),
                WordPiece::SingleQuotedText(text) => (Content::Text(text), true),
                WordPiece::EscapeSequence(text) => (Content::Text(text[1..].to_owned()), true),
                WordPiece::DoubleQuotedSequence(inner) => {
                    self.add(source, inner, true)?;
                    // Even empty quotes make a word.
                    (Content::Text(String::new()), true)
                }
                WordPiece::ParameterExpansion(ParameterExpr::Parameter {
                    parameter: Parameter::Named(name),
                    indirect: false,
                }) => (Content::Variable(name), in_quotes),
                WordPiece::ParameterExpansion(ParameterExpr::Parameter {
                    parameter: Parameter::Special(SpecialParameter::LastExitStatus),
                    ..
                }) => (Content::Status, in_quotes),
                // A comment hides the closing parenthesis.
                WordPiece::CommandSubstitution(command)
                    if command.contains('#')
                        && syntax::parse(&format!("{command})"), Mode::Substitution).is_ok() =>
                {
                    return Err(Refusal::Unclosed);
                }
                WordPiece::CommandSubstitution(command) => {
                    let block = syntax::parse(&command, Mode::Substitution).map_err(|error| error.refusal)?;
                    (Content::Substitution(block.statements), in_quotes)
                }
                _ => return Err(Refusal::Syntax(source[start_index..end_index].to_owned())),
            };
            self.0.push(Part { content, is_quoted });
        }
        Ok(())
    }

    /// Its text, unless that depends on a variable or a command.
    pub(super) fn literal(&self) -> Option<String> {
        let texts = self.0.iter().map(|part| match &part.content {
            Content::Text(text) => Some(text.as_str()),
            _ => None,
        });
        texts.collect()
    }

    /// The name in `NAME=VALUE`.
    pub(super) fn assigned_name(&self) -> Option<&str> {
        static ASSIGNMENT: LazyLock<Regex> = LazyLock::new(|| regex(&format!("^({NAME})=")));
        match self.0.first()? {
            Part {
                content: Content::Text(text),
                is_quoted: false,
            } => Some(ASSIGNMENT.captures(text)?.get(1)?.as_str()),
            _ => None,
        }
    }
}

pub(super) fn options() -> ParserOptions {
    ParserOptions {
        enable_extended_globbing: false,
        tilde_expansion_at_word_start: false,
        ..ParserOptions::default()
    }
}

/// Refuses the expansions on which the parser can backtrack without a bound, before it sees them.
fn check_expansions(text: &str) -> Result<(), Refusal> {
    static OPENING: LazyLock<Regex> =
        LazyLock::new(|| regex(&format!(r"(?s)\\.|\$\{{{NAME}\}}|(\$(?:\{{|\[|\(\()\S*)")));
    if !text.contains('$') {
        return Ok(());
    } else if let Some(found) = OPENING.captures_iter(text).find_map(|found| found.get(1)) {
        return Err(Refusal::Syntax(found.as_str().trim_end_matches('"').to_owned()));
    }
    match text.find("$(").map(|start| &text[start..]) {
        Some(rest) if rest.matches('(').count() > MAX_PARENTHESES => {
            Err(Refusal::Parentheses(MAX_PARENTHESES))
        }
        _ => Ok(()),
    }
}
