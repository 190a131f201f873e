//! Reads a file as a dump and as templates. Streaming it in chunks must give the same result as passing it whole.
#![no_main]

use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::Templates;
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::wire::object_json;
use kubeloupe_fuzz::{seeds, small_limits};

libfuzzer_sys::fuzz_target!(init: seeds::write(files), |bytes: &[u8]| {
    // The reader buffers the first 512 bytes to detect archives. Prepend that many blank lines to a text, so that even
    // a short text reaches the parser in chunks.
    let is_text = bytes.iter().take(8).all(|byte| byte.is_ascii_graphic() || byte.is_ascii_whitespace());
    let padding = if is_text && !bytes.contains(&0) { 512 } else { 0 };
    let file = [&vec![b'\n'; padding], bytes].concat();
    let chunk_size = [1, 2, 3, 7, 19, 64, 251][bytes.len() % 7];
    // A compressed file or archive can have errors in several layers, and the chunk size decides which is found first.
    let comparable = |result: Result<String, String>| result.map_err(|error| (padding > 0).then_some(error));
    for read in [read_as_dump, read_as_templates] {
        assert_eq!(comparable(read(&file, None)), comparable(read(&file, Some(chunk_size))));
    }
    if let Some(text) = str::from_utf8(bytes).ok().filter(|_| padding > 0) {
        check_long_list(text);
    }
});

/// A YAML list of over 64 KiB is parsed one item at a time, without its unused fields. Checks that this gives the same
/// objects as parsing the list whole.
fn check_long_list(text: &str) {
    let Some((head, items)) = text.split_once("\nitems:\n- ") else {
        return;
    };
    // Skip inputs in which the YAML comment that is inserted below as padding could become part of a string.
    if head.contains(['"', '\'', '|', '>']) {
        return;
    }
    let with_comment = |length| format!("{head}\nitems:\n#{}\n- {items}", " ".repeat(length));
    let (short, long) = (with_comment(0), with_comment(64 << 10));
    let objects = |text: &str| {
        read_as_dump(text.as_bytes(), None).map(|lines| {
            lines
                .lines()
                .filter(|line| line.starts_with('{'))
                .collect::<String>()
        })
    };
    if let Ok(expected) = objects(&short) {
        assert_eq!(Ok(expected), objects(&long));
    }
}

/// Adds `file` to a reader, in chunks if a chunk size is given and otherwise whole. Chunks are supplied until the input
/// ends or reading fails.
macro_rules! feed {
    ($reader:ident, $file:ident, $chunk_size:ident, $is_done:expr) => {
        if let Some(size) = $chunk_size {
            let mut chunks = $file.chunks(size);
            $reader.add_streamed("input", 0, false);
            while $reader
                .advance(size * 5)
                .is_ok_and(|progress| !$is_done(progress))
            {
                if $reader.awaited_source().is_some() {
                    $reader.supply(chunks.next().unwrap_or_default());
                }
            }
        } else {
            $reader.add("input", $file);
        }
    };
}

fn read_as_dump(file: &[u8], chunk_size: Option<usize>) -> Result<String, String> {
    let options = Options {
        limits: small_limits(),
        nodes: true,
        workloads: file.len().is_multiple_of(2),
        ..Options::default()
    };
    let mut reader = DumpReader::new(CLUSTER.with(Clone::clone), options);
    feed!(
        reader,
        file,
        chunk_size,
        |progress: kubeloupe_formats::dump::internal::Progress| progress.done
    );
    let (cluster, dump) = reader.finish();
    let dump = dump.map_err(|error| error.to_string())?;
    let objects = dump
        .objects
        .iter()
        .map(|object| object_json(&cluster, dump.epoch, &dump.silent_nodes, object).to_string());
    Ok(objects
        .chain(describe_notes(&dump.notes, &cluster, Lang::En))
        .collect::<Vec<_>>()
        .join("\n"))
}

fn read_as_templates(file: &[u8], chunk_size: Option<usize>) -> Result<String, String> {
    let mut reader = TemplateReader::with_limits(small_limits());
    feed!(reader, file, chunk_size, |done: bool| done);
    let mut templates = Templates::default();
    reader
        .finish_into(&mut templates)
        .map_err(|error| error.to_string())?;
    Ok(format!("{:?} {:?}", templates.objects(), templates.notes()))
}

thread_local! {
    static CLUSTER: kubeloupe_core::apiserver::Cluster = built_in_cluster(37);
}

/// The test data, and some of it as gzip, tar and UTF-16.
fn files() -> Vec<Vec<u8>> {
    let mut files = seeds::documents();
    files.retain(|file| file.len() <= 4_096);
    for file in files.clone().iter().step_by(10) {
        let mut archive = tar::Builder::new(Vec::new());
        let mut header = tar::Header::new_gnu();
        header.set_size(file.len() as u64);
        archive
            .append_data(&mut header, "dump/a.yaml", file.as_slice())
            .unwrap();
        let archive = archive.into_inner().unwrap();
        let text = format!("\u{feff}{}", String::from_utf8_lossy(file));
        let utf16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        files.extend([seeds::gzip(file), seeds::gzip(&archive), archive, utf16]);
    }
    let cluster = seeds::files("tests/dumps/shop-cluster/shop.yaml").concat();
    let cluster = String::from_utf8(cluster).unwrap();
    let items = cluster.split("\n- ").skip(1);
    files.extend(items.map(|item| format!("kind: List\nitems:\n- {item}\n- {{}}\n- {{}}\n").into_bytes()));
    files
}
