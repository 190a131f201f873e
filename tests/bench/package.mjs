// Times one forecast on 24,000 objects as a whole Node process, for each built package that is named.
// Usage: package.mjs DUMP_TO_WRITE DIST…
import { spawnSync } from "node:child_process";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

const RUNS = 5;
const REPORT_USAGE = `data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.resourceUsage())))`;

/** 2,000 copies of a recorded Deployment, each with a ReplicaSet and 10 pods, in 20 namespaces. */
function cluster() {
  const recorded = new URL("../dumps/full-cluster/everything.json.gz", import.meta.url);
  const { items } = JSON.parse(gunzipSync(readFileSync(recorded)));
  const pod = items.find(({ metadata }) => metadata.name === "web-67cd7f8d8f-cs8ll");
  const owner = (object) => items.find(({ metadata }) => metadata.uid === object.metadata.ownerReferences[0].uid);
  return Array.from({ length: 2000 }, (_, index) => {
    const copy = (original, suffix = "") => {
      const json = JSON.stringify(original)
        .replaceAll('"web', `"web${index}`)
        .replaceAll('"store"', `"team${index % 20}"`)
        .replace(/"uid":"\w{8}/g, `"uid":"${String(index).padStart(8, "0")}`)
        .replace(/(eplicas":)3/g, (_, key) => `${key}10`);
      const object = JSON.parse(json);
      object.metadata.name += suffix;
      object.metadata.uid += suffix;
      return object;
    };
    return [copy(owner(owner(pod))), copy(owner(pod)), ...[..."0123456789"].map((digit) => copy(pod, digit))];
  }).flat();
}

function measure(dist, dump, question) {
  const args = ["--import", REPORT_USAGE, join(dist, "cli.js"), "forecast", dump, ...question.split(" ")];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", stdio: ["ignore", "ignore"] });
  if (status !== 0) throw new Error(stderr);
  const usage = JSON.parse(stderr.trim().split("\n").at(-1));
  return { seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6, megabytes: usage.maxRSS / 1024 };
}

const [dump, ...packages] = process.argv.slice(2);
writeFileSync(dump, JSON.stringify({ apiVersion: "v1", items: cluster(), kind: "List" }, null, 4));
console.log(`${(statSync(dump).size / 1e6).toFixed(0)} MB of JSON; medians of ${RUNS} alternating runs`);
for (const question of ["--delete deploy/team7/web7 --cascade background", "--delete deploy/team7/web7"]) {
  const runs = Array.from({ length: RUNS }, () => packages.map((dist) => measure(dist, dump, question)));
  console.log(question);
  for (const [index, dist] of packages.entries()) {
    const median = (key) => runs.map((run) => run[index][key]).sort((a, b) => a - b)[RUNS >> 1];
    console.log(`  ${median("seconds").toFixed(2)} s CPU  ${median("megabytes").toFixed(0)} MiB  ${dist}`);
  }
}
