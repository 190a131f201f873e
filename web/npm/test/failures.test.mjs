// Failures of the system around the CLI: each gives one line and exit code 2.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { fixture, kubeloupe, program } from "./helpers/cli.mjs";

const folder = await mkdtemp(join(tmpdir(), "kubeloupe-failures-"));
after(() => rm(folder, { recursive: true }));

const env = {
  ...process.env,
  NODE: process.execPath,
  CLI: program,
  PLUGIN: program.replace(/cli\.js$/, "kubectl-loupe.js"),
  DUMP: fixture("dumps/stuck-cluster/everything.json"),
  SCENARIO: fixture("../engine/samples/lessons/foreground.yaml"),
};
const linux = { skip: !existsSync("/dev/full") };

function shell(command) {
  const script = `kubeloupe() { "$NODE" $FLAGS "$CLI" "$@"; }; ${command}`;
  return new Promise((resolve) => {
    execFile("sh", ["-c", script], { env, cwd: folder }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });
}

function assertOneLine({ code, stderr }, pattern) {
  assert.equal(code, 2, stderr);
  assert.match(stderr, /^kubeloupe: .*\n$/);
  assert.match(stderr, pattern);
}

test("a full standard output is an error, not a finding", linux, async () => {
  for (const command of ["kubeloupe versions", '"$NODE" "$PLUGIN" --help']) {
    assertOneLine(await shell(`${command} > /dev/full`), /cannot write to standard output: ENOSPC/);
  }
  const { code, stderr } = await shell('kubeloupe diagnose "$DUMP" > /dev/full');
  assert.equal(code, 2);
  assert.equal(stderr.match(/cannot write to standard output/g).length, 1);
  assert.doesNotMatch(stderr, /^\s+at /m);
});

test("a report that is cut short by the file system is an error", linux, async () => {
  assertOneLine(await shell("ulimit -f 1; kubeloupe versions > short.txt"), /cannot write to standard output: EFBIG/);
});

test("a full standard error gives exit code 2, and a closed one is ignored", linux, async () => {
  const full = await shell('kubeloupe diagnose "$DUMP" --json 2> /dev/full');
  assert.equal(full.code, 2);
  assert.ok(JSON.parse(full.stdout).findings.length > 0);
  assert.equal((await shell('kubeloupe diagnose "$DUMP" --json 2>&-')).code, 1);
});

test("standard input that cannot be read is reported", linux, async () => {
  assertOneLine(await shell("kubeloupe diagnose - < ."), /cannot read standard input: EISDIR/);
  assertOneLine(await shell("kubeloupe hash - 0> write-only"), /cannot read standard input: EBADF/);
  assertOneLine(await shell("kubeloupe figure - -o a.svg < ."), /cannot read standard input: EISDIR/);
  assertOneLine(await shell("kubeloupe diagnose - <&-"), /standard input/);
});

test("a read error in the middle of a file is reported", async () => {
  const [path, hook] = [join(folder, "two-chunks.json"), join(folder, "failing-disk.mjs")];
  await writeFile(path, `{"apiVersion": "v1", "items": [${" ".repeat(2 ** 21)}`);
  await writeFile(
    hook,
    `import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    const { readSync } = fs;
    let reads = 0;
    fs.readSync = (...args) => {
      if (args[1].length === 2 ** 20 && ++reads === 2) throw Object.assign(new Error("EIO: i/o error"), { code: "EIO" });
      return readSync(...args);
    };
    syncBuiltinESMExports();`,
  );
  const env = { NODE_OPTIONS: `--import=${pathToFileURL(hook)}` };
  assertOneLine(await kubeloupe(["diagnose", path], { env }), /cannot read .*two-chunks\.json: EIO/);
});

test("a file above the size limit is refused before it is read", async () => {
  const path = join(folder, "huge.json");
  await writeFile(path, "");
  await truncate(path, 2 ** 35);
  for (const command of ["diagnose", "run"]) {
    const { code, stderr } = await kubeloupe([command, path]);
    assert.equal(code, 2);
    assert.match(stderr, /^kubeloupe: .*huge\.json.*(limit of|is larger than)/);
  }
});

test("a figure that cannot be written is reported", linux, async () => {
  const { code, stderr } = await shell('ln -s /dev/full full.json; kubeloupe figure "$SCENARIO" -o full.json');
  assert.equal(code, 2);
  assert.match(stderr, /^kubeloupe: .*full\.json.*ENOSPC.*\n.*\n$/);
});

test("running out of WebAssembly memory is reported", linux, async () => {
  const items = Array.from({ length: 20_000 }, (_, index) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: `${"c".repeat(200)}${index}`, namespace: "a", uid: `u${index}` },
  }));
  await writeFile(join(folder, "large.json"), JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  const limited = "FLAGS=--wasm-max-mem-pages=100; kubeloupe";
  assertOneLine(await shell(`${limited} diagnose large.json`), /needs more memory than WebAssembly can allocate/);
  assertOneLine(await shell(`${limited} graph large.json --lang zh`), /内存超过了 WebAssembly/);
});

test("a text that is too long for a JavaScript string is reported", async () => {
  const path = join(folder, "long.yaml");
  await writeFile(path, "");
  await truncate(path, 2 ** 29);
  assertOneLine(await kubeloupe(["figure", path, "-o", join(folder, "long.svg")]), /maximum length of a JavaScript/);
});

test("an internal error has a stack trace only on request", async () => {
  // Node needs JSON.parse itself while it loads node:http.
  const NODE_OPTIONS = "--import=node:http --import=data:text/javascript,JSON.parse=null";
  assertOneLine(await kubeloupe(["--version"], { env: { NODE_OPTIONS } }), /an internal error occurred \(JSON\.parse/);
  assert.match((await kubeloupe(["--version"], { env: { NODE_OPTIONS, KUBELOUPE_DEBUG: "1" } })).stderr, /^ +at /m);
});
