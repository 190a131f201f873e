//! Builds initial corpora from the repository's test data.

use flate2::{Compression, read::GzDecoder, write::GzEncoder};
use serde_json::Value;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Writes seeds into the folder that the `KUBELOUPE_CORPUS` environment variable names. Does nothing if it is not set.
pub fn write(seeds: impl FnOnce() -> Vec<Vec<u8>>) {
    let Some(corpus) = env::var_os("KUBELOUPE_CORPUS") else {
        return;
    };
    let seeds = seeds();
    assert!(!seeds.is_empty(), "the test data has no seeds for this target");
    for (index, seed) in seeds.iter().enumerate() {
        fs::write(Path::new(&corpus).join(format!("seed-{index}")), seed).unwrap();
    }
}

/// The files at or below a path of the repository, in the order of their names.
pub fn files(path: &str) -> Vec<Vec<u8>> {
    fn visit(path: &Path, found: &mut Vec<Vec<u8>>) {
        let Ok(entries) = fs::read_dir(path) else {
            return found.push(fs::read(path).unwrap());
        };
        let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
        paths.sort();
        paths.iter().for_each(|path| visit(path, found));
    }
    let mut found = Vec::new();
    visit(
        &Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path),
        &mut found,
    );
    found
}

/// The string values of all fields called `key` in the JSON files below `path`, which may be compressed.
pub fn fields(path: &str, key: &str) -> Vec<String> {
    fn visit(value: &Value, key: &str, found: &mut Vec<String>) {
        found.extend(value[key].as_str().map(str::to_owned));
        match value {
            Value::Array(items) => items.iter().for_each(|item| visit(item, key, found)),
            Value::Object(fields) => fields.values().for_each(|field| visit(field, key, found)),
            _ => {}
        }
    }
    let mut found = Vec::new();
    for mut file in files(path) {
        let mut unpacked = Vec::new();
        if GzDecoder::new(file.as_slice()).read_to_end(&mut unpacked).is_ok() {
            file = unpacked;
        }
        let values = serde_json::Deserializer::from_slice(&file).into_iter();
        for value in values.map_while(Result::ok) {
            visit(&value, key, &mut found);
        }
    }
    found
}

/// The files of `tests/cases` and `tests/inputs`, and the `text` fields in the latter.
pub fn documents() -> Vec<Vec<u8>> {
    let texts = fields("tests/inputs", "text").into_iter().map(String::into_bytes);
    texts
        .chain(files("tests/inputs"))
        .chain(files("tests/cases"))
        .collect()
}

/// Compresses `bytes` with gzip.
pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// Blocks with each form that the shell reader accepts. A null character precedes the answer to a request for a file.
pub const SHELL_BLOCKS: [&str; 8] = [
    "$ kubectl scale deploy web \\\n> --replicas=2 # more\nscaled\n$ sleep 5; get pods && echo $?",
    "export A=web B=\"$(get deploy -o name | head -1)\"\nlabel $B a=${A} 'b=c'",
    "A=b\ncat <<-EOF > a\n\t{apiVersion: v1, kind: ConfigMap, metadata: {name: $A$(date +%s)}}\n\tEOF\napply -f a",
    "apply -f b.yaml\ndelete -f b.yaml; ls; rm b.yaml",
    "vi a\npatch deploy web --patch-file a\0spec: {replicas: 2}",
    "get pods -o json | jq -r '.items[] | select(.kind == \"Pod\") | .metadata.name' | sed 's/\\(a\\)/&\\1/g'",
    "config set-context a --namespace=b && config use-context a; config view --minify",
    "set image deploy/web *=web:2\nset resources deploy/web --limits=cpu=1\nrollout status deploy/web",
];
