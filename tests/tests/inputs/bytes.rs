//! Builds the bytes of the inputs that the test cases in `tests/inputs/*.json` describe.

use crate::support::{gzip, json_list, read_data};
use serde_json::Value;

pub(super) struct Input {
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
    /// The file was found in a folder instead of being named by the user.
    pub(super) is_from_folder: bool,
}

pub(super) fn build_input(spec: &Value) -> Input {
    let bytes = if let Some(entries) = spec["tar"].as_array() {
        tar(entries)
    } else if let Some(file) = spec["file"].as_str() {
        read_data(file)
    } else {
        let text = spec["text"]
            .as_str()
            .expect("an input has text, file or tar")
            .as_bytes();
        let repeat_count = spec["times"].as_u64().unwrap_or(1);
        text.repeat(usize::try_from(repeat_count).expect("a small number"))
    };
    let bytes = json_list(&spec["as"]).iter().fold(bytes, |bytes, operation| {
        transform(bytes, operation.as_str().expect("a transformation is a string"))
    });
    Input {
        name: spec["name"]
            .as_str()
            .or(spec["file"].as_str())
            .unwrap_or("input")
            .to_owned(),
        bytes,
        is_from_folder: spec["found"] == true,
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
        let (type_flag, content) = if entry["link"].is_string() {
            (b'2', Vec::new())
        } else if entry["folder"] == true {
            (b'5', Vec::new())
        } else if entry["device"] == true {
            (b'3', Vec::new())
        } else {
            (b'0', build_input(entry).bytes)
        };
        if entry["pax"] == true {
            let length = " path=\n".len() + name.len();
            let digits = (length + 2).to_string().len();
            let record = format!("{} path={name}\n", length + digits);
            archive.extend(tar_entry("records", b'x', record.as_bytes()));
            archive.extend(tar_entry("shortened", type_flag, &content));
        } else if entry["gnu"] == true {
            archive.extend(tar_entry("././@LongLink", b'L', format!("{name}\0").as_bytes()));
            archive.extend(tar_entry(&name[..20], type_flag, &content));
        } else {
            archive.extend(tar_entry(name, type_flag, &content));
        }
    }
    archive.extend([0; 1024]);
    archive
}

fn tar_entry(name: &str, type_flag: u8, content: &[u8]) -> Vec<u8> {
    let mut header = [0; 512];
    let mut put = |offset: usize, text: &[u8]| header[offset..offset + text.len()].copy_from_slice(text);
    match name.len() {
        0..100 => put(0, name.as_bytes()),
        _ => {
            let slash_index = name.rfind('/').expect("a long name has a folder");
            put(345, &name.as_bytes()[..slash_index]);
            put(0, &name.as_bytes()[slash_index + 1..]);
        }
    }
    put(100, b"0000644\0");
    put(124, format!("{:011o}\0", content.len()).as_bytes());
    put(148, b"        ");
    put(156, &[type_flag]);
    put(257, b"ustar\x0000");
    let sum: u32 = header.iter().map(|&byte| u32::from(byte)).sum();
    header[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    let padding = content.len().next_multiple_of(512) - content.len();
    [&header, content, &vec![0; padding]].concat()
}
