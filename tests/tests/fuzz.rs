//! Fuzz tests: no input makes a reader panic, hang or allocate without bounds.

use crate::support::{gzip, read_data, sample};
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::scenario::{RunOptions, Until, read_scenario, run_scenario};
use kubeloupe_formats::text::internal::describe_note;
use kubeloupe_formats::text::{Lang, describe_error};

/// A deterministic pseudo-random generator (SplitMix64).
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.next() % bound.max(1) as u64).unwrap_or(0)
    }
}

const TOKENS: &[&[u8]] = &[
    b"{",
    b"}",
    b"[",
    b"]",
    b":",
    b",",
    b"\"",
    b"'",
    b"\n",
    b"\n---\n",
    b"\n...\n",
    b"- ",
    b"&a ",
    b"*a",
    b"<<: *a",
    b"null",
    b"~",
    b"true",
    b"0",
    b"-1",
    b"1e999",
    b"0x10",
    b"|\n",
    b">-\n",
    b"? ",
    b"!!binary ",
    b"%YAML 1.1\n",
    b"\t",
    b"\0",
    b"\xff",
    b"\xef\xbb\xbf",
    b"\xe2\x80\xa8",
    b"items",
    b"metadata",
    b"kind: List\n",
    b"\"items\":[",
    b"ownerReferences",
    b"==== START logs x\n",
    b"Warning: x\n",
    b"2024-05-01T10:00:00Z",
    b"99999999999999999999",
];

/// Returns `input` with some bytes replaced, removed or repeated, or with parser tokens inserted.
fn mutated(input: &[u8], random: &mut Random) -> Vec<u8> {
    let mut bytes = input.to_vec();
    for _ in 0..=random.below(6) {
        let start = random.below(bytes.len() + 1);
        let end = (start + random.below(40)).min(bytes.len());
        match random.below(5) {
            0 => drop(bytes.drain(start..end)),
            1 => {
                let piece = bytes[start..end].to_vec();
                bytes.splice(start..start, piece);
            }
            2 => {
                let byte = random.next().to_le_bytes()[0];
                if let Some(slot) = bytes.get_mut(start) {
                    *slot = byte;
                }
            }
            3 => bytes.truncate(start),
            _ => drop(bytes.splice(start..start, TOKENS[random.below(TOKENS.len())].iter().copied())),
        }
    }
    bytes
}

fn assert_read_or_rejected(bytes: &[u8]) {
    let mut cluster = built_in_cluster(37);
    match read_dump(
        &[Source { name: "input", bytes }],
        &mut cluster,
        &Options::default(),
    ) {
        Ok(dump) => {
            for note in &dump.notes {
                for lang in Lang::ALL {
                    assert!(!describe_note(note, &cluster, lang).is_empty());
                }
            }
        }
        Err(error) => {
            for lang in Lang::ALL {
                assert!(describe_error(&error, lang).contains("input"));
            }
        }
    }
}

#[test]
fn mutated_dumps_are_read_or_rejected() {
    let mut random = Random(1);
    let stuck_dump = read_data("dumps/stuck-cluster/short.yaml");
    let inputs = [
        read_data("cases/62-cluster-info-dump-stream.json"),
        read_data("cases/64-warnings-mixed-in.yaml.txt"),
        read_data("cases/65-typed-lists-and-list-lookalikes.podlist.json"),
        read_data("cases/67-anchors-and-aliases.yaml"),
        read_data("cases/69-missing-uid-and-nulls.yaml"),
        read_data("cases/22-crd-waits-for-instance-finalizer.yaml"),
        stuck_dump[..6_000].to_vec(),
    ];
    for round in 0..2_000 {
        let input = &inputs[round % inputs.len()];
        assert_read_or_rejected(&mutated(input, &mut random));
    }
}

#[test]
fn random_token_sequences_are_read_or_rejected() {
    let mut random = Random(2);
    for _ in sample(0..2_000, 3) {
        let mut bytes = Vec::new();
        for _ in 0..random.below(60) {
            bytes.extend_from_slice(TOKENS[random.below(TOKENS.len())]);
        }
        assert_read_or_rejected(&bytes);
    }
    for token in TOKENS {
        assert_read_or_rejected(&token.repeat(3_000));
        let nested = [b"{\"items\":[".repeat(5_000), token.to_vec()].concat();
        assert_read_or_rejected(&nested);
    }
}

#[test]
fn mutated_scenarios_are_read_or_rejected() {
    let mut random = Random(3);
    let inputs = [
        "fixtures/namespace.yaml",
        "fixtures/graph.yaml",
        "fixtures/definition.yaml",
    ]
    .map(|name| read_data(&format!("tests/{name}")));
    let mut readable_count = 0;
    for round in 0..1_500 {
        let bytes = mutated(&inputs[round % inputs.len()], &mut random);
        let mut loader = |_: &str| Err("there are no files".to_owned());
        match read_scenario(
            Source {
                name: "input",
                bytes: &bytes,
            },
            &mut loader,
            Limits::default(),
        ) {
            Err(error) => assert!(describe_error(&error, Lang::En).contains("input")),
            Ok(mut scenario) => {
                readable_count += 1;
                scenario.max_steps = scenario.max_steps.min(20_000);
                if scenario.until == Until::Quiescent {
                    let result = run_scenario(&scenario, RunOptions::default());
                    assert!(result.to_json().starts_with("{\"kubeloupe\":\"v1\""));
                }
            }
        }
    }
    assert!(readable_count > 100, "{readable_count}");
}

#[test]
fn random_durations_do_not_panic() {
    let mut random = Random(4);
    for _ in 0..20_000 {
        let tokens = ["1", "9", ".", "s", "m", "h", "µ", "n", "-", "+", " ", "00"];
        let text: String = (0..random.below(12))
            .map(|_| tokens[random.below(tokens.len())])
            .collect();
        let _ = parse_duration(&text);
    }
}

/// Reads `bytes` in slices of `slice_size` bytes, and describes the result or the error.
fn read_in_slices(bytes: &[u8], slice_size: usize) -> String {
    let options = Options {
        limits: Limits::default().with(Limit::UnpackedBytes, 4 << 20),
        ..Options::default()
    };
    let mut reader = DumpReader::new(built_in_cluster(37), options);
    reader.add_from_folder("found", bytes);
    reader.add("given", bytes);
    while reader.advance(slice_size).is_ok_and(|progress| !progress.done) {}
    let (_, dump) = reader.finish();
    match dump {
        Ok(dump) => format!("{:?} {:?}", dump.objects, dump.notes),
        Err(error) => error.to_string(),
    }
}

#[test]
fn mutated_archives_give_the_same_result_for_any_slice_size() {
    let mut random = Random(5);
    let text = read_data("cases/62-cluster-info-dump-stream.json");
    let gzipped = gzip(&text);
    // A tar archive with one entry. The checksum is the sum of all header bytes.
    let mut archive = vec![0; 512];
    archive[..6].copy_from_slice(b"a.json");
    archive[124..136].copy_from_slice(format!("{:011o}\0", text.len()).as_bytes());
    archive[148..156].copy_from_slice(b"        ");
    archive[156] = b'0';
    archive[257..265].copy_from_slice(b"ustar\x0000");
    let sum: u32 = archive.iter().map(|&byte| u32::from(byte)).sum();
    archive[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    archive.extend_from_slice(&text);
    archive.resize(archive.len().next_multiple_of(512) + 1024, 0);
    let utf16: Vec<u8> = format!("\u{feff}{}", str::from_utf8(&text).expect("the case is text"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let inputs = [text, gzipped, archive, utf16];
    for round in sample(0..400, 3) {
        let bytes = mutated(&inputs[round % inputs.len()], &mut random);
        let unsliced_result = read_in_slices(&bytes, usize::MAX);
        for slice_size in [7, 1_000] {
            assert_eq!(
                read_in_slices(&bytes, slice_size),
                unsliced_result,
                "round {round}, slices of {slice_size}"
            );
        }
    }
}

#[test]
fn json_syntax_errors_agree_with_serde_json() {
    let mut random = Random(6);
    let text = br#"{"kind":"List","apiVersion":"v1","items":[{"a":[1,{"b":null}]},{"c":"d"},3],"metadata":{"x":-1.5e3}}"#;
    let (mut valid_count, mut truncated_count) = (0, 0);
    for _ in 0..3_000 {
        let bytes = mutated(text, &mut random);
        // Only compare inputs that look like a single document. Others are read as a stream of documents.
        if bytes.first() != Some(&b'{') || bytes.get(1) != Some(&b'"') || bytes.last() != Some(&b'}') {
            continue;
        }
        let parsed = serde_json::from_slice::<serde_json::Value>(&bytes);
        let actual = read_in_slices(&bytes, usize::MAX);
        if parsed.is_ok() {
            valid_count += 1;
            let is_parsed = !actual.contains("syntax error") && !actual.contains("unexpected end of input");
            assert!(is_parsed, "{}: {actual}", String::from_utf8_lossy(&bytes));
        } else if parsed.is_err_and(|error| error.is_eof()) {
            truncated_count += 1;
            // An error message starts with the name of its source. `read_in_slices` adds the source named `given` as a
            // file that must be valid.
            assert!(
                actual.starts_with("given"),
                "{}: {actual}",
                String::from_utf8_lossy(&bytes)
            );
        }
    }
    assert!(
        valid_count > 50 && truncated_count > 20,
        "{valid_count} {truncated_count}"
    );
}
