// Tests which differences fail a run. It needs no control plane.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Forecast, judge } from "../judgement.ts";
import { isKnownInDrain } from "../known-differences.ts";
import type { KubeObject } from "../objects.ts";
import type { Recording } from "../outcome.ts";

function object(kind: string, name: string, fields: Partial<KubeObject["metadata"]>): KubeObject {
  return { apiVersion: "v1", kind, metadata: { name, uid: name, resourceVersion: "1", ...fields } };
}

const DUMP = [
  object("Namespace", "shop", { labels: { "pod-security.kubernetes.io/enforce": "baseline" } }),
  object("CronJob", "backup", { namespace: "shop" }),
];
const EMPTY = { objects: [], created: [] };

function resultOf(real: Partial<Recording>, forecast: Partial<Forecast> = {}): string {
  const question = { kubernetes: "1.34", delete: "Service/shop/web", cascade: "orphan" };
  const recording = { ...EMPTY, ...question, nextPods: { before: [], after: [] }, ...real };
  const observation = { recording, before: DUMP, after: DUMP };
  return judge(observation, { ...EMPTY, summary: { verdict: "cannot-tell" }, ...forecast }).result;
}

test("a known difference hides no other difference, and no false verdict", () => {
  const slice = { ref: "EndpointSlice shop/web-1", uid: "slice", fate: "deleted" };
  const pod = { ref: "Pod shop/web-1", uid: "pod", fate: "deleted" };
  assert.equal(resultOf({ objects: [slice] }), "known");
  assert.equal(resultOf({ objects: [slice], cascade: "background" }), "fails");
  assert.equal(resultOf({ objects: [slice, pod] }), "fails");
  assert.equal(resultOf({ objects: [slice] }, { summary: { verdict: "no-harm-found" } }), "fails");
});

test("a CronJob's missed refusal is known only for a quota that needs a deleted LimitRange", () => {
  const next = { ref: "CronJob shop/backup", uid: "backup" };
  const refused = (target: string, refusal: string) =>
    resultOf({ delete: target, nextPods: { before: [next], after: [{ ...next, refusal }] } });
  assert.equal(refused("LimitRange/shop/defaults", "failed quota: quota: must specify requests.cpu"), "known");
  assert.equal(refused("LimitRange/shop/defaults", "serviceaccount not found"), "fails");
  assert.equal(refused("Pod/shop/web-1", "failed quota: quota: must specify requests.cpu"), "fails");
});

test("the Pod Security limit explains new pods only where a level is enforced", () => {
  const summary = { verdict: "cannot-tell", notSimulated: [{ limit: "pod-security" }] };
  const podIn = (namespace: string) => [{ kind: "Pod", namespace, name: "web-2" }];
  assert.equal(resultOf({}, { created: podIn("shop"), summary }), "announced");
  assert.equal(resultOf({}, { created: podIn("mail"), summary }), "fails");
  assert.equal(resultOf({}, { created: podIn("shop") }), "fails");
});

test("only the evictions of a drain that is rightly forecast as blocked may differ", () => {
  const evictions = "Evicted pods of PodDisruptionBudget shop/web: expected 1, forecast 2";
  assert.ok(isKnownInDrain([evictions], ["drained", "blocked"], "harmful"));
  assert.ok(!isKnownInDrain([evictions], ["drained"], "harmful"));
  assert.ok(!isKnownInDrain([evictions], ["blocked"], "no-harm-found"));
  assert.ok(!isKnownInDrain(["Ends: expected blocked, forecast drained", evictions], ["blocked"], "harmful"));
});
