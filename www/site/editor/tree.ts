// Adds, renames and connects the objects of a figure. New objects and references become tree lines.
import { editFile, type FileSpec, readFile, type StepSpec } from "./lesson-file.js";

export interface ObjectName {
  kind: string;
  name: string;
}

/** kubectl's short names for the kinds that figures commonly have. */
const SHORT_NAMES: Record<string, string> = {
  cj: "CronJob",
  cm: "ConfigMap",
  crd: "CustomResourceDefinition",
  deploy: "Deployment",
  ds: "DaemonSet",
  ep: "Endpoints",
  hpa: "HorizontalPodAutoscaler",
  ing: "Ingress",
  netpol: "NetworkPolicy",
  no: "Node",
  ns: "Namespace",
  pdb: "PodDisruptionBudget",
  po: "Pod",
  pv: "PersistentVolume",
  pvc: "PersistentVolumeClaim",
  quota: "ResourceQuota",
  rs: "ReplicaSet",
  sa: "ServiceAccount",
  sc: "StorageClass",
  sts: "StatefulSet",
  svc: "Service",
};
/** As in `formats/src/scenario/short/lines.rs`, bullets and the branches of a drawn tree are indentation. */
const INDENTATION = /^[\s*+|`•\u2500-\u257f-]*/;
const TAB_WIDTH = 8;
/** The fields that name objects as `Kind/name`. */
const TREE_FIELDS = ["tree", "create", "release"];

/** Whether a name such as `deploy`, `Pods` or `deployment.apps` stands for a kind. */
function namesKind(typed: string, kind: string): boolean {
  const [name = "", own] = [typed.toLowerCase().split(".")[0], kind.toLowerCase()];
  return SHORT_NAMES[name] === kind || [own, `${own}s`, `${own}es`, own.replace(/y$/, "ies")].includes(name);
}

/** `subject` is `Kind namespace/name` or `Kind name`. */
export function objectOf(subject: string): ObjectName {
  const [kind = "", ...rest] = subject.split(/[ /]/);
  return { kind, name: rest.at(-1) ?? "" };
}

export const kindAndName = ({ kind, name }: ObjectName): string => `${kind}/${name}`;

function indentOf(line = ""): number {
  const advance = (column: number, space: string) =>
    space === "\t" ? column - (column % TAB_WIDTH) + TAB_WIDTH : column + (space === "\u3000" ? 2 : 1);
  return [...(INDENTATION.exec(line)?.[0] ?? "")].reduce(advance, 0);
}

const isObjectLine = (line: string) => /^[^#]/.test(line.replace(INDENTATION, ""));

function indexOf(lines: string[], object: ObjectName): number {
  return lines.findIndex((line) => {
    const [, kind = "", name] = /^(\S+)\/(\S+?):?(?:\s|$)/.exec(line.replace(INDENTATION, "")) ?? [];
    return name === object.name && namesKind(kind, object.kind);
  });
}

const isListed = ({ objects = [] }: FileSpec, object: ObjectName) =>
  objects.some(({ kind, metadata }) => kind === object.kind && metadata?.name === object.name);

const hasLine = (tree: string | undefined, object: ObjectName) => indexOf(tree?.split("\n") ?? [], object) >= 0;

/** The step that creates an object which the cluster does not have at the start. */
function creatorOf(file: FileSpec, object: ObjectName): StepSpec | undefined {
  if (isListed(file, object) || hasLine(file.tree, object)) return undefined;
  return file.lesson?.steps?.find(({ create, refused }) => !refused && hasLine(create, object));
}

/** Whether the file has the object, instead of a controller creating it. */
export function isWritten(text: string, object: ObjectName): boolean {
  const file = readFile(text);
  return isListed(file, object) || hasLine(file.tree, object) || creatorOf(file, object) !== undefined;
}

/**
 * Lets `change` edit the lines that have `subject`, and returns the new text. They are those of the file's `tree`, unless
 * a step creates it. `lineOf` returns the index of an object's line, and first adds that line if there is none.
 */
function editTree(
  text: string,
  subject: ObjectName | undefined,
  change: (lines: string[], lineOf: (object: ObjectName) => number) => void,
): string {
  return editFile(text, (file) => {
    const step = subject && creatorOf(file, subject);
    const lines = (step ? step.create : file.tree)?.trimEnd().split("\n") ?? [];
    change(lines, (object) => (indexOf(lines, object) + 1 || lines.push(kindAndName(object))) - 1);
    if (step) step.create = `${lines.join("\n")}\n`;
    else file.tree = `${lines.join("\n")}\n`;
  });
}

/** The index after a line and all that are indented below it. */
function endOf(lines: string[], start: number): number {
  const end = lines.findIndex(
    (line, index) => index > start && isObjectLine(line) && indentOf(line) <= indentOf(lines[start]),
  );
  return end < 0 ? lines.length : end;
}

function insertBelow(lines: string[], owner: number, added: string[]): void {
  const end = endOf(lines, owner);
  const sibling = lines.slice(owner + 1, end).find(isObjectLine);
  const indent = " ".repeat(sibling ? indentOf(sibling) : indentOf(lines[owner]) + 2);
  lines.splice(end, 0, ...added.map((line) => indent + line));
}

/** `line` is `Kind/name`, with any marks. */
export function addObject(text: string, line: string, owner?: ObjectName): string {
  return editTree(text, owner, (lines, lineOf) =>
    owner ? insertBelow(lines, lineOf(owner), [line]) : lines.push(line),
  );
}

const withMark = (line = "", mark: string) => line.replace(/:?(\s+#.*|$)/, (_, comment) => ` ${mark}${comment}`);

/** A finalizer has one duration for all objects, so this one takes the duration that another line gives it. */
export function addFinalizer(text: string, object: ObjectName): string {
  return editTree(text, object, (lines, lineOf) => {
    const index = lineOf(object);
    const [mark = "finalizer=example.com/cleanup:20s"] = /finalizer=example\.com\/cleanup:[\w.]+/.exec(text) ?? [];
    lines[index] = withMark(lines[index], mark);
  });
}

/** A first owner becomes the controller, as in a drawing. */
export function addOwner(text: string, object: ObjectName, owner: ObjectName): string {
  return editTree(text, object, (lines, lineOf) => {
    const [start, ownerLine] = [lineOf(object), lineOf(owner)];
    const end = endOf(lines, start);
    const listed = readFile(text).objects?.find(
      ({ kind, metadata }) => kind === object.kind && metadata?.name === object.name,
    );
    if (indentOf(lines[start]) > 0 || (ownerLine > start && ownerLine < end) || listed?.metadata?.ownerReferences) {
      lines[start] = withMark(lines[start], `owner=${kindAndName(owner)}`);
      return;
    }
    const moved = lines.splice(start, end - start);
    insertBelow(lines, lineOf(owner), moved);
  });
}

/** Also renames it in references, events and commands, and as `code` in captions unless another object has its name. */
export function rename(text: string, { kind, name }: ObjectName, newName: string, isNameShared: boolean): string {
  const old = `${name.replace(/\W/g, "\\$&")}(?![\\w.@-])`;
  const podReference = new RegExp(`(?<![\\w.-])${name.replace(/\W/g, "\\$&")}(?=@\\d)`, "g");
  const hasPods = ["Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "Job"].includes(kind);
  const mark = { Node: "|node=", PersistentVolumeClaim: "|claim=" }[kind] ?? "";
  const renameText = (value: string, key: string) => {
    const renamed = value
      .replace(podReference, hasPods ? newName : name)
      .replace(new RegExp(`(?<=\\b(${kind}( [\\w*.-]+/|[ /])${mark}))${old}`, "g"), newName)
      .replace(new RegExp(`(?<=(\\w[\\w.-]*)/)${old}`, "g"), (found, typed) =>
        TREE_FIELDS.includes(key) && namesKind(typed, kind) ? newName : found,
      );
    if (key !== "kubectl") return isNameShared ? renamed : renamed.replaceAll(`\`${name}\``, `\`${newName}\``);
    const argument = new RegExp(`(?<=(\\S+)[ /])${old}`, "g");
    return renamed.replace(argument, (found, resource) =>
      !isNameShared || namesKind(resource, kind) ? newName : found,
    );
  };
  const visit = (data: Record<string, unknown>, key: string): void => {
    const named = (data.metadata && !data.name ? data.metadata : data) as Partial<ObjectName>;
    if (data.kind === kind && named.name === name) named.name = newName;
    for (const [field, value] of Object.entries(data)) {
      const inner = Array.isArray(data) ? key : field;
      const isReference = { Node: /^node(Name)?$/, PersistentVolumeClaim: /^claimName$/ }[kind]?.test(field);
      if (typeof value === "string") data[field] = isReference && value === name ? newName : renameText(value, inner);
      else if (typeof value === "object" && value !== null) visit(value as Record<string, unknown>, inner);
    }
  };
  return editFile(text, (file: FileSpec) => visit(file as Record<string, unknown>, ""));
}
