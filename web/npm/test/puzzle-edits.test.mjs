import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const stdin = {
  contents: 'export * from "./edits.ts"; export * from "./attempt.ts";',
  resolveDir: fileURLToPath(new URL("../src/puzzle", import.meta.url)),
};
const [{ text }] = buildSync({ stdin, bundle: true, format: "esm", write: false }).outputFiles;
const { Attempt, add, move, placements, remove, rewrite } = await import(
  `data:text/javascript,${encodeURIComponent(text)}`
);

/** Each word is a line. `>` indents it, and `*` selects it. */
function draft(words) {
  const lines = words.split(" ");
  const program = lines.map((line) => line.replace("*", "").replace(">", "  "));
  return { program, selected: lines.findIndex((line) => line.includes("*")) };
}

test("a line enters and leaves each block that it passes", () => {
  const places = [
    "x* if: >a else: b",
    "if: >x* >a else: b",
    "if: >a >x* else: b",
    "if: >a x* else: b",
    "if: >a else: >x* b",
    "if: >a else: x* b",
    "if: >a else: b x*",
  ].map(draft);
  for (const [index, place] of places.entries()) {
    assert.deepEqual(move(place, -1), places[index - 1]);
    assert.deepEqual(move(place, 1), places[index + 1]);
    assert.deepEqual(placements(place), places);
  }
});

test("the last line of a program can leave its block", () => {
  assert.deepEqual(placements(draft("if: >x*")), ["x* if:", "if: >x*", "if: x*"].map(draft));
});

test("a block moves whole and never enters another", () => {
  const places = [
    "x:* >y a if: >b >c else:",
    "a x:* >y if: >b >c else:",
    "a if: >b >c x:* >y else:",
    "a if: >b >c else: x:* >y",
  ].map(draft);
  for (const place of places) assert.deepEqual(placements(place), places);
});

test("a line is added after the selection, and a block after the selected block", () => {
  for (const [before, line, after] of [
    ["a* b", "x", "a x* b"],
    ["if:* >a", "x", "if: >x* >a"],
    ["if: >a* b", "x", "if: >a >x* b"],
    ["if: >a* >b c", "x:", "if: >a >b x:* c"],
    ["if:* >a", "x:", "if: >a x:*"],
    ["a* b", "x:", "a x:* b"],
  ]) {
    assert.deepEqual(add(draft(before), line), draft(after));
  }
});

test("a line that is added after a block's return goes below the block", () => {
  assert.deepEqual(add(draft("if: >a >return* b"), "x"), draft("if: >a >return x* b"));
});

test("removing a condition keeps its lines out of the block above", () => {
  assert.deepEqual(remove(draft("if: >a else:* >b >c d")), draft("if: >a b* c d"));
  assert.deepEqual(remove(draft("if: >a* >b")), draft("if: >b*"));
  assert.deepEqual(remove(draft("a b*")), draft("a*"));
});

test("changing an argument keeps the indentation", () => {
  assert.deepEqual(rewrite(draft("if: >a* b"), "x"), draft("if: >x* b"));
  assert.deepEqual(rewrite(draft("if: >a b*"), "x"), draft("if: >a x*"));
});

test("an edit clears the moves but keeps the breaking order, and undoing it restores the moves", () => {
  const attempt = new Attempt(["a", "b"], ["run"], ["act"]);
  assert.equal(attempt.edit(draft("a b*")), false);
  assert.deepEqual([attempt.moves, attempt.canUndoEdit], [["run"], false]);
  assert.equal(attempt.edit(draft("b a*")), true);
  assert.deepEqual({ ...attempt }, { ...draft("b a*"), moves: [], order: ["act"] });
  attempt.undoEdit();
  assert.deepEqual({ ...attempt }, { ...draft("a* b"), moves: ["run"], order: ["act"] });
  assert.equal(attempt.canUndoEdit, false);
});
