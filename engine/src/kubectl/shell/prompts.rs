//! Recognises what a reader copies along with commands: a terminal's prompts, and Markdown's code fences.

/// The prompts that mark the commands of a block. Its other lines are then sample output.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Prompts {
    None,
    /// Only `$`. Another prompt belongs to a container, as after `kubectl exec`.
    Dollar,
    /// Also `%`, and prompts that name a user and a host.
    Any,
}

impl Prompts {
    pub(super) fn of(lines: &[&str]) -> Self {
        let has_dollar = |line: &&str| Prompts::Dollar.command(line).is_some();
        let is_text =
            |line: &&&str| !matches!(line.trim_start().chars().next(), None | Some('#')) && !is_fence(line);
        // A here-document can have lines that look like prompts.
        let first_marked = lines.iter().find(|line| has_dollar(line) || line.contains("<<"));
        match lines.iter().find(is_text) {
            Some(line) if !has_dollar(line) && Prompts::Any.command(line).is_some() => Prompts::Any,
            _ if first_marked.is_some_and(has_dollar) => Prompts::Dollar,
            _ => Prompts::None,
        }
    }

    /// The text after the prompt of a line, if it has one.
    pub(super) fn command(self, line: &str) -> Option<&str> {
        let line = line.trim_start();
        let (before, command) = line.split_once(['$', '%', '#'])?;
        let is_prompt = match self {
            Prompts::None => false,
            Prompts::Dollar => line.starts_with('$'),
            Prompts::Any => line.starts_with(['$', '%']) || names_user_and_host(before),
        };
        command.strip_prefix([' ', '\t', '\u{a0}']).filter(|_| is_prompt)
    }
}

/// Whether a text is like `me@box:~/app`, `[me@box app]` or `me@box app `.
fn names_user_and_host(text: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty()
            && name
                .chars()
                .all(|character| character.is_alphanumeric() || "._-".contains(character))
    };
    let user = text.trim_start_matches('[').split_once('@');
    user.is_some_and(|(user, _)| is_name(user)) && text.split_whitespace().count() <= 2
}

pub(super) fn is_fence(line: &str) -> bool {
    let language = line
        .trim()
        .strip_prefix("```")
        .or(line.trim().strip_prefix("~~~"));
    language.is_some_and(|text| !text.trim_start_matches('`').contains('`'))
}

/// Removes the fence that ends a fenced block, so that it does not become part of a manifest.
pub(super) fn remove_closing_fence(lines: &mut Vec<&str>) {
    let mut texts = (0..lines.len()).filter(|&index| !lines[index].trim().is_empty());
    if let (Some(first), Some(last)) = (texts.next(), texts.next_back())
        && is_fence(lines[first])
        && is_fence(lines[last])
    {
        lines.truncate(last);
    }
}
