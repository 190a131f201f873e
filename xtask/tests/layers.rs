//! Checks that the top-level modules of each workspace crate form no import cycle.
//!
//! Every path counts, including those in macro arguments. Test code and exported macros do not.
//! A `pub use` counts only if the crate itself uses the re-exported path.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// The segments of a path, from the crate root.
type ItemPath = Vec<String>;

/// For each pair of importing and imported module: the files, and the paths they name.
type Edges = BTreeMap<(String, String), BTreeMap<PathBuf, BTreeSet<String>>>;

/// A use of the path `target` in `module`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Reference {
    target: ItemPath,
    module: ItemPath,
    file: PathBuf,
}

struct Scanner<'a> {
    read_source: &'a dyn Fn(&Path) -> Option<String>,
    references: Vec<Reference>,
    /// `use` declarations, by the path they define. A glob defines `*`.
    imports: BTreeMap<ItemPath, Vec<Reference>>,
}

/// Whether `token` is the identifier or punctuation `text`.
fn is_token(token: Option<&TokenTree>, text: &str) -> bool {
    token.is_some_and(|token| !matches!(token, TokenTree::Group(_)) && token.to_string() == text)
}

/// Appends a segment to a path, resolving `crate`, `self` and `super`.
fn join_path(path: &[String], segment: &str) -> ItemPath {
    match segment {
        "crate" => Vec::new(),
        "self" => path.to_vec(),
        "super" => path[..path.len().saturating_sub(1)].to_vec(),
        _ => [path, &[segment.to_owned()]].concat(),
    }
}

/// Flattens a `use` tree into the names it defines and their targets.
fn flatten_use_tree(tokens: &[TokenTree], prefix: &[String]) -> Vec<(String, ItemPath)> {
    let mut imports = Vec::new();
    for tree in tokens.split(|token| is_token(Some(token), ",")) {
        let segments = tree.iter().take_while(|token| !is_token(Some(token), "as"));
        let path = segments.fold(prefix.to_vec(), |path, token| match token {
            TokenTree::Ident(name) => join_path(&path, &name.to_string()),
            _ => path,
        });
        match tree.last() {
            Some(TokenTree::Group(group)) => {
                imports.extend(flatten_use_tree(&Vec::from_iter(group.stream()), &path))
            }
            last if is_token(last, "self") => imports.push((path.last().cloned().unwrap_or_default(), path)),
            Some(name) => imports.push((name.to_string(), path)),
            None => {}
        }
    }
    imports
}

/// Returns the number of tokens up to the end of the first item.
fn item_length(tokens: &[TokenTree]) -> usize {
    let end = tokens.iter().position(|token| match token {
        TokenTree::Group(group) => group.delimiter() == Delimiter::Brace,
        _ => is_token(Some(token), ";"),
    });
    end.map_or(tokens.len(), |end| end + 1)
}

/// Whether the attribute marks test code or an exported macro, whose imports do not count.
fn is_exempt(attribute: &TokenStream) -> bool {
    let text = attribute.to_string().replace(' ', "");
    text == "cfg(test)" || text.starts_with("cfg(all(test,") || text == "macro_export"
}

impl Scanner<'_> {
    fn scan_file(&mut self, candidates: [PathBuf; 2], module: &[String]) {
        let found = candidates
            .iter()
            .find_map(|file| Some((file, (self.read_source)(file)?)));
        let (file, source) = found.unwrap_or_else(|| panic!("cannot read any of {candidates:?}"));
        self.scan(source.parse().expect("valid Rust tokens"), file, module);
    }

    fn scan(&mut self, stream: TokenStream, file: &Path, module: &[String]) {
        use TokenTree::{Group, Ident, Punct};
        let reference = |target| Reference {
            file: file.into(),
            module: module.into(),
            target,
        };
        let tokens = Vec::from_iter(stream);
        let mut index = 0;
        while index < tokens.len() {
            let (previous, rest) = (tokens[..index].last(), &tokens[index..]);
            index += match rest {
                [Punct(hash), Group(attribute), ..]
                    if hash.as_char() == '#' && is_exempt(&attribute.stream()) =>
                {
                    item_length(rest)
                }
                [Ident(keyword), Ident(name), body, ..] if keyword == "mod" => {
                    let module = join_path(module, &name.to_string());
                    let path = PathBuf::from_iter(&module);
                    match body {
                        Group(body) => self.scan(body.stream(), file, &module),
                        _ => self.scan_file([path.with_extension("rs"), path.join("mod.rs")], &module),
                    }
                    3
                }
                [Ident(keyword), tree @ ..] if keyword == "use" && !is_token(tree.first(), "<") => {
                    let length = tree
                        .iter()
                        .take_while(|token| !is_token(Some(token), ";"))
                        .count();
                    for (name, target) in flatten_use_tree(&tree[..length], module) {
                        if !is_token(previous, "pub") || name == "*" {
                            self.references.push(reference(target.clone()));
                        }
                        self.imports
                            .entry(join_path(module, &name))
                            .or_default()
                            .push(reference(target));
                    }
                    length + 1
                }
                [Ident(first), ..] => {
                    let (mut path, mut length) = (join_path(module, &first.to_string()), 1);
                    while let [first_colon, second_colon, Ident(next), ..] = &rest[length..]
                        && is_token(Some(first_colon), ":")
                        && is_token(Some(second_colon), ":")
                    {
                        path = join_path(&path, &next.to_string());
                        length += 3;
                    }
                    let is_field_or_method = length == 1 && is_token(previous, ".");
                    if !is_field_or_method {
                        self.references.push(reference(path));
                    }
                    length
                }
                [Group(group), ..] => {
                    self.scan(group.stream(), file, module);
                    1
                }
                _ => 1,
            };
        }
    }

    /// Records the edge of `reference`, and those of the imports that its path goes through. `suffix` holds the path
    /// segments that follow `reference.target`.
    fn record_edges(
        &self,
        reference: &Reference,
        suffix: &[String],
        seen: &mut BTreeSet<ItemPath>,
        edges: &mut Edges,
    ) {
        let path = [&reference.target, suffix].concat();
        if let (Some(from), Some(to)) = (reference.module.first(), path.first())
            && from != to
        {
            let files = edges.entry((from.clone(), to.clone())).or_default();
            files
                .entry(reference.file.clone())
                .or_default()
                .insert(reference.target.join("::"));
        }
        for depth in 0..path.len() {
            for (name, suffix) in [(path[depth].as_str(), &path[depth + 1..]), ("*", &path[depth..])] {
                let key = join_path(&path[..depth], name);
                for import in self
                    .imports
                    .get(&key)
                    .filter(|_| seen.insert(key))
                    .into_iter()
                    .flatten()
                {
                    // A re-export in the crate root counts as an import by the module that uses it.
                    let importer = if depth == 0 { reference } else { import };
                    let next = Reference {
                        target: import.target.clone(),
                        ..importer.clone()
                    };
                    self.record_edges(&next, suffix, seen, edges);
                }
            }
        }
    }
}

fn is_reachable<'a>(edges: &'a Edges, from: &'a str, goal: &str, seen: &mut BTreeSet<&'a str>) -> bool {
    from == goal
        || seen.insert(from)
            && edges
                .keys()
                .any(|(importer, imported)| importer == from && is_reachable(edges, imported, goal, seen))
}

/// Lists the imports that are part of a cycle. `read_source` takes a path relative to the crate's `src`.
fn cyclic_imports(read_source: &dyn Fn(&Path) -> Option<String>) -> Vec<String> {
    let mut scanner = Scanner {
        read_source,
        references: Vec::new(),
        imports: BTreeMap::new(),
    };
    scanner.scan_file(["lib.rs".into(), "main.rs".into()], &[]);
    let mut edges = Edges::new();
    // Most paths occur many times in a file.
    for reference in BTreeSet::from_iter(&scanner.references) {
        scanner.record_edges(reference, &[], &mut BTreeSet::new(), &mut edges);
    }
    let mut lines = Vec::new();
    for ((from, to), files) in &edges {
        if is_reachable(&edges, to, from, &mut BTreeSet::new()) {
            for (file, paths) in files {
                let paths = Vec::from_iter(paths.iter().cloned()).join(", ");
                lines.push(format!("{from} -> {to} in {}: {paths}", file.display()));
            }
        }
    }
    lines
}

#[test]
fn workspace_crates_have_no_module_cycles() {
    // Cargo runs a test in its package's folder.
    let root = Path::new("..");
    let manifest = fs::read_to_string(root.join("Cargo.toml")).unwrap();
    let (_, members) = manifest.split_once("\nmembers = [").unwrap();
    let (members, _) = members.split_once(']').unwrap();
    let check = |member: &str| {
        let src = root.join(member).join("src");
        let lines = cyclic_imports(&|file| fs::read_to_string(src.join(file)).ok());
        String::from_iter(lines.iter().map(|line| format!("{member}: {line}\n")))
    };
    let report: String = std::thread::scope(|scope| {
        let members = members.split('"').skip(1).step_by(2);
        let members = members.filter(|member| root.join(member).join("src").is_dir());
        let threads = Vec::from_iter(members.map(|member| scope.spawn(move || check(member))));
        threads.into_iter().map(|thread| thread.join().unwrap()).collect()
    });
    assert!(report.is_empty(), "these imports form cycles:\n{report}");
}

/// The cyclic imports of a crate in which `a` imports `b`, `b` imports `c`, and `c.rs` has the given source.
fn cyclic_imports_in_example(source: &str) -> Vec<String> {
    let root =
        "pub use a::A as Root; mod a { use crate::b::B; } mod b { use crate::c; fn f(_: c::C) {} } mod c;";
    cyclic_imports(&|file| Some(if file == "lib.rs" { root } else { source }.to_owned()))
}

#[test]
fn every_form_of_import_is_detected() {
    for source in [
        "use crate::{c::X, a::{self, A as Y}};",
        "fn f() { println!(\"{}\", crate::a::A); }",
        "mod inner { use super::super::a::*; }",
        "use crate::Root;",
        "use super::*; fn f(_: Root) {}",
        "pub use crate::a::C;",
        "pub use crate::a::A; fn f(_: A) {}",
        "pub use crate::a::A; mod inner { use super::*; fn f(_: A) {} }",
        "#[cfg(test)] mod tests; use crate::a::A;",
    ] {
        let lines = cyclic_imports_in_example(source);
        assert_eq!(lines.len(), 3, "{source}: {lines:?}");
        assert!(lines[2].starts_with("c -> a in c.rs: "), "{source}: {lines:?}");
    }
}

#[test]
fn tests_comments_and_unused_exports_are_ignored() {
    for source in [
        "#[cfg(test)] mod tests { use crate::a::A; }",
        "/// See [`crate::a::A`].\nstruct C;",
        "pub use crate::a::A;",
        "mod a {} mod inner { use super::a::A; }",
    ] {
        assert_eq!(cyclic_imports_in_example(source), [""; 0], "{source}");
    }
}
