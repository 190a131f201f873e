//! Splits the prompt's input into a pipeline of commands and the text that it reads.

use super::{Error, Result};
use kubeloupe_formats::text::Lang;

pub(super) const MAX_LINE_BYTES: usize = 10_000;
/// The text becomes scenario actions, which must fit in a link.
const MAX_TEXT_BYTES: usize = 65_536;
const MAX_STAGES: usize = 8;

pub(super) struct Input {
    /// The words of each command.
    pub(super) stages: Vec<Vec<String>>,
    /// What follows the first line: a here-document without its end marker, or the content of the editor.
    pub(super) text: Option<String>,
}

/// The first line of an input, with the lines that a backslash joins to it, and the rest.
pub(crate) fn split_command(input: &str) -> (&str, Option<&str>) {
    let mut ends = input.match_indices('\n').map(|(index, _)| index);
    let end = ends.find(|&index| !input[..index].ends_with('\\'));
    end.map_or((input, None), |end| (&input[..end], Some(&input[end + 1..])))
}

pub(super) fn parse(input: &str, lang: Lang) -> Result<Input> {
    let (line, mut text) = split_command(input);
    if line.len() > MAX_LINE_BYTES {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_command_too_long,
            limit = MAX_LINE_BYTES
        )));
    } else if text.is_some_and(|text| text.len() > MAX_TEXT_BYTES) {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_text_too_long,
            limit = MAX_TEXT_BYTES
        )));
    }
    // Phone keyboards insert typographic quotes and dashes.
    let line = line
        .replace(['‘', '’'], "'")
        .replace(['“', '”'], "\"")
        .replace('—', "--");
    let unsupported = || Error::Simulator(tr!(lang, kubectl_unsupported_shell_syntax).into());
    let (mut stages, mut stage, mut quote, mut rest) = (Vec::new(), String::new(), None, line.as_str());
    while let Some(character) = rest.chars().next() {
        let is_escape = character == '\\' && quote != Some('\'');
        let length = rest
            .chars()
            .take(1 + usize::from(is_escape))
            .map(char::len_utf8)
            .sum();
        let (taken, after) = rest.split_at(length);
        rest = after;
        match (character, quote) {
            ('\'' | '"', None) => quote = Some(character),
            _ if Some(character) == quote => quote = None,
            ('|', None) => {
                stages.push(std::mem::take(&mut stage));
                continue;
            }
            ('<', None) if rest.starts_with('<') => {
                let word = rest.trim_start_matches(['<', '-', ' ']);
                let marker;
                (marker, rest) = word.split_at(word.find([' ', '|']).unwrap_or(word.len()));
                let without_marker =
                    text.and_then(|text| text.trim_end().strip_suffix(marker.trim_matches(['\'', '"'])));
                text = without_marker.or(text);
                continue;
            }
            ('&' | ';' | '<' | '>' | '`', None) => return Err(unsupported()),
            ('$', None | Some('"')) if rest.starts_with('(') => return Err(unsupported()),
            _ => {}
        }
        stage += taken;
    }
    stages.push(stage);
    let stages: Option<Vec<_>> = stages.iter().map(|stage| shlex::split(stage)).collect();
    let stages = stages.ok_or_else(|| Error::Simulator(tr!(lang, kubectl_unclosed_quote).into()))?;
    if stages.len() > MAX_STAGES || stages.len() > 1 && stages.iter().any(Vec::is_empty) {
        return Err(unsupported());
    }
    Ok(Input {
        stages,
        text: text.map(str::to_owned),
    })
}
