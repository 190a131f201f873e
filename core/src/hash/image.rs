//! Parses image references to determine the default `imagePullPolicy` (DF-5).

/// Returns `Always` if the tag is `latest` or there is neither a tag nor a digest. Returns `IfNotPresent` for all other
/// references, including invalid ones.
pub fn default_pull_policy(image: &str) -> &'static str {
    match parse_tag(image) {
        Some("latest") => "Always",
        _ => "IfNotPresent",
    }
}

/// Returns the tag of a reference: `latest` if it has neither a tag nor a digest, and an empty string if it has only a
/// digest. Returns `None` if the reference is invalid.
fn parse_tag(image: &str) -> Option<&str> {
    if image.len() == 64 && image.bytes().all(is_lower_hex) {
        return None;
    }
    let (host, rest) = match image.split_once('/') {
        Some((host, rest)) if is_host(host) => (host, rest),
        _ => ("", image),
    };
    if !host.is_empty() && !is_valid_host(host) {
        return None;
    }
    let (name, digest) = match rest.split_once('@') {
        Some((name, digest)) => (name, Some(digest)),
        None => (rest, None),
    };
    let (path, tag) = match name.split_once(':') {
        Some((path, tag)) => (path, Some(tag)),
        None => (name, None),
    };
    let valid = path.split('/').all(is_path_component)
        && path.len() <= 255
        && tag.is_none_or(is_tag)
        && digest.is_none_or(is_digest);
    valid.then_some(match (tag, digest) {
        (Some(tag), _) => tag,
        (None, Some(_)) => "",
        (None, None) => "latest",
    })
}

fn is_lower_hex(byte: u8) -> bool {
    matches!(byte, b'0'..=b'9' | b'a'..=b'f')
}

/// Whether the part before the first slash is a host and not the beginning of a path.
fn is_host(part: &str) -> bool {
    part.contains(['.', ':']) || part == "localhost" || part.bytes().any(|byte| byte.is_ascii_uppercase())
}

fn is_valid_host(host: &str) -> bool {
    let (name, port) = match host.rsplit_once(':') {
        Some((name, port)) if !host.ends_with(']') => (name, Some(port)),
        _ => (host, None),
    };
    let is_numeric = |port: &str| !port.is_empty() && port.bytes().all(|byte| byte.is_ascii_digit());
    let is_domain_name = |name: &str| {
        name.split('.').all(|label| {
            !label.is_empty()
                && !label.starts_with('-')
                && !label.ends_with('-')
                && label
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        })
    };
    let is_ipv6_address = name
        .strip_prefix('[')
        .and_then(|rest| rest.strip_suffix(']'))
        .is_some_and(|ipv6| {
            !ipv6.is_empty() && ipv6.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b':')
        });
    port.is_none_or(is_numeric) && (is_domain_name(name) || is_ipv6_address)
}

/// Whether `component` consists of runs of lower-case letters and digits, joined by a dot, one or two underscores, or
/// dashes.
fn is_path_component(component: &str) -> bool {
    let is_alphanumeric = |byte: &u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9');
    let bytes = component.as_bytes();
    let mut position = 0;
    loop {
        let run_len = bytes[position..]
            .iter()
            .take_while(|byte| is_alphanumeric(byte))
            .count();
        if run_len == 0 {
            return false;
        }
        position += run_len;
        if position == bytes.len() {
            return true;
        }
        let separator_len = bytes[position..]
            .iter()
            .take_while(|byte| !is_alphanumeric(byte))
            .count();
        let allowed = match &bytes[position..position + separator_len] {
            b"." | b"_" | b"__" => true,
            dashes => dashes.iter().all(|byte| *byte == b'-'),
        };
        if !allowed {
            return false;
        }
        position += separator_len;
    }
}

fn is_tag(tag: &str) -> bool {
    let is_word_byte = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    let mut bytes = tag.bytes();
    tag.len() <= 128
        && bytes.next().is_some_and(is_word_byte)
        && bytes.all(|byte| is_word_byte(byte) || matches!(byte, b'.' | b'-'))
}

fn is_digest(digest: &str) -> bool {
    let hex_len = |algorithm| match algorithm {
        "sha256" => Some(64),
        "sha384" => Some(96),
        "sha512" => Some(128),
        _ => None,
    };
    digest.split_once(':').is_some_and(|(algorithm, hex)| {
        hex_len(algorithm) == Some(hex.len()) && hex.bytes().all(is_lower_hex)
    })
}
