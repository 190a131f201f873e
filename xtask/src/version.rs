//! The project's version, which `Cargo.toml` defines, and its release notes.

use crate::{TaskResult, files, workspace::Workspace};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The files in which npm needs a copy of the version.
const MANIFESTS: [&str; 3] = [
    "package.json",
    "web/npm/package.json",
    "web/npm/package-lock.json",
];

pub(crate) fn copy_to_manifests(workspace: &Workspace) -> TaskResult {
    MANIFESTS.iter().try_for_each(|manifest| {
        let path = workspace.path(manifest);
        files::write(&path, with_version(&files::read_text(&path)?, VERSION).as_bytes())
    })
}

/// Prints the changelog's section for `tag`, which must name the current version.
pub(crate) fn print_notes(workspace: &Workspace, tag: &str) -> TaskResult {
    if tag.strip_prefix('v') != Some(VERSION) {
        return Err(format!(
            "the tag is `{tag}`, but the version in Cargo.toml is {VERSION}; tag the commit as v{VERSION}, or raise the version"
        ));
    }
    let changelog = files::read_text(&workspace.path("CHANGELOG.md"))?;
    let notes = section(&changelog, VERSION)
        .ok_or_else(|| format!("CHANGELOG.md has no section `## {VERSION}`; add one"))?;
    if let Some(link) = relative_link(notes) {
        return Err(format!(
            "CHANGELOG.md links to `{link}`, which would be broken in the release notes; name the page in words instead"
        ));
    }
    println!("{notes}");
    Ok(())
}

/// Sets each `version` field that follows the package's name.
fn with_version(manifest: &str, version: &str) -> String {
    let mut follows_name = false;
    let lines = manifest.lines().map(|line| {
        let is_version = std::mem::replace(&mut follows_name, line.trim() == r#""name": "kubeloupe","#);
        match line.split_once(r#""version": "#).filter(|_| is_version) {
            Some((indent, _)) => format!("{indent}\"version\": \"{version}\",\n"),
            None => format!("{line}\n"),
        }
    });
    lines.collect()
}

fn section<'a>(changelog: &'a str, version: &str) -> Option<&'a str> {
    let (_, rest) = changelog.split_once(&format!("\n## {version}\n"))?;
    rest.split("\n## ").next().map(str::trim)
}

/// The target of the first Markdown link that is not a URL.
fn relative_link(text: &str) -> Option<&str> {
    let mut targets = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    targets.find(|target| !target.contains("://"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manifests_and_changelog_have_the_current_version() {
        let workspace = Workspace::find().unwrap();
        for manifest in MANIFESTS {
            let text = files::read_text(&workspace.path(manifest)).unwrap();
            assert!(with_version(&text, "9.9.9").contains("9.9.9"), "{manifest}");
            assert!(
                with_version(&text, VERSION) == text,
                "run `cargo xtask bless` to update {manifest}"
            );
        }
        assert_eq!(print_notes(&workspace, &format!("v{VERSION}")), Ok(()));
        assert!(print_notes(&workspace, "v0.0.9").is_err());
    }

    #[test]
    fn relative_links_are_found() {
        let absolute = "See [this](https://example.com/a).";
        assert_eq!(relative_link(absolute), None);
        assert_eq!(
            relative_link(&format!("{absolute} [b](docs/b.md#c)")),
            Some("docs/b.md#c")
        );
    }

    #[test]
    fn a_section_ends_at_the_next_release() {
        let changelog = "# Changelog\n\n## 1.10\n\nNew\n\n### Rust\n\n## 1.1\n\nOld\n";
        assert_eq!(section(changelog, "1.10"), Some("New\n\n### Rust"));
        assert_eq!(section(changelog, "1.1"), Some("Old"));
        assert_eq!(section(changelog, "1"), None);
    }
}
