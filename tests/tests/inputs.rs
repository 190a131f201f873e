//! Reads each case of `tests/inputs/*.json` at once, in slices and as a stream of chunks. Every method must give the
//! objects, notes and skipped parts that the case lists.
//!
//! Fields of a case:
//!
//! - `inputs`: each has a `name`, and `text`, `file` or `tar`. `as` lists transformations of the bytes, in order.
//!   `found` marks a file that was found in a folder instead of being named by the user.
//! - `objects`: all objects, in order.
//! - `owners`: by object, the objects that its owner references resolve to by uid, or `-` for none.
//! - `uids`, `versions`: uid and resourceVersion, by object.
//! - `notes`: a substring of each expected note.
//! - `first`: a substring of the first note.
//! - `silent`: there are no notes other than `notes` and `leftOut`.
//! - `leftOut`: all parts of the input that are skipped. Only the given fields are compared.
//! - `failing`: the group versions whose discovery fails.
//! - `graphs`: the names of the inputs that are DOT graphs.
//! - `limits`: limits to override.
//! - `error`, `at`: a substring of the error message, and its document and line.
//! - `incomplete`: some input is reported as missing.

use crate::support::{data_path, gzip, json_list, read_data};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{DiscoveryFailure, Name, Object};
use kubeloupe_formats::LoadError;
use kubeloupe_formats::dump::{Dump, DumpReader, Note, Options};
use kubeloupe_formats::forecast::built_in;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::result::SkippedInput;
use kubeloupe_formats::template::{HashOptions, HashReport, TemplateReader, Templates};
use kubeloupe_formats::text::{Lang, describe_note, describe_notes};
use kubeloupe_tests::replay::recorded_metadata;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Every input is read with each of these slice sizes, which limit the bytes that one call of `advance` reads.
const SLICES: [usize; 4] = [1, 97, 4_096, usize::MAX];

struct Input {
    name: String,
    bytes: Vec<u8>,
    /// The file was found in a folder instead of being named by the user.
    found: bool,
}

struct ReadResult {
    cluster: Cluster,
    dump: Result<Dump, LoadError>,
}

#[test]
fn input_cases_give_the_expected_result_for_any_slice_size() {
    let folder = data_path("inputs");
    let mut topics: Vec<_> = std::fs::read_dir(&folder)
        .expect("the folder is readable")
        .map(|entry| entry.expect("the entry is readable").path())
        .filter(|path| path.extension().is_some_and(|end| end == "json"))
        .collect();
    topics.sort();
    assert!(topics.len() >= 6, "{topics:?}");
    let (mut failures, mut count) = (Vec::new(), 0);
    for topic in topics {
        let text = std::fs::read_to_string(&topic).expect("the topic is readable");
        let cases: Value =
            serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", topic.display()));
        let cases = cases.as_object().expect("a topic maps names to cases");
        assert!(!cases.is_empty(), "{}", topic.display());
        for (name, case) in cases {
            count += 1;
            if let Err(difference) = check(case) {
                let topic = topic.file_stem().unwrap_or_default().to_string_lossy();
                failures.push(format!("{topic}: {name}:\n  {difference}"));
            }
        }
    }
    assert!(
        failures.is_empty(),
        "{} of {count} inputs failed\n\n{}",
        failures.len(),
        failures.join("\n\n")
    );
}

fn check(case: &Value) -> Result<(), String> {
    let known = [
        "why",
        "inputs",
        "objects",
        "owners",
        "uids",
        "versions",
        "notes",
        "silent",
        "leftOut",
        "failing",
        "graphs",
        "limits",
        "error",
        "at",
        "incomplete",
        "first",
    ];
    for field in case.as_object().into_iter().flatten().map(|(field, _)| field) {
        if !known.contains(&field.as_str()) {
            return Err(format!("unknown field {field}"));
        }
    }
    let inputs: Vec<Input> = json_list(&case["inputs"]).iter().map(input).collect();
    let mut first: Option<String> = None;
    for (slice, streamed) in SLICES
        .into_iter()
        .flat_map(|slice| [(slice, false), (slice, true)])
    {
        let read = read(&inputs, limits(&case["limits"]), slice, streamed)?;
        let described = read.describe();
        match &first {
            None => {
                compare(case, &read)?;
                first = Some(described);
            }
            Some(first) if *first != described => {
                return Err(format!(
                    "slices of {slice} (streamed: {streamed}) give\n{described}\n  instead of\n{first}"
                ));
            }
            Some(_) => {}
        }
    }
    Ok(())
}

fn read(inputs: &[Input], limits: Limits, slice: usize, streamed: bool) -> Result<ReadResult, String> {
    let options = Options {
        limits,
        ..Options::default()
    };
    let mut reader = DumpReader::new(built_in(37), options);
    let mut added = 0;
    for Input { name, bytes, found } in inputs {
        added += bytes.len() as u64;
        if streamed {
            reader.add_streamed(name, bytes.len() as u64, *found);
        } else if *found {
            reader.add_found(name, bytes);
        } else {
            reader.add(name, bytes);
        }
    }
    let mut last = 0;
    let mut chunks: Vec<_> = inputs.iter().map(|input| input.bytes.chunks(slice)).collect();
    loop {
        while let Some(source) = reader.awaited_source() {
            reader.supply(chunks[source].next().unwrap_or_default());
        }
        match reader.advance(slice) {
            Err(_) => break,
            Ok(progress) => {
                if progress.added != added || progress.read < last || progress.read > added {
                    return Err(format!("invalid progress: {progress:?} after {last}"));
                }
                last = progress.read;
                if progress.done {
                    if last != added {
                        return Err(format!("done, but {progress:?}"));
                    }
                    break;
                }
            }
        }
    }
    let (cluster, dump) = reader.finish();
    Ok(ReadResult { cluster, dump })
}

fn compare(case: &Value, read: &ReadResult) -> Result<(), String> {
    let dump = match (&read.dump, case["error"].as_str()) {
        (Err(error), Some(expected)) => {
            let message = error.to_string();
            let at = json!([error.place.document, error.place.line]);
            return if !message.contains(expected) {
                Err(format!("refused with `{message}`, not with `{expected}`"))
            } else if !case["at"].is_null() && case["at"] != at {
                Err(format!("refused at {at}: {message}"))
            } else {
                Ok(())
            };
        }
        (Err(error), None) => return Err(format!("refused: {error}")),
        (Ok(_), Some(_)) => return Err(format!("read: {:?}", read.references())),
        (Ok(dump), None) => dump,
    };
    let mut mismatches = Vec::new();
    let mut check_equal = |what: &str, actual: Value, expected: &Value| {
        if !expected.is_null() && actual != *expected {
            mismatches.push(format!("{what}: {actual}, expected {expected}"));
        }
    };
    let is_incomplete = dump.notes.iter().any(Note::is_missing_input);
    let has_failed = case["failing"].is_array()
        || json_list(&case["leftOut"])
            .iter()
            .any(|omission| omission["reason"] == "file");
    if !has_failed || case["incomplete"] == true {
        check_equal(
            "incomplete",
            json!(is_incomplete),
            &json!(case["incomplete"] == true),
        );
    }
    if let Some(part) = case["first"].as_str() {
        let lines = describe_notes(&dump.notes, &read.cluster, Lang::En);
        check_equal(&lines[0], json!(lines[0].contains(part)), &json!(true));
    }
    check_equal("objects", json!(read.references()), &case["objects"]);
    for (object, owners) in case["owners"].as_object().into_iter().flatten() {
        check_equal(&format!("owners of {object}"), json!(read.owners(object)), owners);
    }
    let field = |object: &str, value: fn(&ReadResult, &Object) -> Value| {
        let found = dump
            .objects
            .iter()
            .find(|candidate| read.reference(candidate) == object);
        found.map_or(Value::Null, |found| value(read, found))
    };
    for (object, uid) in case["uids"].as_object().into_iter().flatten() {
        check_equal(
            &format!("uid of {object}"),
            field(object, |read, object| read.text(object.meta.uid).into()),
            uid,
        );
    }
    for (object, version) in case["versions"].as_object().into_iter().flatten() {
        let actual = field(object, |_, object| object.meta.resource_version.into());
        check_equal(&format!("version of {object}"), actual, version);
    }
    let failing: BTreeSet<&str> = read
        .cluster
        .discovery_failure
        .iter()
        .flat_map(|failure| match failure {
            DiscoveryFailure::Groups(groups) => groups.to_vec(),
            DiscoveryFailure::Whole(_) => Vec::new(),
        })
        .map(|group| read.text(group.group_version))
        .collect();
    let expected = case.get("failing").cloned().unwrap_or(json!([]));
    check_equal("failing", json!(failing), &expected);
    let graphs: Vec<&str> = dump.graphs.iter().map(|graph| graph.source.as_str()).collect();
    check_equal(
        "graphs",
        json!(graphs),
        &case.get("graphs").cloned().unwrap_or(json!([])),
    );
    let messages: Vec<String> = dump
        .notes
        .iter()
        .map(|note| describe_note(note, &read.cluster, Lang::En))
        .collect();
    for note in json_list(&case["notes"]) {
        if !messages
            .iter()
            .any(|message| message.contains(note.as_str().unwrap_or_default()))
        {
            mismatches.push(format!("no note contains {note}: {messages:?}"));
        }
    }
    let left_out = SkippedInput::of_notes(&dump.notes, &read.cluster);
    let expected = json_list(&case["leftOut"]);
    if left_out.len() != expected.len()
        || !left_out
            .iter()
            .zip(expected)
            .all(|(actual, expected)| has_fields(actual, expected))
    {
        mismatches.push(format!(
            "left out {}, expected {}",
            json!(left_out),
            case["leftOut"]
        ));
    }
    let others = messages.len() - left_out.len();
    if case["silent"] == true && others != json_list(&case["notes"]).len() {
        mismatches.push(format!("unexpected notes: {messages:?}"));
    }
    for lang in Lang::ALL {
        let lines = describe_notes(&dump.notes, &read.cluster, lang);
        if lines.len() > messages.len() || lines.is_empty() != messages.is_empty() {
            mismatches.push(format!("folded to {lines:?}"));
        }
    }
    if mismatches.is_empty() {
        Ok(())
    } else {
        Err(mismatches.join("\n  "))
    }
}

fn has_fields(actual: &SkippedInput, expected: &Value) -> bool {
    let actual = json!(actual);
    let fields = expected.as_object().into_iter().flatten();
    fields.into_iter().all(|(field, value)| actual[field] == *value)
}

impl ReadResult {
    fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    fn reference(&self, object: &Object) -> String {
        let kind = self.text(self.cluster.kinds.get(object.kind).kind);
        match (self.text(object.meta.namespace), self.text(object.meta.name)) {
            ("", name) => format!("{kind} {name}"),
            (namespace, name) => format!("{kind} {namespace}/{name}"),
        }
    }

    fn objects(&self) -> &[Object] {
        self.dump.as_ref().map_or(&[], |dump| &dump.objects)
    }

    fn references(&self) -> Vec<String> {
        self.objects()
            .iter()
            .map(|object| self.reference(object))
            .collect()
    }

    /// The objects that the owner references of `object` resolve to by uid.
    fn owners(&self, object: &str) -> Vec<String> {
        let found = self
            .objects()
            .iter()
            .filter(|candidate| self.reference(candidate) == object);
        found
            .flat_map(|object| object.meta.owner_references.iter())
            .map(|reference| {
                let owner = self
                    .objects()
                    .iter()
                    .find(|candidate| candidate.meta.uid == reference.uid);
                owner.map_or("-".to_owned(), |owner| self.reference(owner))
            })
            .collect()
    }

    /// Describes the whole result, for comparison.
    fn describe(&self) -> String {
        match &self.dump {
            Err(error) => error.to_string(),
            Ok(dump) => {
                let notes: Vec<String> = dump
                    .notes
                    .iter()
                    .map(|note| describe_note(note, &self.cluster, Lang::Zh))
                    .collect();
                let objects: Vec<String> = dump
                    .objects
                    .iter()
                    .map(|object| format!("{} {:?} {:?}", self.reference(object), object.meta, object.facts))
                    .collect();
                format!("{objects:#?}\n{notes:#?}\n{:?}", dump.epoch)
            }
        }
    }
}

fn limits(given: &Value) -> Limits {
    given
        .as_object()
        .into_iter()
        .flatten()
        .fold(Limits::default(), |limits, (name, value)| {
            let limit = Limit::ALL.into_iter().find(|limit| format!("{limit:?}") == *name);
            limits.with(
                limit.expect("a limit of that name"),
                value.as_u64().expect("a number"),
            )
        })
}

fn input(given: &Value) -> Input {
    let bytes = if let Some(entries) = given["tar"].as_array() {
        tar(entries)
    } else if let Some(file) = given["file"].as_str() {
        read_data(file)
    } else {
        let text = given["text"]
            .as_str()
            .expect("an input has text, file or tar")
            .as_bytes();
        let times = given["times"].as_u64().unwrap_or(1);
        text.repeat(usize::try_from(times).expect("a small number"))
    };
    let bytes = json_list(&given["as"]).iter().fold(bytes, |bytes, operation| {
        transform(bytes, operation.as_str().expect("a transformation is a string"))
    });
    Input {
        name: given["name"]
            .as_str()
            .or(given["file"].as_str())
            .unwrap_or("input")
            .to_owned(),
        bytes,
        found: given["found"] == true,
    }
}

fn transform(bytes: Vec<u8>, operation: &str) -> Vec<u8> {
    let text = || String::from_utf8(bytes.clone()).expect("text");
    match operation {
        "crlf" => text().replace('\n', "\r\n").into_bytes(),
        "bom" => [b"\xef\xbb\xbf", bytes.as_slice()].concat(),
        // Unlike `bom`, this adds the byte order mark as a character, so that a later `utf-16le` or `utf-16be` encodes
        // it too.
        "marked" => format!("\u{feff}{}", text()).into_bytes(),
        "utf-16le" => text().encode_utf16().flat_map(u16::to_le_bytes).collect(),
        "utf-16be" => text().encode_utf16().flat_map(u16::to_be_bytes).collect(),
        "gzip" => gzip(&bytes),
        "twice" => [bytes.as_slice(), &bytes].concat(),
        "half" => bytes[..bytes.len() / 2].to_vec(),
        "flipped" => {
            let mut bytes = bytes;
            let middle = bytes.len() / 2;
            bytes[middle] ^= 0x55;
            bytes
        }
        "xz" => [b"\xfd7zXZ\0", bytes.as_slice()].concat(),
        "padded" => [bytes.as_slice(), &[0; 700]].concat(),
        "no end marker" => bytes[..bytes.len() - 1024].to_vec(),
        "not utf-8" => [bytes.as_slice(), b"\xff\n"].concat(),
        other => panic!("unknown transformation {other}"),
    }
}

/// Builds a tar archive. Each entry has a `name`. A regular file also has the fields of an input, and any other entry
/// has `link`, `folder` or `device`. `pax` and `gnu` store the name in that format's extension for long names.
fn tar(entries: &[Value]) -> Vec<u8> {
    let mut archive = Vec::new();
    for entry in entries {
        let name = entry["name"].as_str().expect("an entry has a name");
        let (kind, content) = if entry["link"].is_string() {
            (b'2', Vec::new())
        } else if entry["folder"] == true {
            (b'5', Vec::new())
        } else if entry["device"] == true {
            (b'3', Vec::new())
        } else {
            (b'0', input(entry).bytes)
        };
        if entry["pax"] == true {
            let length = " path=\n".len() + name.len();
            let digits = (length + 2).to_string().len();
            let record = format!("{} path={name}\n", length + digits);
            archive.extend(tar_entry("records", b'x', record.as_bytes()));
            archive.extend(tar_entry("shortened", kind, &content));
        } else if entry["gnu"] == true {
            archive.extend(tar_entry("././@LongLink", b'L', format!("{name}\0").as_bytes()));
            archive.extend(tar_entry(&name[..20], kind, &content));
        } else {
            archive.extend(tar_entry(name, kind, &content));
        }
    }
    archive.extend([0; 1024]);
    archive
}

fn tar_entry(name: &str, kind: u8, content: &[u8]) -> Vec<u8> {
    let mut header = [0; 512];
    let mut put = |at: usize, text: &[u8]| header[at..at + text.len()].copy_from_slice(text);
    match name.len() {
        0..100 => put(0, name.as_bytes()),
        _ => {
            let cut = name.rfind('/').expect("a long name has a folder");
            put(345, &name.as_bytes()[..cut]);
            put(0, &name.as_bytes()[cut + 1..]);
        }
    }
    put(100, b"0000644\0");
    put(124, format!("{:011o}\0", content.len()).as_bytes());
    put(148, b"        ");
    put(156, &[kind]);
    put(257, b"ustar\x0000");
    let sum: u32 = header.iter().map(|&byte| u32::from(byte)).sum();
    header[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    let padding = content.len().next_multiple_of(512) - content.len();
    [&header, content, &vec![0; padding]].concat()
}

/// Reads the YAML list `text` twice, element by element and as a whole document, and describes both results. Adding
/// an unused anchor forces the reader to parse the whole document.
fn read_by_element_and_whole(text: &str) -> [String; 2] {
    let describe = |text: &str| {
        let mut results: Vec<String> = Vec::new();
        for slice in SLICES {
            let mut reader = DumpReader::new(built_in(37), Options::default());
            reader.add("list.yaml", text.as_bytes());
            let mut slices = 0;
            while reader.advance(slice).is_ok_and(|progress| !progress.done) {
                slices += 1;
            }
            assert!(
                slice > 1 || slices > 10 || text.contains("&anchor"),
                "{slices} slices"
            );
            let (cluster, dump) = reader.finish();
            results.push(match dump {
                Ok(dump) => {
                    let notes = describe_notes(&dump.notes, &cluster, Lang::En).join("\n");
                    let objects = dump.objects.iter().map(|object| {
                        let kind = cluster.names.text(cluster.kinds.get(object.kind).kind);
                        format!("{kind} {}\n", recorded_metadata(&cluster, object))
                    });
                    format!("{}{notes}", objects.collect::<String>())
                }
                Err(error) => format!("{}: {:?}", error.place.line, error.problem),
            });
        }
        results.dedup();
        assert_eq!(results.len(), 1, "the result depends on the slice size");
        results.remove(0)
    };
    [
        describe(text),
        describe(&text.replacen("apiVersion: v1", "apiVersion: &anchor v1", 1)),
    ]
}

#[test]
fn yaml_list_gives_the_same_result_by_element_and_whole() {
    let dumps = data_path("dumps");
    for name in ["shop-cluster/all-cm-secret.yaml", "stuck-cluster/short.yaml"] {
        let text = std::fs::read_to_string(dumps.join(name)).expect("the input is readable");
        assert!(
            text.len() > 64 << 10,
            "{name} is long enough to be read element by element"
        );
        let [by_element, whole] = read_by_element_and_whole(&text);
        assert!(by_element.len() > 10_000, "{name}");
        assert!(by_element == whole, "{name}");
        let plain = by_element;
        // Insert list elements that are not Kubernetes objects.
        let odd = text.replacen(
            "\n- apiVersion",
            "\n- just words\n-\n# nothing\n- - 1\n- apiVersion",
            3,
        );
        let [by_element, whole] = read_by_element_and_whole(&odd);
        // Ignore the line numbers of skipped elements. When the whole document is read at once, the reader reports the
        // document's first line for all of them.
        let lines = |description: &str| -> Vec<String> {
            let without_line_number = |line: &str| match (line.find(", line "), line.find(", items[")) {
                (Some(from), Some(to)) if from < to => format!("{}{}", &line[..from], &line[to..]),
                _ => line.to_owned(),
            };
            description.lines().map(without_line_number).collect()
        };
        let differs = std::iter::zip(lines(&by_element), lines(&whole)).find(|(left, other)| left != other);
        assert_eq!(differs, None, "{name}");
        assert_eq!(lines(&by_element).len(), lines(&whole).len(), "{name}");
        assert!(
            by_element.lines().count() > plain.lines().count(),
            "skipped elements are reported"
        );
        // An alias in the last item can refer to an anchor in an earlier item. Items may also be indented, as yq prints
        // them.
        let (last, middle) = (text.rfind("\n  kind: ").unwrap(), text.len() / 4 * 3);
        let middle = middle + text[middle..].find("\n  kind: ").unwrap();
        let (head, body, tail) = (&text[..middle], &text[middle..last], &text[last..]);
        let aliased = format!("{head}\n  a: &a 1{body}\n  a: *a{tail}");
        let indent = |line: &str| if line.starts_with([' ', '-']) { "  " } else { "" };
        let indented: String = text.lines().flat_map(|line| [indent(line), line, "\n"]).collect();
        assert!(
            read_by_element_and_whole(&aliased)[0] == plain
                && read_by_element_and_whole(&indented)[0] == plain,
            "{name}"
        );
        let cut = &text[..text.len() / 10 * 9];
        assert!(
            read_by_element_and_whole(cut)[0].contains("<list-cut-off>"),
            "{name}"
        );
        // Both methods report the same error at the same line.
        for invalid_item in [
            "\n- apiVersion: v1\n  kind: Pod\n  metadata: {name: [x}\n- apiVersion",
            "\n- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: 7\n- apiVersion",
            "\n- apiVersion: v1\n  kind: Pod\n  spec: *unknown\n- apiVersion",
        ] {
            let offsets: Vec<usize> = text.match_indices("\n- apiVersion").map(|(at, _)| at).collect();
            let at = offsets[offsets.len() / 2];
            let broken = format!(
                "{}{invalid_item}{}",
                &text[..at],
                &text[at + "\n- apiVersion".len()..]
            );
            let [by_element, whole] = read_by_element_and_whole(&broken);
            assert!(by_element.len() < 300, "{by_element}");
            assert_eq!(by_element, whole, "{name}");
        }
    }
}

/// The hash of each template in Kubernetes 1.37, and the reader's notes.
fn hashes(name: &str, bytes: &[u8]) -> Result<(Vec<String>, Vec<String>), String> {
    let mut reader = TemplateReader::with_limits(Limits::default());
    reader.add_streamed(name, 0, false);
    let mut chunks = bytes.chunks(50);
    while !reader.advance(97).map_err(|error| error.to_string())? {
        if reader.awaited_source().is_some() {
            reader.supply(chunks.next().unwrap_or_default());
        }
    }
    let mut templates = Templates::default();
    reader
        .finish_into(&mut templates)
        .map_err(|error| error.to_string())?;
    let options = HashOptions {
        minors: vec![37],
        collision_count: None,
        explain: false,
        most: 0,
    };
    let report = HashReport::of_templates(&templates, &options, |error| format!("{error:?}"));
    let report: Value = serde_json::from_str(&report.to_json()).expect("the report is JSON");
    let hash = |template: &Value| {
        template["hashes"][0]["hash"]
            .as_str()
            .unwrap_or_else(|| panic!("{template}"))
            .to_owned()
    };
    let notes = describe_notes(templates.notes(), &Cluster::default(), Lang::En);
    Ok((json_list(&report["templates"]).iter().map(hash).collect(), notes))
}

fn sample(name: &str) -> Vec<u8> {
    read_data(&format!("inputs/files/{name}"))
}

#[test]
fn templates_are_hashed_as_kubectl_reads_them() {
    for (name, expected) in [
        ("merge-after-key.yaml", "65cdc6dd55"),
        ("commit-label.yaml", "6fd564bdd6"),
        ("dash-argument.yaml", "6985857ff"),
    ] {
        assert_eq!(
            hashes(name, &sample(name)),
            Ok((vec![expected.to_owned()], vec![]))
        );
    }
    let text = String::from_utf8(sample("commit-label.yaml")).unwrap();
    let with = |value| format!("{text}      terminationGracePeriodSeconds: {value}\n");
    assert_eq!(
        hashes("", with("31.0").as_bytes()),
        hashes("", with("31").as_bytes())
    );
}

#[test]
fn the_template_reader_accepts_and_refuses_what_the_dump_reader_does() {
    let text = String::from_utf8(sample("commit-label.yaml")).unwrap();
    let nested: String = text.lines().flat_map(|line| ["  ", line, "\n"]).collect();
    let untyped = nested.replace("  kind: Deployment\n", "");
    let event = |kind, object: &str| format!("object:\n{object}type: {kind}\n---\n");
    let changed = nested.replace("nginx:1", "nginx:2");
    for (text, note) in [
        (
            format!("```\n$ kubectl get deploy\n{text}```\n"),
            "3 lines of unrecognized text",
        ),
        (format!("{text}        name: web\n"), "the key `name` is repeated"),
        (
            event("ADDED", &changed) + &event("MODIFIED", &nested),
            "watch events",
        ),
        (
            format!(
                "apiVersion: apps/v1\nitems:\n-\n{untyped}kind: DeploymentList\nmetadata: {{continue: a}}\n"
            ),
            "later pages",
        ),
    ] {
        let (found, notes) = hashes("", text.as_bytes()).expect(&text);
        assert_eq!(found, ["6fd564bdd6"], "{text}");
        assert!(notes.len() == 1 && notes[0].contains(note), "{notes:?}");
    }
    for (name, error) in [
        ("describe.txt", "kubectl describe"),
        ("cut-off.yaml", "truncated"),
        ("bad-checksum.tgz", "corrupt"),
        ("connection-refused.txt", "error message"),
        ("support-bundle.zip", "storage.yaml"),
    ] {
        let message = hashes(name, &sample(name)).expect_err(name);
        assert!(message.contains(error), "{message}");
    }
}
