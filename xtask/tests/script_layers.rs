//! Checks that the TypeScript files that Biome checks form no import cycle, and neither do their folders.
//!
//! An import is an edge between two entries of one folder: those that contain the importing and the imported file.
//! Imports of types count too.

use std::{
    collections::BTreeSet,
    fs,
    path::{Component, Path, PathBuf},
};

/// A file's path from the repository's root, and its text.
type Script = (PathBuf, String);

/// The paths that `biome.jsonc` excludes.
fn exempt_paths(config: &str) -> Vec<PathBuf> {
    let patterns = config.split('"').filter_map(|text| text.strip_prefix('!'));
    let expand = |pattern: &str| match pattern.split(['{', '}']).collect::<Vec<_>>()[..] {
        [start, names, end] => {
            Vec::from_iter(names.split(',').map(|name| [start, name, end].concat().into()))
        }
        _ => vec![pattern.into()],
    };
    patterns.flat_map(expand).collect()
}

fn read_scripts(root: &Path, folder: &Path, exempt: &[PathBuf], scripts: &mut Vec<Script>) {
    for entry in fs::read_dir(root.join(folder)).unwrap().map(Result::unwrap) {
        let path = folder.join(entry.file_name());
        let is_generated = [".git", "dist", "node_modules", "target"]
            .iter()
            .any(|name| path.ends_with(name));
        if is_generated || exempt.contains(&path) {
            continue;
        }
        if entry.file_type().unwrap().is_dir() {
            read_scripts(root, &path, exempt, scripts);
        } else if path.extension().is_some_and(|extension| extension == "ts") {
            scripts.push((path, fs::read_to_string(entry.path()).unwrap()));
        }
    }
}

/// The TypeScript files that a script names in `import`, `import()` and `export … from`.
fn imported_files((file, text): &Script) -> impl Iterator<Item = PathBuf> {
    let specifiers = ["from \"", "import \"", "import(\""]
        .into_iter()
        .flat_map(|keyword| text.split(keyword).skip(1))
        .filter_map(|rest| rest.split('"').next())
        .filter(|specifier| {
            specifier.starts_with('.') && (specifier.ends_with(".js") || specifier.ends_with(".ts"))
        });
    specifiers.map(move |specifier| {
        let mut path = PathBuf::new();
        for component in file.with_file_name(specifier).components() {
            match component {
                Component::ParentDir => drop(path.pop()),
                Component::Normal(name) => path.push(name),
                _ => {}
            }
        }
        path.with_extension("ts")
    })
}

/// Lists the imports that are part of a cycle.
fn cyclic_imports(scripts: &[Script]) -> Vec<String> {
    let mut edges = Vec::new();
    for script @ (file, _) in scripts {
        for imported in imported_files(script).filter(|path| scripts.iter().any(|(other, _)| other == path)) {
            let shared = file
                .iter()
                .zip(&imported)
                .take_while(|(left, right)| left == right)
                .count();
            let [from, to] = [file, &imported].map(|path| PathBuf::from_iter(path.iter().take(shared + 1)));
            edges.push((from, to, format!("{} -> {}", file.display(), imported.display())));
        }
    }
    let is_reachable = |start: &PathBuf, goal: &PathBuf| {
        let (mut seen, mut pending) = (BTreeSet::new(), vec![start]);
        while let Some(entry) = pending.pop() {
            if seen.insert(entry) {
                pending.extend(edges.iter().filter(|edge| edge.0 == *entry).map(|edge| &edge.1));
            }
        }
        seen.contains(goal)
    };
    let cyclic = edges.iter().filter(|(from, to, _)| is_reachable(to, from));
    cyclic.map(|edge| edge.2.clone()).collect()
}

#[test]
fn typescript_has_no_import_cycles() {
    // Cargo runs a test in its package's folder.
    let (root, mut scripts) = (Path::new(".."), Vec::new());
    let exempt = exempt_paths(&fs::read_to_string(root.join("biome.jsonc")).unwrap());
    read_scripts(root, Path::new(""), &exempt, &mut scripts);
    let is_read = |name: &str| scripts.iter().any(|(path, _)| path == Path::new(name));
    assert!(is_read("www/site/main.ts") && !is_read("web/npm/src/view-types.ts"));
    let imports = cyclic_imports(&scripts).join("\n");
    assert!(imports.is_empty(), "these imports form cycles:\n{imports}");
}

#[test]
fn cycles_of_files_and_of_folders_are_detected() {
    for (source, expected) in [
        ("import type { A } from \"./a.js\";", 0),
        ("export * from \"./d.js\";", 2),
        ("import \"../one/other.ts\";", 2),
        ("await import(\"../one/other.js\");", 2),
        ("import { A } from \"../one/exempt.js\";", 0),
    ] {
        let scripts = [
            ("one/main.ts", "import { A } from \"../two/a.js\";"),
            ("one/other.ts", ""),
            ("two/a.ts", ""),
            ("two/c.ts", source),
            ("two/d.ts", "import { C } from \"./c.js\";"),
        ];
        let imports = cyclic_imports(&scripts.map(|(path, text)| (path.into(), text.into())));
        assert_eq!(imports.len(), expected, "{source}: {imports:?}");
    }
}
