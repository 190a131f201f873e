// Runs the checker on small crates. `cargo xtask test api` builds it and sets KUBELOUPE_API_CHECKER.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const FLAGS = "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --edition=2024";

/** Compares two versions of a crate. Returns the rejected paths, and the JSON for cargo-semver-checks. */
function check(t, released, current) {
  const folder = mkdtempSync(join(tmpdir(), "kubeloupe-api-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [name, input] of Object.entries({ released, current })) {
    const args = ["-", "--crate-name=kubeloupe_x", "--cap-lints=allow", ...FLAGS.split(" "), "-o", join(folder, name)];
    execFileSync("rustdoc", args, { input, env: { ...process.env, RUSTC_BOOTSTRAP: "1" } });
  }
  const args = [process.env.KUBELOUPE_API_CHECKER, join(folder, "current"), join(folder, "released")];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
  const rejected = [...stdout.matchAll(/^kubeloupe_x::(\S+)/gm)].map(([, path]) => path).sort();
  assert.equal(status, rejected.length === 0 ? 0 : 1);
  return { rejected, unhidden: readFileSync(join(folder, "current/unhidden/kubeloupe_x.json"), "utf8") };
}

test("new types that cannot grow are rejected", (t) => {
  const current = `
    pub enum Released { A { a: u8 } }
    pub enum Enum { A }
    pub struct Unit;
    pub struct Tuple(pub u8);
    mod inner { pub struct Fields { pub a: u8 } }
    pub use inner::*;
    #[non_exhaustive] pub enum Open { Closed { a: u8 }, #[non_exhaustive] Open { a: u8 }, Wrapper(u8) }
    #[non_exhaustive] pub struct Marked { pub a: u8 }
    pub struct Opaque { pub a: u8, b: u8 }
    #[doc(hidden)] pub mod internal { pub enum Hidden { A } }
    mod private { pub enum Unreachable { A } }`;
  const { rejected } = check(t, "pub enum Released { A { a: u8 } }", current);
  assert.deepEqual(rejected, ["Enum", "Fields", "Open::Closed", "Tuple", "Unit"]);
});

test("a type can move and be renamed if it keeps an alias", (t) => {
  const released = `
    pub enum E { A { a: S } } pub struct S { pub a: u8 }
    impl S { pub fn new(old: &E) -> S { S { a: 0 } } }`;
  const current = `
    mod moved { pub enum NewE { A { a: NewS } } pub struct NewS { pub a: u8 } }
    pub use moved::{NewE, NewS, NewE as E};
    pub type S = NewS;
    impl NewS { pub fn new(new: &NewE) -> Self { Self { a: 0 } } }`;
  assert.deepEqual(check(t, released, current).rejected, []);
});

test("a struct can gain a type parameter that defaults to the released type", (t) => {
  const released = "pub struct S { pub a: Vec<u8> } pub struct Outer { pub s: S }";
  const current = (type) => `pub struct S<T = ${type}> { pub a: Vec<T> } pub struct Outer<T = u8> { pub s: S<T> }`;
  assert.deepEqual(check(t, released, current("u8")).rejected, []);
  assert.deepEqual(check(t, released, current("i8")).rejected, ["S::a"]);
});

test("changed types of parameters, results, fields and constants are rejected, even if hidden", (t) => {
  const source = (type, attribute) => `
    pub struct A; pub struct B;
    ${attribute} pub fn parameter(a: &${type}) {}
    pub struct S { pub field: Option<${type}>, pub same: u8 }
    impl S { pub fn result(&self) -> ${type} { ${type} } }
    pub enum E { V(${type}) }
    pub const C: ${type} = ${type};`;
  const { rejected, unhidden } = check(t, source("A", ""), source("B", "#[doc(hidden)]"));
  assert.deepEqual(rejected, ["C", "E::V::0", "S::field", "S::result()", "parameter()"]);
  assert.doesNotMatch(unhidden, /doc\(hidden\)/);
});

test("removed items are rejected, unless they were hidden or have an alias", (t) => {
  const released =
    "pub fn removed() {} pub fn renamed() {} #[doc(hidden)] pub fn hidden() {} pub struct S { pub a: u8 }";
  const current = "pub fn other() {} #[doc(hidden)] pub use other as renamed; pub struct S { a: u8 }";
  assert.deepEqual(check(t, released, current).rejected, ["S::a", "removed()"]);
});

test("a removed alias is rejected, although it was hidden", (t) => {
  assert.deepEqual(check(t, "#[doc(hidden)] #[deprecated] pub fn alias() {}", "").rejected, ["alias()"]);
});

test("a type that loses an auto trait through a private field is rejected", (t) => {
  const source = (type) => `pub struct S(${type}); pub enum E { V(S) } pub struct Local(std::rc::Rc<u8>);`;
  assert.deepEqual(check(t, source("u8"), source("std::cell::Cell<u8>")).rejected, ["E", "S"]);
  assert.deepEqual(check(t, source("std::cell::Cell<u8>"), source("u8")).rejected, []);
});
