// Runs the scripts in tests/scripts with real kubectl, each in an empty cluster, and rewrites their output.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { parseAllDocuments } from "yaml";
import type { Binaries } from "./binaries.ts";
import { QUIET_SECONDS as RESYNC_SECONDS, registerNodes, withControlPlane } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { DRIVER, manifest } from "./manifests.ts";

/** A script mostly waits, so several control planes share the cores. */
const PARALLEL_SCRIPTS = 8;
/** Longer than the 2 s that a Pod takes to stop. The replay uses the same time. */
const QUIET_SECONDS = 4;
const COMMAND = /^\$ (.*<<'EOF'\n[\s\S]*?\nEOF|.*)$/gm;

/** The output of the command that the manual recommends for a dump, with the custom kinds added as it says. */
async function takeDump(plane: ControlPlane, folder: string): Promise<Buffer> {
  const manual = readFileSync(join(folder, "../../docs/inputs.md"), "utf8");
  const command = /^(kubectl get all,.*) > dump\.json$/m.exec(manual)?.[1];
  if (!command) throw new Error("docs/inputs.md has no command that writes dump.json.");
  const customKinds = await plane.kubectl(["get", "crd", "-o", "jsonpath={range .items[*]},{.metadata.name}{end}"]);
  const dump = await plane.shell(command.replace(" -A ", `${customKinds} -A `), "admin");
  return gzipSync(JSON.stringify(JSON.parse(dump)));
}

async function recordScript(plane: ControlPlane, folder: string, file: string): Promise<void> {
  const read = (name: string) => readFileSync(resolve(folder, name), "utf8");
  const objects = async () => {
    const lines = (await plane.shell(read("final-objects.sh"), "admin")).trim().split("\n");
    return lines.map((line) => line.trim().replaceAll(/ +/g, " ")).filter((line) => !/^\w+ kube-/.test(line));
  };
  plane.runsScripts = true;
  await plane.kubectl(["wait", "--for=create", "serviceaccount/default", "--timeout=4m"]);
  const start: { kind: string }[] = parseAllDocuments(read("cluster.yaml")).map((document) => document.toJS());
  const driver = manifest("storage.k8s.io/v1", "CSIDriver", { name: DRIVER }, { spec: { attachRequired: true } });
  await plane.create([driver, ...start.filter(({ kind }) => kind !== "Node")]);
  await registerNodes(
    plane,
    start.filter(({ kind }) => kind === "Node"),
  );
  await plane.settle(QUIET_SECONDS);
  const before = await objects();

  // The files that a script writes stay out of the checkout.
  mkdirSync(plane.path("files"));
  let transcript = `# Recorded with Kubernetes ${await plane.version()}.\n\n`;
  for (const [, command = ""] of read(file).matchAll(COMMAND)) {
    if (command === "dump") {
      writeFileSync(resolve(folder, file.replace(/txt$/, "json.gz")), await takeDump(plane, folder));
      transcript += "$ dump\n";
      continue;
    }
    if (command === "state") {
      let state = await plane.shell(read("state.sh"), "admin");
      // After a conflict, the binder leaves a new claim for its next resync.
      const pendingClaims = state.match(/^PersistentVolumeClaim \S+ +Pending/gm) ?? [];
      if (pendingClaims.some((claim) => !transcript.includes(claim.replaceAll(/ +/g, " ")))) {
        await plane.settle(RESYNC_SECONDS);
        state = await plane.shell(read("state.sh"), "admin");
      }
      transcript += `$ state\n${state.replaceAll(/ \w+=0?(?=\s)/g, "").replaceAll(/ +(?= )| +$/gm, "")}`;
      continue;
    }
    const output = await plane.shell(`cd ~/files; { ${command}\n} 2>&1 || echo "[exit $?]"`, "admin");
    transcript += `${`$ ${command}\n${output}`.trimEnd()}\n`;
    if (!/^(kubectl get|sleep)/.test(command)) await plane.settle(QUIET_SECONDS);
  }
  const added = (await objects()).filter((line) => !before.includes(line)).map((line) => `#   ${line}\n`);
  writeFileSync(resolve(folder, file), `${transcript}\n# Final objects:\n${added.sort().join("")}`);
  console.log(`Recorded ${file}`);
}

/** Records the scripts whose paths match `pattern`. */
export async function recordScripts(
  binaries: Binaries,
  scratch: string,
  folder: string,
  pattern: RegExp,
): Promise<void> {
  const all = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const files = all.filter((file) => file.endsWith(".txt") && pattern.test(file));
  if (files.length === 0) throw new Error(`No script in ${folder} matches ${pattern}.`);
  await recordFiles(binaries, scratch, folder, files);
}

/** Records each file in a cluster of its own. A relative path starts at `folder`, which is tests/scripts. */
export async function recordFiles(binaries: Binaries, scratch: string, folder: string, files: string[]): Promise<void> {
  const queue = files.values();
  // Starting a control plane takes a whole core, which would disturb the timing of the running scripts.
  let started: Promise<void> = Promise.resolve();
  const work = async (slot: number) => {
    for (const file of queue) {
      const earlier = started;
      let release = () => {};
      started = new Promise((resolve) => {
        release = resolve;
      });
      await earlier;
      await withControlPlane(binaries, `${scratch}-${slot}`, (plane) => {
        release();
        return recordScript(plane, folder, file);
      });
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_SCRIPTS }, (_, slot) => work(slot)));
}
