//! Parses Kubernetes version strings.

/// Returns the minor version of a string such as `1.31`, `v1.31.4`, `1.31+` or `v1.31.4-eks-2d5f260`. It does not
/// check that the version is supported.
pub fn parse_minor(version: &str) -> Option<u32> {
    let rest = version.strip_prefix('v').unwrap_or(version).strip_prefix("1.")?;
    rest.split(['.', '-', '+']).next()?.parse().ok()
}
