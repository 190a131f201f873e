//! Errors in puzzle files name their line, their field and a remedy.

use super::{puzzle_text, source};
use crate::is_puzzle;
use crate::level::Level;

/// Replaces `from` with `to` in the first built-in puzzle. Asserts that the error starts with `expected` and is on the
/// line that contains `marker`.
#[track_caller]
fn assert_error((from, to): (&str, &str), marker: &str, expected: &str) {
    let text = puzzle_text(1).replacen(from, to, 1);
    let line = text.lines().position(|line| line.contains(marker)).unwrap() + 1;
    let error = Level::read(source(&text)).err().unwrap().to_string();
    assert!(
        error.starts_with(&format!("puzzle.yaml:{line}: {expected}")),
        "line {line}: {error}"
    );
}

#[test]
fn program_error_reports_its_line() {
    let typo_message =
        "puzzle.program: Unknown line `cloud.Ensur(bucket)`. Did you mean `cloud.Ensure(bucket)`?";
    assert_error(("cloud.Ensure(", "cloud.Ensur("), "Ensur(", typo_message);
    assert_error(
        ("      db = cache.Get(orders)", "      print(1)"),
        "print",
        "puzzle.fixes[0]: Unknown line `print(1)`.",
    );
    assert_error(
        ("        db = api.Get", "        db = apy.Get"),
        "apy",
        "puzzle.wrongFixes[0].program: Unknown line",
    );
    assert_error(
        ("    cloud.Ensure(bucket)", "    expectations.Add()"),
        "expectations",
        "puzzle.program: Unknown line",
    );
    assert_error(
        ("    if db is missing", "      if db is missing"),
        "is missing",
        "puzzle.program: This line is indented",
    );
    assert_error(
        ("      return", "      if db is missing:"),
        "      if db is missing:",
        "puzzle.program: Blocks do not nest",
    );
    assert_error(
        ("    - return", "    - retrun"),
        "retrun",
        "puzzle.palette[5]: Unknown line",
    );
}

#[test]
fn program_errors_suggest_specific_remedies() {
    let call_after_colon = (
        "    if db is missing: return",
        "    if db is missing: cloud.Delete(bucket)",
    );
    assert_error(
        call_after_colon,
        ": cloud",
        "puzzle.program: Unknown line `if db is missing: cloud.Delete(bucket)`. Only `return`",
    );
    let empty_block = (
        "    if db is missing: return",
        "\n    # A comment\n    if db is missing: # Another",
    );
    assert_error(empty_block, "Another", "puzzle.program: This `if` has no effect.");
    assert_error(
        ("  fixes:", "  fixes:\n    - [return]"),
        "[return]",
        "puzzle.fixes[0]: A program is one string.",
    );
}

#[test]
fn unremoved_finalizer_and_overlong_name_are_rejected() {
    assert_error(
        ("[delete]", "[addFinalizer, delete]"),
        "actions",
        "puzzle.actions: Nobody removes `example.com/backup`",
    );
    let long_name = format!("name: {}", "a".repeat(59));
    assert_error(
        ("name: orders", &long_name),
        "aaa",
        "objects[0].metadata.name: The name and the namespace have more",
    );
}

#[test]
fn field_error_reports_its_line() {
    assert_error(
        ("fault:", "faults:"),
        "faults",
        "puzzle.faults: unknown field `faults`",
    );
    assert_error(
        ("goal: leakedBucket", "goal: leak"),
        "goal:",
        "puzzle.goal: unknown variant `leak`",
    );
    assert_error(
        ("variable: db", "variable: child"),
        "variable",
        "puzzle.variable: Use 1 to 12 lowercase letters",
    );
    assert_error(
        ("[delete]", "[delete, reuseName]"),
        "actions",
        "puzzle.actions: This requires `puzzle.child`.",
    );
    assert_error(
        ("[delete]", "[edit, edit, edit, edit, delete]"),
        "actions",
        "puzzle.actions: The list has 5 entries",
    );
}

#[test]
fn unused_scenario_fields_and_unsuitable_objects_are_rejected() {
    assert_error(
        ("objects:", "until: 5s\nobjects:"),
        "until",
        "until: This field has no effect in a puzzle.",
    );
    assert_error(
        ("name: orders", "name: Orders"),
        "Orders",
        "objects[0].metadata.name: The API server refuses",
    );
    let built_in_kind = ("example.com/v1\n    kind: Database", "v1\n    kind: Secret");
    assert_error(
        built_in_kind,
        "- apiVersion",
        "objects: A puzzle needs exactly one object",
    );
}

#[test]
fn input_beyond_the_limits_is_rejected() {
    let extra_lines = "    return\n".repeat(9) + "  palette:";
    assert_error(
        ("  palette:", &extra_lines),
        "db = cache",
        "puzzle.program: The program has 17 lines, and the limit is 16.",
    );
    let oversized_text = puzzle_text(1) + &"#\n".repeat(40_000);
    assert!(
        Level::read(source(&oversized_text))
            .err()
            .unwrap()
            .to_string()
            .contains("larger than 64 KiB")
    );
}

#[test]
fn puzzles_are_recognized_in_yaml_and_json() {
    assert!(
        is_puzzle(&puzzle_text(1).replace('\n', "\r\n")) && is_puzzle(r#"{"kubeloupe":"v1","puzzle":{}}"#)
    );
    assert!(!is_puzzle("title: A puzzle\nlesson:\n  puzzle: 1\n") && !is_puzzle(r#"{"title":"puzzle"}"#));
}
