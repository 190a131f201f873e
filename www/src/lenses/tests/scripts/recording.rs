//! Reads the recorded scripts, and compares output with them.

use crate::lenses::tests::SCRIPTS;
use regex_lite::Regex;
use std::fs;
use std::sync::LazyLock;

/// The columns that may differ or be missing.
const PERMITTED_COLUMNS: [&str; 10] = [
    "AGE",
    "SECRETS",
    "CREATED AT",
    "DURATION",
    "LAST SEEN",
    "RESTARTS",
    "NODE",
    "IP",
    "NOMINATED NODE",
    "READINESS GATES",
];
/// The other permitted differences: a name, a pattern, and the text that replaces it on both sides.
const PERMITTED_TEXT: [(&str, &str, &str); 9] = [
    ("UIDs", r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    ("generated names", r"-[bcdfghjklmnpqrstvwxz24-9]{5}\b", "-*"),
    ("IP addresses", r"10\.(96|244)\.\d+\.\d+", "IP"),
    ("the age of an Event", r"^\d\w* (Normal|Warning) ", "$1 "),
    ("the minute of a scheduled Job", r"-\d{8}\b", "-MINUTE"),
    ("node ports", r":3\d{4}/", ":PORT/"),
    (
        "the progress of a rollout or a drain",
        r"^([Ww]aiting for|evicting pod|error when evicting) .*",
        "",
    ),
    (
        "the deprecation of Endpoints",
        r"^Warning: v1 Endpoints is deprecated.*",
        "",
    ),
    (
        "the line that says that a list is empty",
        r"^No resources found.*",
        "",
    ),
];

/// The sorted lines of an output, without the permitted differences. Each cell of a table gets its heading.
pub fn comparable(output: &str) -> Vec<String> {
    static PATTERNS: LazyLock<[(Regex, &str); PERMITTED_TEXT.len()]> =
        LazyLock::new(|| PERMITTED_TEXT.map(|(_, pattern, text)| (Regex::new(pattern).unwrap(), text)));
    let (mut lines, mut header) = (Vec::new(), "");
    for line in output.lines() {
        if line.is_empty() || line.starts_with("NAME") && line.contains("   ") {
            header = line;
            continue;
        }
        let (mut rest, mut cells) = (line, Vec::new());
        for heading in header.rsplit("  ").map(str::trim).filter(|cell| !cell.is_empty()) {
            let start = heading.as_ptr() as usize - header.as_ptr() as usize;
            let (before, cell) = rest.split_at(start.min(rest.len()));
            if !PERMITTED_COLUMNS.contains(&heading) {
                cells.insert(0, format!("{heading}={}", cell.trim()));
            }
            rest = before;
        }
        let line = Vec::from_iter(rest.split_whitespace()).join(" ") + &cells.join(" ");
        let replace =
            |line: String, (pattern, text): &(Regex, &str)| pattern.replace_all(&line, *text).into_owned();
        lines.push(PATTERNS.iter().fold(line, replace));
    }
    lines.retain(|line| !line.is_empty());
    lines.sort();
    lines
}

pub struct Script {
    pub name: String,
    /// Each command, and what it printed.
    pub commands: Vec<(String, String)>,
    pub final_objects: Vec<String>,
}

pub fn scripts(folder: &str) -> Vec<Script> {
    scripts_in(SCRIPTS, folder)
}

pub fn scripts_in(root: &str, folder: &str) -> Vec<Script> {
    let paths = fs::read_dir(format!("{root}/{folder}"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let mut paths = Vec::from_iter(paths.filter(|path| path.extension().is_some_and(|end| end == "txt")));
    paths.sort();
    let scripts = paths.iter().map(|path| {
        let text = fs::read_to_string(path).unwrap();
        let (commands, objects) = text
            .split_once("\n# Final objects:\n")
            .expect("the script is recorded");
        let commands = commands.split("\n$ ").skip(1).map(|entry| {
            let end = entry.find("\nEOF").map(|start| start + 4).or(entry.find('\n'));
            let (command, output) = entry.split_at(end.unwrap_or(entry.len()));
            (command.to_owned(), output.to_owned())
        });
        Script {
            name: format!("{folder}{}", path.file_stem().unwrap().display()),
            commands: commands.collect(),
            final_objects: comparable(&objects.replace('#', "")),
        }
    });
    scripts.collect()
}

pub fn difference(real: &[String], simulated: &[String]) -> Option<String> {
    let only = |own: &[String], other: &[String]| {
        let count = |lines: &[String], line| lines.iter().filter(|found| *found == line).count();
        Vec::from_iter(
            own.iter()
                .filter(|line| count(own, *line) > count(other, *line))
                .cloned(),
        )
    };
    (real != simulated).then(|| {
        format!(
            "\n  real: {:?}\n  simulated: {:?}",
            only(real, simulated),
            only(simulated, real)
        )
    })
}
