//! Recognizes the text that surrounds objects in a terminal, a chat message or Helm's output.

use super::lines::starts_with_marker;
use crate::error::Problem;

/// A block of lines that is not YAML, although it may look like it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum NonYamlBlock {
    /// The text after a Markdown code block.
    Prose,
    /// The release information before Helm's manifests.
    HelmHeader,
    /// The chart's notes after Helm's manifests.
    HelmNotes,
    /// The output of `kubectl describe`.
    DescribeOutput,
    /// The output of `kubectl get` without `-o`, or with `-o name`.
    Table,
}

impl NonYamlBlock {
    /// The block whose first line is `line`, if there is one. Call this only between documents.
    pub(super) fn starting_at(line: &[u8]) -> Option<Self> {
        let line = line.trim_ascii_end();
        if line.starts_with(b"NAME: ") {
            Some(NonYamlBlock::HelmHeader)
        } else if line == b"NOTES:" {
            Some(NonYamlBlock::HelmNotes)
        } else if line.starts_with(b"Name:  ") || line.starts_with(b"Name:\t") {
            Some(NonYamlBlock::DescribeOutput)
        } else {
            (is_table_header(line) || is_resource_name(line)).then_some(NonYamlBlock::Table)
        }
    }

    /// Whether `line` is the first line after the block. A code fence ends every block.
    pub(super) fn ends_before(self, line: &[u8]) -> bool {
        match self {
            NonYamlBlock::Prose => line.starts_with(b"apiVersion: ") || line.starts_with(b"{"),
            NonYamlBlock::HelmHeader => starts_with_marker(line, b"---"),
            NonYamlBlock::HelmNotes => {
                line.starts_with(b"NAME: ") || line.starts_with(b"# Source: ") || starts_with_prompt(line)
            }
            NonYamlBlock::DescribeOutput => starts_with_prompt(line),
            NonYamlBlock::Table => {
                line.trim_ascii().is_empty()
                    || is_command_line(line)
                    || may_be_yaml(line)
                    || line.starts_with(b"{")
            }
        }
    }

    /// Why a file with only this block cannot be used.
    pub(super) fn problem(self) -> Option<Problem> {
        match self {
            NonYamlBlock::DescribeOutput => Some(Problem::DescribeOutput),
            NonYamlBlock::Table => Some(Problem::Table),
            NonYamlBlock::Prose | NonYamlBlock::HelmHeader | NonYamlBlock::HelmNotes => None,
        }
    }
}

/// Whether `line` opens or closes a Markdown code block.
pub(super) fn is_fence(line: &[u8]) -> bool {
    line.starts_with(b"```") || line.starts_with(b"~~~")
}

/// The length of the code fence that `line` starts with. This is the whole line, unless content follows the backticks
/// or tildes on the same line, as it can in a chat message.
pub(super) fn fence_length(line: &[u8]) -> usize {
    let marker_count = line.iter().take_while(|byte| **byte == line[0]).count();
    let is_language_tag = line[marker_count..]
        .iter()
        .all(|byte| byte.is_ascii_alphanumeric() || byte.is_ascii_whitespace());
    let has_content = may_be_yaml(&line[marker_count..])
        || super::json::starts_document(&line[marker_count..])
        || line[marker_count..].starts_with(b"$");
    if has_content && !is_language_tag {
        marker_count
    } else {
        line.len()
    }
}

/// Whether `line` cannot start or continue the top level of a YAML object. Examples are a greeting in a chat message,
/// and a line that a script prints.
pub(super) fn is_plain_text(line: &[u8]) -> bool {
    let line = line.trim_ascii_end();
    let is_yaml = line
        .first()
        .is_none_or(|first| b"-\"'?:&*!{[|>]},%#<.".contains(first))
        || line.ends_with(b":")
        || line.ends_with(b",")
        || line.windows(2).any(|pair| matches!(pair, [b':', b' ' | b'\t']));
    // A single lowercase word is not plain text, because it may be a key that was cut off.
    let is_word =
        line.first().is_some_and(u8::is_ascii_lowercase) && line.iter().all(u8::is_ascii_alphanumeric);
    // Shells start the commands that they trace with a plus sign.
    line.starts_with(b"+ ")
        || !is_yaml && !is_word && !line.starts_with("\u{a0}".as_bytes()) && str::from_utf8(line).is_ok()
}

/// `line` without terminal escape sequences, or `None` if it has none.
pub(super) fn without_colours(line: &[u8]) -> Option<Vec<u8>> {
    memchr::memchr(0x1b, line)?;
    let mut parts = line.split(|byte| *byte == 0x1b);
    let mut uncoloured = parts.next()?.to_vec();
    for part in parts {
        let escape_end = part.iter().position(u8::is_ascii_alphabetic);
        uncoloured.extend_from_slice(&part[escape_end.map_or(0, |end| end + 1)..]);
    }
    Some(uncoloured)
}

/// Whether `line` starts with a shell prompt, or is a `kubectl`, `oc`, `helm` or `kustomize` command without a prompt.
pub(super) fn is_command_line(line: &[u8]) -> bool {
    let is_command = |word: &str| matches!(word, "kubectl" | "oc" | "helm" | "kustomize");
    starts_with_prompt(line) || first_words(line).any(is_command)
}

/// Whether `line` starts with a shell prompt, as in `$ …`, `user@host:~$ …`, `[root@host ~]# …` or `PS C:\> …`.
fn starts_with_prompt(line: &[u8]) -> bool {
    let mut has_host = line.starts_with(b"PS ");
    first_words(line).enumerate().any(|(index, word)| {
        has_host |= word.contains('@');
        word.ends_with(['$', '❯', '➜']) || word.ends_with(['#', '%', '>']) && (has_host || index == 0)
    })
}

/// The first six words of a line. Yields nothing if the line starts like YAML, is indented, or has a key among them.
fn first_words(line: &[u8]) -> impl Iterator<Item = &str> {
    let is_yaml = line.first().is_none_or(|first| b"#-{\"'|?&*! \t".contains(first));
    let text = line.utf8_chunks().next().filter(|_| !is_yaml);
    let words = text.map_or("", |chunk| chunk.valid()).split_whitespace().take(6);
    let has_key = words.clone().any(|word| word.ends_with(':'));
    words.filter(move |_| !has_key)
}

/// Whether `line` is the header of a kubectl table, such as `NAME   READY   STATUS`.
fn is_table_header(line: &[u8]) -> bool {
    let prefixes = [&b"NAME  "[..], b"NAMESPACE  ", b"LAST SEEN  "];
    prefixes.iter().any(|prefix| line.starts_with(prefix)) && !line.iter().any(u8::is_ascii_lowercase)
}

/// Whether `line` looks like the output of `kubectl get -o name`, such as `deployment.apps/web`.
fn is_resource_name(line: &[u8]) -> bool {
    let is_name_byte =
        |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"./-".contains(byte);
    line.first().is_some_and(u8::is_ascii_lowercase) && line.iter().all(is_name_byte) && line.contains(&b'/')
}

/// Whether a line may begin a YAML document. Any other text would be a valid YAML scalar, but not a useful one.
pub(super) fn may_be_yaml(line: &[u8]) -> bool {
    let key_len = line
        .iter()
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"_-./".contains(byte))
        .count();
    let is_space_or_end = |offset: usize| line.get(offset).is_none_or(|byte| byte.is_ascii_whitespace());
    match line {
        [b':', ..] => false,
        [b'-', ..] if is_space_or_end(1) => true,
        [b'-', b'-', b'-', ..] if is_space_or_end(3) => true,
        _ => key_len > 0 && line.get(key_len) == Some(&b':') && is_space_or_end(key_len + 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prompts_of_common_shells_are_recognized() {
        for line in [
            "$ kubectl get all -o yaml",
            "$",
            "% k get po -o yaml",
            "> k get po",
            "me@host:~/work$ k get po",
            "[root@m1 ~]# cat dump.yaml",
            "bash-5.1# cat dump.yaml",
            "me@laptop work % k get po",
            "PS C:\\Users\\me> k get po",
            "➜  work git:(main) k get po",
            "~/work ❯ k get po",
            "kubectl get po -o yaml",
            "sudo k3s kubectl get po -o yaml",
        ] {
            assert!(is_command_line(line.as_bytes()), "{line}");
        }
        for line in [
            "apiVersion: v1",
            "title: what kubectl does",
            "my title: costs 5$",
            "# kubectl get po",
            "- kubectl get po",
            "%YAML 1.1",
            "just a text",
        ] {
            assert!(!is_command_line(line.as_bytes()), "{line}");
        }
    }
}
