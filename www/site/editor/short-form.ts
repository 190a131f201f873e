// Writes a drawing's scenario in the short form.
import { editFile, type FileSpec, readFile } from "./lesson-file.js";
import type { Manifest, Scenario } from "./shorten.js";

type Target = { kind: string; name: string; namespace?: string; propagationPolicy?: string };

/** Ways to write a scenario with a `tree`, the shortest first. The caller checks whether one gives the same run. */
export function shortForms(scenario: Scenario): Scenario[] {
  const { objects = [], kubeloupe, authored, kinds, controllers, finalizers, zones, ...rest } = scenario;

  const delays = (finalizers ?? {}) as Record<string, { after: string } | undefined>;
  const ownersOf = ({ metadata }: Manifest) =>
    (metadata.ownerReferences ?? []).flatMap((reference) => {
      const owner = objects.find((other) => other.metadata.uid === reference.uid);
      return owner ? { ...reference, owner } : [];
    });
  const written = new Set<Manifest>();
  const linesOf = (object: Manifest, indent: string): string[] => {
    if (written.has(object)) return [];
    written.add(object);
    const [owners, isIndented] = [ownersOf(object), written.has(ownersOf(object)[0]?.owner as Manifest)];
    const { volumes = [] } = (object.spec ?? {}) as { volumes?: { persistentVolumeClaim?: { claimName: string } }[] };
    const marks = [
      ...(isIndented && !owners[0]?.blockOwnerDeletion ? ["nonblocking"] : []),
      ...owners.slice(isIndented ? 1 : 0).map(({ owner }) => `owner=${owner.kind}/${owner.metadata.name}`),
      ...(object.metadata.finalizers ?? [])
        .filter((name) => !/^kubernetes\.io\/pvc?-protection$/.test(name))
        .map((name) => `finalizer=${name}${delays[name] ? `:${delays[name].after}` : ""}`),
      ...volumes.flatMap(({ persistentVolumeClaim: claim }) => (claim ? `claim=${claim.claimName}` : [])),
    ];
    const isBelow = (other: Manifest) =>
      object.kind === "Namespace"
        ? other.metadata.namespace === object.metadata.name && ownersOf(other).length === 0
        : ownersOf(other)[0]?.owner === object;
    const line = indent + [`${object.kind}/${object.metadata.name}`, ...marks].join(" ");
    return [line, ...objects.filter(isBelow).flatMap((other) => linesOf(other, `${indent}  `))];
  };
  const namespaces = [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))].filter(
    (name) => name !== "default",
  );
  const roots = [
    ...namespaces.map((name) => ({ kind: "Namespace", metadata: { name } })),
    ...objects
      .filter(({ kind }) => kind !== "Namespace")
      .sort((one, other) => ownersOf(one).length - ownersOf(other).length),
  ];
  const tree = `${roots.flatMap((object) => linesOf(object, "")).join("\n")}\n`;
  const original = { kinds, controllers: controllers ?? ["garbagecollector", "namespace", "kubelet"] };
  const withZones = zones === undefined ? [] : [{ kinds, zones }];
  return [{}, { kinds }, ...withZones, original].map((fields) => ({ ...fields, tree, ...rest }) as Scenario);
}

/** Makes a short file's only deletion the command of the step that shows it. */
export function withCommand(text: string): string {
  const { tree, actions = [], lesson } = readFile(text);
  const [{ delete: target, ...others } = {}, ...later] = actions as { delete?: Target }[];
  const { kind, name, namespace, propagationPolicy = "", ...options } = target ?? ({} as Target);
  const isPlain = Object.keys({ ...others, ...options }).length + later.length === 0 && propagationPolicy !== "";
  if (tree === undefined || !isPlain || lesson?.steps?.length !== 3) return text;
  const flags = [
    namespace && namespace !== "default" ? ` -n ${namespace}` : "",
    propagationPolicy === "Background" ? "" : ` --cascade=${propagationPolicy.toLowerCase()}`,
  ];
  return editFile(text, (file: FileSpec) => {
    const [, step] = file.lesson?.steps ?? [];
    file.actions = undefined;
    Object.assign(step ?? {}, {
      kubectl: `kubectl delete ${kind.toLowerCase()} ${name}${flags.join("")}`,
      at: `request ${kind} ${namespace ? `${namespace}/` : ""}${name}`,
      nth: undefined,
    });
  });
}
