// Writes the entries of a scenario's `actions` as an author would write them in a step.

import type { StepSpec } from "./lesson-file.js";
import { treeOf } from "./short-form.js";
import type { Manifest } from "./shorten.js";

export type Entry = Record<string, unknown>;

interface Patch {
  metadata?: object;
  spec?: {
    replicas?: number;
    paused?: boolean;
    template?: {
      metadata?: { annotations?: object };
      spec?: { containers?: { name: string; image?: string; env?: { name: string; value?: string }[] }[] };
    };
  };
}

/** The value of an entry's verb. */
interface Target extends Patch {
  kind?: string;
  name?: string;
  namespace?: string;
  node?: string;
  zone?: string;
  count?: number;
  replicas?: number;
  toRevision?: number;
  propagationPolicy?: string;
  gracePeriodSeconds?: number;
  type?: string;
  body?: Patch;
  [option: string]: unknown;
}

const DRAIN_FLAGS = {
  ignoreDaemonSets: "--ignore-daemonsets",
  deleteEmptyDirData: "--delete-emptydir-data",
  force: "--force",
};

const quote = (word: string) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
const oneOrList = (items: unknown[]) => (items.length === 1 ? items[0] : items);

/** The arguments of the kubectl command for an entry. Those that are not strings are left out. */
function argumentsOf(verb: string, target: Target, cluster: Manifest[] = []): unknown[] | undefined {
  const {
    kind = "",
    name,
    node,
    propagationPolicy: policy = "Background",
    gracePeriodSeconds: grace,
    metadata,
    spec,
  } = target;
  const object = [kind.toLowerCase(), name];
  switch (verb) {
    case "delete":
      return [
        verb,
        ...object,
        policy !== "Background" && `--cascade=${policy.toLowerCase()}`,
        grace !== undefined && `--grace-period=${grace}`,
        grace === 0 && "--force",
      ];
    case "scale":
      return [verb, ...object, `--replicas=${target.replicas}`];
    case "rollback":
      return ["rollout", "undo", ...object, target.toRevision && `--to-revision=${target.toRevision}`];
    case "cordon":
    case "uncordon":
    case "drain":
      return [verb, node, ...Object.entries(DRAIN_FLAGS).map(([option, flag]) => target[option] && flag)];
    case "patch": {
      const { body = { metadata, spec }, type = "merge" } = target;
      const [text, containers = []] = [JSON.stringify(body), body.spec?.template?.spec?.containers];
      const workloads = cluster.filter((object) => object.kind === kind && object.metadata.name === name) as Patch[];
      const hasOneContainer =
        workloads.length > 0 && workloads.every(({ spec }) => spec?.template?.spec?.containers?.length === 1);
      if (/^{"spec":{"replicas":\d+}}$/.test(text)) return ["scale", ...object, `--replicas=${body.spec?.replicas}`];
      if (text.includes("kubectl.kubernetes.io/restartedAt")) return ["rollout", "restart", ...object];
      if (
        containers.length > 0 &&
        containers.every((container) => Object.keys(container).sort().join() === "image,name")
      )
        return [
          "set",
          "image",
          ...object,
          ...containers.map(({ name, image }) => `${hasOneContainer ? "*" : name}=${image}`),
        ];
      if (kind === "Deployment" && /^{"spec":{"paused":\w+}}$/.test(text))
        return ["rollout", body.spec?.paused ? "pause" : "resume", ...object];
      const variables = containers[0]?.env?.flatMap(({ name, value }) =>
        value === undefined ? [] : `${name}=${value}`,
      );
      if (hasOneContainer && variables?.length) return ["set", "env", ...object, ...variables];
      return [verb, ...object, `--type=${type}`, "-p", text];
    }
    default:
      return undefined;
  }
}

/**
 * The step for the entries of one action. With `cluster`, objects are created as lines of a tree, and their containers
 * have no known names. The step can omit options, so the caller checks that it gives the same run.
 */
export function stepOf(timed: Entry[], cluster?: Manifest[]): StepSpec {
  const actions = timed.map(({ at, afterSteps, ...entry }) => entry);
  const parts = actions.map((entry) => Object.entries(entry.fault ?? entry)[0] as [string, Target]);
  const targets = (wanted: string) => parts.flatMap(([verb, target]) => (verb === wanted ? [target] : []));
  const places = (verb: string) =>
    targets(verb).map(({ node, zone, count }) => node ?? (count ? `${count} of ${zone}` : zone));
  if (places("nodeOutage").length === parts.length) return { fail: oneOrList(places("nodeOutage")) };
  if (places("nodeRecovers").length > 0) return { recover: oneOrList(places("nodeRecovers")) };
  if (cluster && targets("create").length === parts.length)
    return { create: treeOf(targets("create") as Manifest[], cluster).trimEnd() };
  const commands = parts.flatMap(([verb, target]) => {
    const { namespace = "default" } = target;
    const words = argumentsOf(verb, target, cluster)?.filter((word) => typeof word === "string");
    return words
      ? ["kubectl", ...words, ...(namespace && namespace !== "default" ? ["-n", namespace] : [])].map(quote).join(" ")
      : [];
  });
  return commands.length === parts.length ? { kubectl: oneOrList(commands) } : { actions };
}
