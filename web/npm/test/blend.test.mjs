import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const entryPoints = [fileURLToPath(new URL("../src/stage/blend.ts", import.meta.url))];
const [{ text }] = buildSync({ entryPoints, format: "esm", write: false }).outputFiles;
const { blend } = await import(`data:text/javascript,${encodeURIComponent(text)}`);

const rect = (width, fill = "panel") => ({ type: "rect", x: 0, y: 0, width, height: 20, radius: 0, fill });
const label = (text) => ({ type: "text", x: 0, y: 0, size: 13, fill: "ink", text });
const group = (key, x, y, more = {}) => ({ key, x, y, shapes: [rect(20)], ...more });
const drawing = (...groups) => ({ width: 400, height: 400, groups });

/** The sprite of the group `item` at a moment. */
function item(from, to, progress, elapses = false) {
  const sprite = blend(from, to, elapses)(progress).find(({ group }) => group.key === "item");
  return { ...sprite, place: [Math.round(sprite.x), Math.round(sprite.y)] };
}

test("a group that keeps its key moves, in a straight line or along its curve", () => {
  const from = drawing(group("item", 0, 0));
  assert.deepEqual(item(from, drawing(group("item", 100, 0)), 0.5).place, [50, 0]);
  assert.deepEqual(item(from, drawing(group("item", 100, 0, { via: [60, 90] })), 0.5).place, [50, 40]);
});

test("a group travels from its origin and to its destination, and otherwise fades", () => {
  const box = group("box", 100, 200, { shapes: [rect(60)] });
  const [without, travelling] = [drawing(box), drawing(box, group("item", 0, 0, { from: "box", to: "box" }))];
  assert.deepEqual(item(without, travelling, 0).place, [120, 200]);
  assert.deepEqual(item(travelling, without, 1).place, [120, 200]);
  const plain = drawing(box, group("item", 0, 0));
  assert.deepEqual([item(without, plain, 0).opacity, item(without, plain, 1).opacity], [0, 1]);
  assert.deepEqual([item(plain, without, 0).opacity, item(plain, without, 1).opacity], [1, 0]);
});

test("while time elapses, bars, dials and countdowns run, and colours wait for the end", () => {
  const state = (width, fill, text, fraction) =>
    drawing(group("item", 0, 0, { shapes: [rect(width, fill), label(text)], dials: [{ radius: 5, fraction }] }));
  const [from, to] = [state(0, "kept", "web-1: 300 s", 1), state(80, "deleted", "web-1: 100 s", 0)];
  const { shapes, dials } = item(from, to, 0.25, true).group;
  assert.deepEqual([shapes[0].width, shapes[0].fill, shapes[1].text], [20, "kept", "web-1: 250 s"]);
  assert.equal(dials[0].fraction, 0.75);
  const changed = item(from, to, 0.25).group.shapes;
  assert.deepEqual([changed[0].fill, changed[1].text], ["deleted", "web-1: 100 s"]);
});

test("digits in a name do not count", () => {
  const [from, to] = ["web-1", "web-9"].map((name) => drawing(group("item", 0, 0, { shapes: [label(name)] })));
  assert.equal(item(from, to, 0.5, true).group.shapes[0].text, "web-1");
});

test("a fading group keeps its depth, and a travelling one is in front", () => {
  const from = drawing(group("frame:old", 0, 0), group("token", 0, 0, { to: "node" }), group("node", 0, 0));
  const sprites = blend(from, drawing(group("frame:new", 0, 0), group("node", 0, 0)), false)(0.1);
  assert.deepEqual(
    sprites.map(({ group }) => group.key),
    ["frame:old", "frame:new", "node", "token"],
  );
});

test("the Leases of a large cluster change only at keyframes", () => {
  const leases = (length, width) => ({
    groups: Array.from({ length }, (_, x) => ({ key: `lease:${x}`, x, y: 0, shapes: [{ type: "rect", width }] })),
  });
  const halfway = (count) => blend(leases(count, 0), leases(count, 10), true)(0.5)[0].group.shapes[0].width;
  assert.deepEqual([halfway(18), halfway(120)], [5, 0]);
});
