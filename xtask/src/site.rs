//! Assembles the web app's static site from `index.html` and the compiled WebAssembly modules.

use std::{
    hash::{DefaultHasher, Hash, Hasher},
    path::Path,
    process::Command,
};

use crate::{
    TaskResult,
    files::{self, read, read_text, recreate_folder, write},
    modules::{APP_MODULE, ENGINE_MODULE, YAML_MODULE},
    npm,
    page::{AssetKind, Page},
    process, texts,
    workspace::Workspace,
};

/// The name of the app's script in `index.html`.
pub(crate) const SCRIPT: &str = "boot.js";
/// The scripts that the app imports on demand, and one that the hosted pages run first. Each is bundled from the file of that name in `www/site`.
const LAZY_SCRIPTS: [&str; 5] = [
    "class-results",
    "early",
    "editor",
    "lesson-sources",
    "puzzle-player",
];
/// The service worker that caches the app for offline use.
const SERVICE_WORKER: &str = "www/offline/worker.js";
/// Replaces the service worker during development, and unregisters itself.
const UNREGISTERING_WORKER: &str = "www/offline/none.js";

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum FileNaming {
    /// Unchanged, for the development server, which disables caching.
    Plain,
    /// With a hash of the content, so that a host can cache files indefinitely.
    Hashed,
}

/// The files of a site that is being written.
struct Site<'a> {
    out: &'a Path,
    naming: FileNaming,
    /// The entries of the JSON object that `www/site/assets.ts` reads.
    asset_entries: Vec<String>,
}

impl Site<'_> {
    /// Writes a file that a tag in `index.html` refers to, and returns its name in the site.
    fn write(&self, file: &str, bytes: &[u8]) -> TaskResult<String> {
        let name = output_name(file, bytes, self.naming);
        write(&self.out.join(&name), bytes)?;
        Ok(name)
    }

    /// Writes a file that the page's script loads by the name `file`.
    fn write_and_register(&mut self, file: &str, bytes: &[u8]) -> TaskResult {
        let name = self.write(file, bytes)?;
        self.asset_entries
            .push(format!("{file:?}:[{name:?},{}]", bytes.len()));
        Ok(())
    }
}

/// Bundles `www/site`, and returns the name and the code of each script.
pub(crate) fn bundle_scripts(workspace: &Workspace) -> TaskResult<Vec<(String, String)>> {
    npm::install_bundler(&workspace.npm_package_dir())?;
    let bundle = |entry| bundle_script(workspace, entry);
    let mut scripts = vec![(SCRIPT.to_owned(), bundle("main")?)];
    for entry in LAZY_SCRIPTS {
        scripts.push((format!("{entry}.js"), bundle(entry)?));
    }
    Ok(scripts)
}

/// The code of the script that starts at `www/site/ENTRY.ts`. The bundler must be installed.
pub(crate) fn bundle_script(workspace: &Workspace, entry: &str) -> TaskResult<String> {
    let bundler = workspace.npm_package_dir().join("bundler/app-script.mjs");
    process::read_stdout(Command::new(npm::find_node()?).arg(bundler).arg(entry))
}

/// The app's style sheets without comments and white space. One file takes fewer round trips than several, and
/// compresses better. The bundler must be installed.
pub(crate) fn bundle_styles(workspace: &Workspace) -> TaskResult<String> {
    let joined = workspace.target_dir().join("app.css");
    write(&joined, &concatenate_style_sheets(workspace)?)?;
    let esbuild = npm::bin_path(&workspace.npm_package_dir(), "esbuild");
    process::read_stdout(Command::new(esbuild).arg(joined).arg("--minify-whitespace"))
}

/// Writes `index.html` and its assets to `out`. `scripts` comes from [`bundle_scripts`], `bindings` from
/// [`crate::modules::build_app`], and `lessons` from [`crate::lessons::compiled_for`].
pub(crate) fn assemble(
    workspace: &Workspace,
    scripts: &[(String, String)],
    styles: &str,
    bindings: &Path,
    lessons: Option<&Path>,
    out: &Path,
    naming: FileNaming,
) -> TaskResult {
    let page = Page::read(workspace)?;
    recreate_folder(out)?;
    let mut site = Site {
        out,
        naming,
        asset_entries: Vec::new(),
    };
    for name in [APP_MODULE, YAML_MODULE] {
        for file in [format!("{name}.js"), format!("{name}_bg.wasm")] {
            site.write_and_register(&file, &read(&bindings.join(&file))?)?;
        }
    }
    for (name, bytes) in texts::read_all(workspace)? {
        site.write_and_register(name, &bytes)?;
    }
    if let Some(lessons) = lessons {
        recreate_folder(&out.join("lessons"))?;
        for path in files::list(lessons)? {
            site.write_and_register(&format!("lessons/{}", files::name(&path)), &read(&path)?)?;
        }
    }
    let mut style_sheet_name = Some(site.write("app.css", styles.as_bytes())?);
    let mut html = page.replace_asset_tags(|asset| {
        let file = asset.file.rsplit('/').next().unwrap_or(&asset.file);
        let bytes = read(&workspace.path(&asset.file))?;
        Ok(match asset.kind {
            AssetKind::Rust => String::new(),
            AssetKind::Css => style_sheet_name.take().map_or_else(String::new, |name| {
                format!("<link rel=\"stylesheet\" href=\"./{name}\">")
            }),
            AssetKind::Icon => format!("<link rel=\"icon\" href=\"./{}\">", site.write(file, &bytes)?),
        })
    })?;
    for (name, code) in scripts {
        match name.as_str() {
            SCRIPT => html = html.replace(SCRIPT, &site.write(name, code.as_bytes())?),
            _ => site.write_and_register(name, code.as_bytes())?,
        }
    }
    let (head, rest) = html
        .split_once("  </head>")
        .ok_or("index.html: the head is not closed")?;
    let offline_attribute = if naming == FileNaming::Hashed {
        " data-offline"
    } else {
        ""
    };
    let html = format!(
        "{head}    <script type=\"application/json\" id=\"assets\"{offline_attribute}>{{{}}}</script>\n  </head>{rest}",
        site.asset_entries.join(",")
    );
    write(&out.join("index.html"), html.as_bytes())?;
    let worker = match naming {
        FileNaming::Hashed => service_worker(workspace, out)?,
        FileNaming::Plain => read_text(&workspace.path(UNREGISTERING_WORKER))?,
    };
    write(&out.join("offline.js"), worker.as_bytes())
}

/// The source of a service worker that caches the files in `out`. Its version is a hash of those files. The precomputed
/// lessons are not cached, because together they are larger than the module that can compute them.
fn service_worker(workspace: &Workspace, out: &Path) -> TaskResult<String> {
    let text = read_text(&workspace.path(SERVICE_WORKER))?;
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    let mut names = vec!["./".to_owned()];
    for path in files::list(out)?.iter().filter(|path| path.is_file()) {
        let name = format!("./{}", files::name(path));
        name.hash(&mut hasher);
        read(path)?.hash(&mut hasher);
        // Skip index.html, which is already cached as `./`.
        if name != "./index.html" {
            names.push(name);
        }
    }
    let list_lines: Vec<String> = names.iter().map(|name| format!("  \"{name}\",\n")).collect();
    Ok(format!(
        "const VERSION = \"{:016x}\";\nconst FILES = [\n{}];\n{text}",
        hasher.finish(),
        list_lines.concat()
    ))
}

/// Copies the WebAssembly modules to `out` under their names in the npm package, where the web app is called `player`,
/// and joins the app's style sheets into `player.css`.
pub(crate) fn write_modules(workspace: &Workspace, bindings: &Path, out: &Path) -> TaskResult {
    for (from, to) in [
        (APP_MODULE, "player"),
        (YAML_MODULE, "yaml"),
        (ENGINE_MODULE, "engine"),
    ] {
        for suffix in [".js", ".d.ts", "_bg.wasm"] {
            let bytes = read(&bindings.join(format!("{from}{suffix}")))?;
            write(&out.join(format!("{to}{suffix}")), &bytes)?;
        }
    }
    recreate_folder(&out.join("texts"))?;
    texts::write(workspace, &out.join("texts"))?;
    write(&out.join("player.css"), &concatenate_style_sheets(workspace)?)
}

fn concatenate_style_sheets(workspace: &Workspace) -> TaskResult<Vec<u8>> {
    let page = Page::read(workspace)?;
    let mut style = Vec::new();
    for asset in page.assets.iter().filter(|asset| asset.kind == AssetKind::Css) {
        style.extend(read(&workspace.path(&asset.file))?);
    }
    Ok(style)
}

/// Returns `NAME-HASH.EXT`, or `NAME-HASH_bg.wasm` for a module, if names are hashed.
fn output_name(file: &str, bytes: &[u8], naming: FileNaming) -> String {
    if naming == FileNaming::Plain {
        return file.to_owned();
    }
    let mut hasher = DefaultHasher::new();
    bytes.hash(&mut hasher);
    let hash = hasher.finish();
    let (stem, extension) = file.rsplit_once('.').unwrap_or((file, ""));
    match stem.strip_suffix("_bg") {
        Some(stem) => format!("{stem}-{hash:016x}_bg.{extension}"),
        None => format!("{stem}-{hash:016x}.{extension}"),
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{FileNaming, assemble, output_name, recreate_folder, write};
    use crate::workspace::Workspace;

    /// Assembles a site from placeholder modules, and returns its service worker and HTML.
    fn assemble_test_site(name: &str, module: &[u8], naming: FileNaming) -> (String, String) {
        let workspace = Workspace::find().unwrap();
        let folder = std::env::temp_dir().join(format!("kubeloupe-site-{}-{name}", std::process::id()));
        let (bindings, out) = (folder.join("bindings"), folder.join("out"));
        recreate_folder(&bindings).unwrap();
        write(&bindings.join("kubeloupe-www_bg.wasm"), module).unwrap();
        write(&bindings.join("kubeloupe-www.js"), b"export default 1;").unwrap();
        write(&bindings.join("kubeloupe-yaml_bg.wasm"), b"0").unwrap();
        write(&bindings.join("kubeloupe-yaml.js"), b"export default 1;").unwrap();
        let lessons = folder.join("lessons");
        recreate_folder(&lessons).unwrap();
        write(&lessons.join("a.en.wide.json"), b"{}").unwrap();
        let scripts = ["boot.js", "lazy.js"].map(|name| (name.to_owned(), String::new()));
        assemble(&workspace, &scripts, "", &bindings, Some(&lessons), &out, naming).unwrap();
        let read = |file: &str| fs::read_to_string(out.join(file)).unwrap();
        let (worker, html) = (read("offline.js"), read("index.html"));
        for line in worker.lines().filter_map(|line| line.strip_prefix("  \"./")) {
            let file = line.trim_end_matches("\",");
            assert!(
                file.is_empty() || out.join(file).is_file(),
                "{file} is cached but does not exist"
            );
        }
        fs::remove_dir_all(folder).unwrap();
        (worker, html)
    }

    #[test]
    fn hosted_app_registers_a_worker_that_caches_all_files_but_lessons() {
        let (worker, html) = assemble_test_site("hashed", b"1", FileNaming::Hashed);
        assert!(worker.contains("\"./\","), "{worker}");
        for part in [
            "/kubeloupe-www-",
            "/kubeloupe-yaml-",
            "_bg.wasm\",",
            "/boot-",
            "/lazy-",
            "/app-",
            "/icon-",
        ] {
            assert!(worker.contains(part), "{part} is not cached");
        }
        // The worker must not cache itself, or it could never be updated.
        assert!(!worker.contains("\"./offline.js\",") && !worker.contains("index.html\","));
        assert!(html.contains("<script type=\"module\" src=\"./boot-"), "{html}");
        assert!(html.contains("data-offline") && html.contains("\"kubeloupe-www.js\":[\"kubeloupe-www-"));
        assert!(
            html.contains("\"lessons/a.en.wide.json\":[\"lessons/a.en.wide-")
                && !worker.contains("a.en.wide")
        );
        let version = |worker: &str| worker.lines().next().unwrap_or_default().to_owned();
        let (same_worker, _) = assemble_test_site("same", b"1", FileNaming::Hashed);
        assert_eq!(version(&worker), version(&same_worker));
        let (other_worker, _) = assemble_test_site("other", b"2", FileNaming::Hashed);
        assert_ne!(version(&worker), version(&other_worker));
    }

    #[test]
    fn development_site_unregisters_the_service_worker() {
        let (worker, html) = assemble_test_site("plain", b"1", FileNaming::Plain);
        assert!(worker.contains("unregister()") && !worker.contains("FILES"));
        assert!(!html.contains("data-offline"));
    }

    #[test]
    fn hashed_name_depends_on_the_content_and_keeps_the_extension() {
        let name = output_name("app_bg.wasm", b"1", FileNaming::Hashed);
        assert!(name.starts_with("app-") && name.ends_with("_bg.wasm"), "{name}");
        assert_ne!(name, output_name("app_bg.wasm", b"2", FileNaming::Hashed));
        assert_eq!(output_name("app_bg.wasm", b"1", FileNaming::Plain), "app_bg.wasm");
    }
}
