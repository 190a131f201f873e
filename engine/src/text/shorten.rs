/// Shortens a name to `max_chars` characters by replacing its middle with an ellipsis.
///
/// More of the end is kept, because the suffix distinguishes Pods. A limit below 4 leaves the name unchanged.
pub fn shorten(name: &str, max_chars: usize) -> String {
    let count = name.chars().count();
    if count <= max_chars || max_chars < 4 {
        return name.to_owned();
    }
    let tail_length = (max_chars - 1) * 3 / 5;
    let head_length = max_chars - 1 - tail_length;
    let start: String = name.chars().take(head_length).collect();
    let end: String = name.chars().skip(count - tail_length).collect();
    format!("{start}…{end}")
}

/// Shortens a UID of more than 12 characters to its first and last four.
pub fn short_uid(uid: &str) -> String {
    let (Some(head), Some(tail)) = (uid.get(..4), uid.get(uid.len().saturating_sub(4)..)) else {
        return uid.to_owned();
    };
    if uid.len() <= 12 {
        uid.to_owned()
    } else {
        format!("{head}…{tail}")
    }
}

#[cfg(test)]
mod tests {
    use super::{short_uid, shorten};

    #[test]
    fn shortening_keeps_the_suffix() {
        assert_eq!(shorten("web-58c44d967-mrlgp", 14), "web-58…7-mrlgp");
        assert_eq!(shorten("web", 14), "web");
    }

    #[test]
    fn a_uid_shows_both_ends() {
        assert_eq!(short_uid("172a8399-ca11-4dcc-ba56-99b7f23f348a"), "172a…348a");
        assert_eq!(short_uid("u1"), "u1");
    }
}
