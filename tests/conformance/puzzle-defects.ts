// Defects that are put into a fix, to show that each check of go/harness/checks.go can fail.
import assert from "node:assert/strict";
import type { BuiltInLevel } from "./puzzle-levels.ts";

/** One of the fixes that a level lists. */
export interface Answer {
  name: string;
  level: BuiltInLevel;
  program: string[];
  go: string;
}

interface Defect {
  name: string;
  check: string;
  /** What the check must report. */
  reason: RegExp;
  appliesTo(answer: Answer): boolean;
  editProgram?(program: string[]): string[];
  editGo?(go: string): string;
}

/** Replaces the first match, which must exist. */
export function replaceIn(source: string, from: string | RegExp, to: string): string {
  const result = source.replace(from, to);
  assert.ok(result !== source, `${from} is not in:\n${source}`);
  return result;
}

const has = (text: string) => (answer: Answer) => answer.program.some((line) => line.includes(text));
const inGo = (from: string | RegExp, to: string) => (go: string) => replaceIn(go, from, to);
const inProgram = (from: string | RegExp, to: string) => (program: string[]) =>
  replaceIn(program.join("\n"), from, to).split("\n");

const withoutNamespace = inGo('id := req.Namespace + "." + req.Name', "id := req.Name");
const deletingByName = inProgram("byUID", "byName");

export const DEFECTS: Defect[] = [
  {
    name: "a finalizer that is removed before the cleanup",
    check: "cleanup",
    reason: /found \["bucket/,
    appliesTo: has("cloud.Ensure"),
    editProgram: inProgram(/(.*cloud\.Delete.*)\n(.*remove finalizer.*)/, "$2\n$1"),
  },
  {
    name: "a child that is created again during the deletion",
    check: "terminating owner",
    reason: /found \["Pod/,
    appliesTo: has("app is Terminating: return"),
    editProgram: inProgram("if app is Terminating: return\n", ""),
  },
  {
    name: "a bucket name without the namespace",
    check: "two namespaces",
    reason: /2 objects have 1 buckets/,
    appliesTo: has("cloud.Ensure"),
    editGo: withoutNamespace,
  },
  {
    name: "a bucket that is deleted without an ownership check",
    check: "foreign objects",
    reason: /found \[\], but expected \["bucket/,
    appliesTo: has("cloud.Ensure"),
    editGo: inGo("!found || owner != ownerID(req)", '!found || owner == ""'),
  },
  {
    name: "a bucket that is adopted without an ownership check",
    check: "foreign objects",
    reason: /the status names the foreign bucket/,
    appliesTo: has("api.UpdateStatus"),
    editGo: inGo("case owner != ownerID(req)", 'case owner == ""'),
  },
  {
    name: "a child that is adopted without an ownership check",
    check: "foreign objects",
    reason: /1 objects have 0 children/,
    appliesTo: has("fixedName"),
    editGo: inGo("isChild(req, owner, existing)", 'existing.UID != ""'),
  },
  {
    name: "a deletion by name",
    check: "foreign objects",
    reason: /found \[\], but expected/,
    appliesTo: has("byUID"),
    editProgram: deletingByName,
  },
  {
    name: "a ClusterRole that has the object's name and is deleted by name",
    check: "built-in names",
    reason: /the built-in ClusterRole view was deleted/,
    appliesTo: has("ClusterRole, byUID"),
    editProgram: deletingByName,
    editGo: withoutNamespace,
  },
  {
    name: "a label value of more than 63 characters",
    check: "long names",
    reason: /1 objects have 0 children/,
    appliesTo: has("api.Create"),
    editGo: inGo("len(id) > 63", "len(id) > 999"),
  },
  {
    name: "an expectation that is added after the creation",
    check: "deleted children",
    reason: /40 deleted children have [1-3]?\d replacements/,
    appliesTo: has("expectations.Add"),
    editProgram: inProgram(/(.*expectations\.Add.*)\n(.*api\.Create.*)/, "$2\n$1"),
  },
  {
    name: "an expectation that stays after a refusal",
    check: "refused create",
    reason: /1 objects have 0 children/,
    appliesTo: has("expectations.Add"),
    editGo: inGo("created == nil", "created != nil"),
  },
  {
    name: "an expectation that is cleared after every error",
    check: "lost response",
    reason: /1 objects have 2 children/,
    appliesTo: has("expectations.Add"),
    editGo: inGo("findErr == nil && created == nil", "findErr == nil || created == nil"),
  },
  {
    name: "a cleanup that looks for the child in the cache",
    check: "stale cache",
    reason: /but expected \[\]/,
    appliesTo: has("byUID"),
    editProgram: inProgram("api.Find", "cache.Find"),
  },
  {
    name: "an expectation that never expires",
    check: "outage",
    reason: /1 objects have 0 children/,
    appliesTo: has("expectations.Add"),
    editGo: inGo("5 * time.Minute", "5000 * time.Hour"),
  },
];
