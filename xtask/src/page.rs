use std::{fs, ops::Range};

use crate::{TaskResult, workspace::Workspace};

/// `index.html` in Trunk's format: tags with `data-trunk` name the assets to build or copy.
pub(crate) struct Page {
    pub(crate) html: String,
    pub(crate) assets: Vec<Asset>,
}

/// One tag marked `data-trunk`.
#[derive(Debug, PartialEq)]
pub(crate) struct Asset {
    pub(crate) kind: AssetKind,
    /// Relative to the workspace root.
    pub(crate) file: String,
    /// The tag's byte range in the HTML.
    pub(crate) span: Range<usize>,
}

#[derive(Debug, PartialEq, Clone, Copy)]
pub(crate) enum AssetKind {
    Css,
    Icon,
    Rust,
}

impl Page {
    pub(crate) fn read(workspace: &Workspace) -> TaskResult<Self> {
        let html = fs::read_to_string(workspace.path("index.html"))
            .map_err(|error| format!("cannot read index.html: {error}"))?;
        let assets = parse_assets(&html)?;
        Ok(Self { html, assets })
    }

    /// The HTML with each asset's tag replaced by the result of `render_tag`. An empty result removes the line.
    pub(crate) fn replace_asset_tags(
        &self,
        mut render_tag: impl FnMut(&Asset) -> TaskResult<String>,
    ) -> TaskResult<String> {
        let mut html = String::new();
        let mut previous_tag_end = 0;
        for asset in &self.assets {
            let (before, tag) = (&self.html[previous_tag_end..asset.span.start], render_tag(asset)?);
            html.push_str(if tag.is_empty() { before.trim_end() } else { before });
            html.push_str(&tag);
            previous_tag_end = asset.span.end;
        }
        html.push_str(&self.html[previous_tag_end..]);
        Ok(html)
    }
}

fn parse_assets(html: &str) -> TaskResult<Vec<Asset>> {
    let mut assets = Vec::new();
    let mut search_start = 0;
    while let Some(start) = html[search_start..].find('<').map(|offset| search_start + offset) {
        let Some(end) = html[start..].find('>').map(|offset| start + offset + 1) else {
            break;
        };
        search_start = end;
        let tag = &html[start..end];
        if !tag.contains("data-trunk") {
            continue;
        }
        let kind = match attribute(tag, "rel") {
            Some("css") => AssetKind::Css,
            Some("icon") => AssetKind::Icon,
            Some("rust") => AssetKind::Rust,
            other => {
                return Err(format!(
                    "index.html: xtask does not know the asset rel={other:?} in {tag}"
                ));
            }
        };
        let file = attribute(tag, "href")
            .ok_or_else(|| format!("index.html: {tag} names no file"))?
            .to_owned();
        assets.push(Asset {
            kind,
            file,
            span: start..end,
        });
    }
    Ok(assets)
}

/// The value of an attribute, which must be in double quotes.
fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let (_, after) = tag.split_once(&format!(" {name}=\""))?;
    after.split_once('"').map(|(value, _)| value)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{AssetKind, Page, parse_assets};
    use crate::workspace::Workspace;

    fn files(page: &Page, kind: AssetKind) -> Vec<&str> {
        page.assets
            .iter()
            .filter(|asset| asset.kind == kind)
            .map(|asset| asset.file.as_str())
            .collect()
    }

    #[test]
    fn only_data_trunk_tags_are_replaced() {
        let html = r#"<link rel="x" href="y"><link data-trunk rel="css" href="a.css" /><link data-trunk rel="icon" href="b.svg"><p>"#;
        let page = Page {
            html: html.to_owned(),
            assets: parse_assets(html).unwrap(),
        };
        assert_eq!(files(&page, AssetKind::Css), ["a.css"]);
        assert_eq!(files(&page, AssetKind::Icon), ["b.svg"]);
        let replaced = page
            .replace_asset_tags(|asset| Ok(format!("[{}]", asset.file)))
            .unwrap();
        assert_eq!(replaced, r#"<link rel="x" href="y">[a.css][b.svg]<p>"#);
    }

    #[test]
    fn unsupported_asset_kind_is_an_error() {
        assert!(parse_assets(r#"<link data-trunk rel="sass" href="a.scss">"#).is_err());
    }

    #[test]
    fn assets_exist_and_include_every_style_sheet() {
        let workspace = Workspace::find().unwrap();
        let page = Page::read(&workspace).unwrap();
        for asset in &page.assets {
            assert!(
                workspace.path(&asset.file).is_file(),
                "index.html names {}, which does not exist",
                asset.file
            );
        }
        let linked = files(&page, AssetKind::Css);
        for entry in fs::read_dir(workspace.path("www/style")).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let file = format!("www/style/{name}");
            assert!(
                linked.contains(&file.as_str()),
                "{file} is not linked from index.html"
            );
            // Trunk does not follow imports, so an imported file would be missing.
            let css = fs::read_to_string(workspace.path(&file)).unwrap();
            assert!(
                !css.contains("@import"),
                "{file} imports another style sheet; link that one from index.html instead"
            );
        }
    }

    #[test]
    fn trunk_and_xtask_build_the_same_page() {
        let workspace = Workspace::find().unwrap();
        let page = Page::read(&workspace).unwrap();
        assert_eq!(
            files(&page, AssetKind::Rust),
            ["www/Cargo.toml", "web/yaml/Cargo.toml"]
        );
        assert!(
            page.html.contains("script-src 'self' 'wasm-unsafe-eval'"),
            "the page states its content security policy"
        );
        let trunk = fs::read_to_string(workspace.path("Trunk.toml")).unwrap();
        let version = workspace.locked_version("wasm-bindgen").unwrap();
        assert!(
            trunk.contains(&format!("wasm_bindgen = \"{version}\"")),
            "Trunk.toml and Cargo.lock have different versions of wasm-bindgen"
        );
        // The boot script names the module, so Trunk must not put a hash into that name.
        assert!(trunk.contains("filehash = false"));
        // Trunk must not add its inline scripts that start and reload the page, because the content
        // security policy blocks them.
        assert!(trunk.contains("pattern_script = "));
        assert!(trunk.contains("no_autoreload = true"));
    }
}
