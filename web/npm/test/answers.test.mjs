// Each report starts with the answer. The inputs follow public reports, with made-up objects.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const names = readdirSync(fixture("reports"));

/** Runs a command, in which `221` or `220.control` stands for the file of that case. */
async function report(command) {
  const toFile = (word) => {
    const [, number, part = ""] = /^([23]\d\d)(\.\w+)?$/.exec(word) ?? [];
    const name = number && names.find((name) => new RegExp(`^${number}-[a-z\\d-]+${part}\\.\\w+$`).test(name));
    return name ? fixture(`reports/${name}`) : word;
  };
  const { code, stdout, stderr } = await kubeloupe(command.split(" ").map(toFile));
  return { code, text: (stdout + stderr).replaceAll("\\", "") };
}

/** The command, its exit code, what its Markdown must say, and what it must not. */
const CASES = [
  ["forecast 284 --drain n1 --timeout 10s", 0, /needs 6 ready and has 6/, /has 7/],
  ["run 285", 0, /decides to delete.*to ResourceSet proxy-v2\.\s.*deletes DaemonSet/s],
  ["run 285 --kubernetes 1.34", 0, /decides to delete.*to ResourceSet proxy-v2\.\s.*status 409/s],
  ["run 303", 0, /Was down for [56] min.*Assumed: Secret default\/web-login exists/s],
  ["run 307", 0, /Deployment.*web/, /does not exist/],
  ["run 310", 0, /waited 100 min/],
  ["run 288", 0, /hello.*no controller/s],
  [
    "hash 220 220.manifest --explain",
    0,
    /^# .*\n\nApplying .* replaces its pods.*image.* returns to web-77d6cd5f4c \(revision 2\)/,
  ],
  ["hash 220 220.control", 0, /^# .*\n\nApplying .* replaces no pod/],
  ["hash 228", 0, /6cb589df59.*label 6cb589df59 matches.*starts no rollout/s],
  ["hash 229", 0, /1\.28 \| 7fcb687d99 \| dns-7fcb687d99/],
  ["diagnose 221", 1, /^# .*\n\n## 1\. .*about 2h ago.*kube-controller-manager.*kubectl delete pods/s, / yet/],
  [
    "diagnose 222",
    1,
    /taint eviction controller has not evicted pods from Node w3.*repair.*10m ago/s,
    /Restore the node/,
  ],
  ["diagnose 223", 1, /Node w3 is unreachable.*should have become Unknown 50 seconds/s],
  [
    "diagnose 231",
    1,
    /appears to be edited.*\/finalize/s,
    /## 2\.|nothing else blocks|Some resources.*Some resources/s,
  ],
  ["diagnose 233 233.listed", 0, /If a list is empty, those owners are gone.* -A -o json/s],
  ["forecast 224 --drain w1", 0, /refuses to drain w1.*clinic\/debug.*PodDisruptionBudget clinic\/web/s],
  ["forecast 224 --drain w1 --force --ignore-daemonsets", 0, /--force.*never ends.*PodDisruptionBudget clinic\/web/s],
  [
    "forecast 224 --drain w1 --force --disable-eviction --grace-period 5",
    0,
    /ends after 5s.*Nothing replaces the pod/s,
  ],
  ["forecast 224 --drain w1 --pod-selector app=none", 0, /evicts 0 pods/],
  ["forecast 224 --drain w1 --pod-selector a=(", 2, /not a valid value of the drain's --pod-selector/],
  ["forecast 224 --drain w1 --timeout banana", 2, /--timeout. Use a value such as 5m/],
  ["forecast 224 --drain w1 --force --timeout 1s", 0, /fails after.*gives up at its timeout of 1s/s],
  ["forecast 224 pod/debug --force", 2, /--force applies only to a drain/],
  ["forecast 224 pod/debug --accept debug", 2, /does not name a limit and an object/],
  ["forecast 230 --drain w1", 2, /no object of that kind was read; add the kind/, /cp1/],
  ["forecast 230 --drain cp1", 2, /no object of that kind was read/],
  ["forecast 230 node/cp1", 2, /no object of that kind was read/],
  [
    "forecast 232 --drain server-0",
    0,
    /the only node is cordoned/,
    /claims|only node is cordoned.*only node is cordoned/s,
  ],
  ["run 225", 0, /^# .*\n\nReplicaSet shop\/web has 7 of 10 pods.*FailedCreate.*exceeded quota/s],
  ["run 225 --trace", 0, /## Trace.*stops expecting/s],
  ["run 226", 0, /\| Pod shop\/trial \|.*At 60[.\d]*s, ReplicaSet shop\/cache adopts Pod shop\/trial/],
  [
    "run 227",
    0,
    /\| Deployment feeds\/loader \| orphaned .*leaves out the reference .* to Deployment feeds\/runner/,
    /maxSurge/,
  ],
  ["run 234", 0, /Steady state/, /is unfinished/],
  [
    "run 235",
    0,
    /^# .*\n\nThe drain of w1 never ends.*PodDisruptionBudget clinic\/web.*refused the eviction/s,
    /create Pod/,
  ],
];

for (const [command, expectedCode, said, unsaid] of CASES) {
  test(command, async () => {
    const { code, text } = await report(`${command} --markdown`);
    assert.match(text, said);
    if (unsaid) assert.doesNotMatch(text, unsaid);
    assert.equal(code, expectedCode, text);
  });
}

test("an empty typed list proves that an owner is gone", async () => {
  const input = JSON.stringify({ apiVersion: "catalog.example.com/v1alpha1", kind: "OfferList", items: [] });
  const file = fixture("reports/233-last-owner-of-its-kind-cannot-be-verified.yaml");
  const { code, stdout } = await kubeloupe(["diagnose", file, "-", "--json"], { input });
  assert.deepEqual([code, JSON.parse(stdout).causes.map(({ id }) => id)], [1, ["owner-absent"]]);
});

test("--fail-on interruption is separate from unsafe", async () => {
  const exitCode = async (condition) =>
    (await kubeloupe(["forecast", fixture("forecasts/database.yaml"), "pod/mysql-0", "--fail-on", condition])).code;
  assert.deepEqual([await exitCode("interruption"), await exitCode("unsafe")], [1, 0]);
});
