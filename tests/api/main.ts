// Compares the paths, signatures and auto traits of the public API with those of releases:
// `main.ts CURRENT RELEASE…`, each a folder of rustdoc JSON.
//
// It also writes CURRENT/unhidden, a copy without `#[doc(hidden)]`. cargo-semver-checks skips hidden items, but a
// released item must keep working after it is hidden.
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import {
  type Crate,
  type Export,
  exportsOf,
  fieldsOf,
  type Item,
  isHiddenAttribute,
  missingAutoTraits,
  readCrates,
  throughAlias,
} from "./rustdoc.ts";

type Exports = Map<string, Export>;
type TypeArguments = { angle_bracketed?: { args: { type?: { generic?: string } }[] } } | null;

const definitionPath = (crate: Crate, id: number): string => crate.paths[id]?.path.join("::") ?? "";
const definitionOf = ({ crate, item }: Export): string => definitionPath(crate, throughAlias(crate, item).id);

/** Whether adding a field or variant to `item` would break code in other crates. */
function cannotGrow(crate: Crate, item: Item): boolean {
  const { struct, enum: enumeration, variant } = item.inner;
  const hasNamedFields = typeof variant?.kind === "object" && variant.kind.struct !== undefined;
  const isConstructible = struct !== undefined && fieldsOf(crate, item).every((field) => field.visibility === "public");
  return (enumeration !== undefined || hasNamedFields || isConstructible) && !item.attrs.includes("non_exhaustive");
}

function newExhaustiveTypes(current: Exports, releases: Exports[]): string[] {
  const released = new Set<Item>();
  for (const path of releases.flatMap((release) => [...release.keys()])) {
    const entry = current.get(path);
    if (entry !== undefined) {
      released.add(throughAlias(entry.crate, entry.item));
    }
  }
  return [...current]
    .filter(([, { crate, item, hidden }]) => !hidden && !released.has(item) && cannotGrow(crate, item))
    .map(([path]) => `${path} is new and cannot grow. Make it private, or add #[non_exhaustive].`);
}

/** The types in a function, field or constant as JSON. `rename` identifies a type by the path of its definition. */
function signature({ crate, item, parent }: Export, rename: (definition: string) => string): string | undefined {
  const { function: fn, struct_field, constant, assoc_const } = item.inner;
  const types = fn ? [fn.sig.inputs.map(([, type]) => type), fn.sig.output] : struct_field;
  // A struct may gain a type parameter whose default is the released type.
  const defaultOf = (name?: string) =>
    parent?.inner.struct?.generics.params.find((parameter) => parameter.name === name)?.kind.type?.default;
  const named = (id: number, args: TypeArguments) => {
    const local = crate.index[id];
    const type = rename(definitionPath(crate, local ? throughAlias(crate, local).id : id));
    const areDefaults = local && args?.angle_bracketed?.args.every((argument) => defaultOf(argument.type?.generic));
    return { type, args: areDefaults ? null : args };
  };
  return JSON.stringify(types ?? (constant ?? assoc_const)?.type, (key, value) => {
    if (key === "lifetime" || key === "param_names") {
      return value === "'static" ? value : undefined;
    }
    if (typeof value?.generic === "string") {
      const isSelf = value.generic === "Self" && parent !== undefined;
      return isSelf ? { resolved_path: named(parent.id, null) } : (defaultOf(value.generic) ?? "type parameter");
    }
    return typeof value?.id === "number" ? named(value.id, value.args) : value;
  });
}

/** A hidden item is still promised if it is deprecated, because it is then the alias of an earlier release's item. */
function removedPaths(current: Exports, release: Exports, name: string): string[] {
  return [...release]
    .filter(([path, { hidden, item }]) => (!hidden || item.deprecation !== null) && !current.has(path))
    .map(([path]) => `${path} is in ${name}, and has been removed. Restore it, or leave an alias.`);
}

function changedSignatures(current: Exports, release: Exports, name: string): string[] {
  const pairs = [...release].flatMap(([path, before]) => {
    const after = current.get(path);
    return after === undefined || before.hidden ? [] : [{ path, before, after }];
  });
  const moved = new Map(pairs.map(({ before, after }) => [definitionOf(before), definitionOf(after)]));
  const exported = new Set(moved.values());
  // A type that a release did not export cannot have been named by its users, so it may move.
  const identify = (path: string) => (!path.startsWith("kubeloupe_") || exported.has(path) ? path : "unexported");
  return pairs
    .filter(
      ({ before, after }) => signature(before, (old) => identify(moved.get(old) ?? old)) !== signature(after, identify),
    )
    .map(({ path }) => `${path} has other types than in ${name}. Restore them, and add a new item instead.`);
}

function lostAutoTraits(current: Exports, release: Exports, name: string): string[] {
  return [...release].flatMap(([path, before]) => {
    const after = current.get(path);
    if (after === undefined || before.hidden) return [];
    const lost = missingAutoTraits(after).filter((trait) => !missingAutoTraits(before).includes(trait));
    return lost.length === 0 ? [] : `${path} has lost ${lost.join(", ")} since ${name}. Check the types of its fields.`;
  });
}

function writeUnhidden(crates: Map<string, Crate>, folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, crate] of crates) {
    const unhide = (key: string, value: Item["attrs"]) =>
      key === "attrs" ? value.filter((attribute) => !isHiddenAttribute(attribute)) : value;
    writeFileSync(join(folder, name), JSON.stringify(crate, unhide));
  }
}

const [currentFolder = "", ...releaseFolders] = process.argv.slice(2);
const crates = readCrates(currentFolder);
const current = exportsOf(crates.values());
const releases = new Map(releaseFolders.map((folder) => [basename(folder), exportsOf(readCrates(folder).values())]));
const problems = [
  ...newExhaustiveTypes(current, [...releases.values()]),
  ...[...releases].flatMap(([name, release]) => removedPaths(current, release, name)),
  ...[...releases].flatMap(([name, release]) => changedSignatures(current, release, name)),
  ...[...releases].flatMap(([name, release]) => lostAutoTraits(current, release, name)),
];
writeUnhidden(crates, join(currentFolder, "unhidden"));
console.log([...problems, `${current.size} public paths checked, ${problems.length} rejected`].join("\n"));
process.exitCode = problems.length === 0 ? 0 : 1;
