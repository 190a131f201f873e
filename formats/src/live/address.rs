//! Builds the paths of API requests.

use crate::catalogue::Lang;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::fmt;

/// The path prefix of the API. A browser resolves it against the origin of the web page. It has no trailing slash, and
/// is empty for the root.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Base(String);

/// The error returned when a string is not a valid [`Base`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvalidBase;

/// The name of a namespace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Namespace(String);

/// The error returned when a string is not a valid namespace name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvalidNamespace;

impl InvalidNamespace {
    /// The message for the user who typed `text`.
    pub fn describe(self, text: &str, lang: Lang) -> String {
        tr!(lang, live_namespace_invalid, name = text)
    }
}

impl Namespace {
    /// Parses a name that the user typed. An empty string gives `None`, which means all namespaces.
    pub fn parse(text: &str) -> Result<Option<Namespace>, InvalidNamespace> {
        let text = text.trim();
        let is_label_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        let is_dns_label = text.len() <= 63
            && text.chars().all(is_label_char)
            && !text.starts_with('-')
            && !text.ends_with('-');
        match (text, is_dns_label) {
            ("", _) => Ok(None),
            (_, true) => Ok(Some(Namespace(text.to_owned()))),
            (_, false) => Err(InvalidNamespace),
        }
    }
}

impl fmt::Display for Namespace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Base {
    /// Parses a path that the user typed, such as `/` or `k8s/clusters/c-1/`. Rejects anything that could lead to
    /// another origin or escape the path.
    pub fn parse(text: &str) -> Result<Base, InvalidBase> {
        let path = text.trim().trim_end_matches('/');
        let path = path.strip_prefix('/').unwrap_or(path);
        let is_allowed_char = |c: char| c.is_ascii_alphanumeric() || "-._~%@+,=:".contains(c);
        let is_segment = |segment: &str| {
            !segment.is_empty()
                && !segment.trim_matches('.').is_empty()
                && segment.chars().all(is_allowed_char)
        };
        if path.is_empty() {
            return Ok(Base::default());
        }
        // A colon in the first segment would be read as a URL scheme.
        if !path.split('/').all(is_segment) || path.split('/').next().is_some_and(|first| first.contains(':'))
        {
            return Err(InvalidBase);
        }
        Ok(Base(format!("/{path}")))
    }

    /// The path of the server's version.
    pub(super) fn version_path(&self) -> String {
        format!("{}/version", self.0)
    }

    /// The discovery path of the core group.
    pub(super) fn core_path(&self) -> String {
        format!("{}/api", self.0)
    }

    /// The discovery path of all other groups.
    pub(super) fn groups_path(&self) -> String {
        format!("{}/apis", self.0)
    }

    /// The discovery path of one group version.
    pub(super) fn group_version_path(&self, group_version: &str) -> String {
        let root = if group_version.contains('/') {
            "apis"
        } else {
            "api"
        };
        format!(
            "{}/{root}/{}",
            self.0,
            utf8_percent_encode(group_version, RESERVED_IN_PATH)
        )
    }

    /// The path of one page of a list, in `namespace` or in all namespaces.
    pub(super) fn list_path(
        &self,
        group_version: &str,
        namespace: Option<&Namespace>,
        resource: &str,
        limit: u32,
        continue_token: Option<&str>,
    ) -> String {
        let scope = namespace.map_or_else(String::new, |namespace| format!("namespaces/{namespace}/"));
        let mut path = format!(
            "{}/{scope}{}?limit={limit}",
            self.group_version_path(group_version),
            utf8_percent_encode(resource, RESERVED)
        );
        if let Some(token) = continue_token {
            path.push_str("&continue=");
            path.extend(utf8_percent_encode(token, RESERVED));
        }
        path
    }
}

/// Everything except RFC 3986's unreserved characters.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');
const RESERVED_IN_PATH: &AsciiSet = &RESERVED.remove(b'/');

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base_must_be_a_same_origin_path() {
        for (text, version_path) in [
            ("", "/version"),
            ("/", "/version"),
            (" /k8s/clusters/c-m-1/ ", "/k8s/clusters/c-m-1/version"),
            ("proxy", "/proxy/version"),
        ] {
            assert_eq!(Base::parse(text).unwrap().version_path(), version_path, "{text}");
        }
        for text in [
            "//other.example",
            "https://other.example",
            "/a//b",
            "/../x",
            "/a?b",
            "/a#b",
            "\\\\host",
            "/a b",
        ] {
            assert_eq!(Base::parse(text), Err(InvalidBase), "{text}");
        }
    }

    #[test]
    fn list_paths_are_percent_encoded() {
        let base = Base::parse("/k").unwrap();
        assert_eq!(
            base.list_path("v1", None, "pods", 500, None),
            "/k/api/v1/pods?limit=500"
        );
        assert_eq!(
            base.list_path("apps/v1", None, "deployments", 2, Some("a+b/c==&x")),
            "/k/apis/apps/v1/deployments?limit=2&continue=a%2Bb%2Fc%3D%3D%26x"
        );
        // Resource names come from the server and are not trusted.
        assert_eq!(
            base.list_path("v1", None, "pods/../secrets?x", 1, None),
            "/k/api/v1/pods%2F..%2Fsecrets%3Fx?limit=1"
        );
        let shop = Namespace::parse(" shop ").unwrap();
        assert_eq!(
            base.list_path("apps/v1", shop.as_ref(), "deployments", 500, None),
            "/k/apis/apps/v1/namespaces/shop/deployments?limit=500"
        );
    }

    #[test]
    fn namespace_must_be_a_dns_label_or_empty() {
        assert_eq!(Namespace::parse("  "), Ok(None));
        for text in ["a", "shop-2", "0"] {
            assert_eq!(Namespace::parse(text).unwrap().unwrap().to_string(), text);
        }
        for text in ["a/b", "..", "A", "a b", "-a", "a-", "a.b", "a?x", &"a".repeat(64)] {
            assert_eq!(Namespace::parse(text), Err(InvalidNamespace), "{text}");
        }
    }
}
