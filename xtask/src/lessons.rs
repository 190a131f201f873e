//! Compiles the home page's figures and the built-in lessons to frame files, which play without WebAssembly.

use std::{
    fs,
    hash::{DefaultHasher, Hash, Hasher},
    path::{Path, PathBuf},
};

use crate::{
    TaskResult, files,
    modules::{APP_MODULE, Bindings},
    process::{self, print_status},
    site, texts,
    workspace::Workspace,
};

/// What the frame files are drawn for.
#[derive(Clone, Copy)]
pub(crate) enum Use {
    App,
    Pages,
    Package,
}

impl Use {
    pub(crate) const ALL: [Self; 3] = [Self::App, Self::Pages, Self::Package];

    fn name(self) -> &'static str {
        match self {
            Self::App => "app",
            Self::Pages => "pages",
            Self::Package => "package",
        }
    }
}

/// The folder with the frame files for one use. They are compiled if they are not current.
pub(crate) fn compiled_for(workspace: &Workspace, bindings: &Bindings, purpose: Use) -> TaskResult<PathBuf> {
    compile(workspace, bindings, &[purpose]).map(|folder| folder.join(purpose.name()))
}

/// Compiles the lessons for those `uses` whose files are not current. A build that needs several uses calls this first,
/// so that they share one simulation of each lesson.
pub(crate) fn compile(workspace: &Workspace, bindings: &Bindings, uses: &[Use]) -> TaskResult<PathBuf> {
    let (program, folder) = (
        bindings.folder.join("precompute.mjs"),
        bindings
            .folder
            .join(bindings.sample.map_or("lessons", |_| "sample-lessons")),
    );
    // Node would otherwise read the bindings as CommonJS, if the target folder is outside the repository.
    files::write(&bindings.folder.join("package.json"), br#"{ "type": "module" }"#)?;
    texts::write(workspace, &bindings.folder)?;
    // The bundle contains the lessons' sources.
    files::write(&program, site::bundle_script(workspace, "precompute")?.as_bytes())?;
    let hash = hash_files(&[
        &program,
        &bindings.folder.join(format!("{APP_MODULE}_bg.wasm")),
        &bindings.folder.join("zh-Hans.ftl"),
    ])?;
    let stamp = format!("{hash} {:?}", bindings.sample);
    let stamp_path = |name: &str| folder.join(format!("{name}.stamp"));
    let mut outdated: Vec<&str> = uses.iter().map(|purpose| purpose.name()).collect();
    outdated.retain(|name| !fs::read_to_string(stamp_path(name)).is_ok_and(|stored| stored == stamp));
    if outdated.is_empty() {
        return Ok(folder);
    }
    print_status("Compiling", &format!("the lessons ({})", outdated.join(", ")));
    for name in &outdated {
        files::recreate_folder(&folder.join(name))?;
        files::write(&stamp_path(name), b"")?;
    }
    let mut node = bindings.node(workspace)?;
    process::run(node.args([&program, &bindings.folder, &folder]).args(&outdated))?;
    for name in &outdated {
        files::write(&stamp_path(name), stamp.as_bytes())?;
    }
    Ok(folder)
}

fn hash_files(paths: &[&Path]) -> TaskResult<String> {
    let mut hasher = DefaultHasher::new();
    for path in paths {
        files::read(path)?.hash(&mut hasher);
    }
    Ok(format!("{:016x}", hasher.finish()))
}
