import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import type { NamedData } from "../input.js";
import type { Arguments } from "./arguments.js";
import { Failure } from "./failure.js";
import { tr } from "./language.js";
import { readSource } from "./sources.js";

const FILE_EXTENSION = /\.(ya?ml|json|dot|tar|tgz|gz)$/i;

/**
 * Separates dumps from targets. `deploy/web` and `web` are common folder names, so an existing path alone does not make
 * an argument a dump where a target is expected.
 */
export function splitTargets(given: Arguments, takesFiles: boolean): { dumps: string[]; targets: string[] } {
  const dumps: string[] = [];
  const positional: string[] = [];
  const groups = [positional];
  const bySelector = given.has("selector") || given.has("all");
  let group = positional;

  function isDump(word: string): boolean {
    if (word === "-" || isAbsolute(word) || /^\.\.?([/\\]|$)|[/\\]$/.test(word)) {
      return true;
    }
    const [first] = group;
    if (first !== undefined && isKind(first) && !bySelector) {
      return group.length > 1 && FILE_EXTENSION.test(word) && existsSync(word);
    }
    if (group !== positional) {
      return !word.includes("/") || existsSync(word);
    }
    if (given.has("delete") || given.has("filename")) {
      return true;
    }
    if (dumps.length === 0) {
      return existsSync(word) || FILE_EXTENSION.test(word);
    }
    return FILE_EXTENSION.test(word) && (isKind(word) || existsSync(word));
  }

  for (const argument of given.list) {
    if (argument.kind === "positional") {
      (takesFiles && isDump(argument.value) ? dumps : group).push(argument.value);
    } else if (argument.name === "delete" && argument.value !== undefined) {
      group = [argument.value];
      groups.push(group);
    } else {
      group = positional;
    }
  }
  return { dumps, targets: groups.flatMap(expand) };
}

function isKind(word: string): boolean {
  return !/[/ ]/.test(word);
}

/** Expands `deploy,svc web api` to one `KIND/NAME` for each pair. */
function expand(words: readonly string[]): readonly string[] {
  const [kinds, ...names] = words;
  if (kinds === undefined || !isKind(kinds) || names.length === 0) {
    return words;
  }
  return kinds.split(",").flatMap((kind) => names.map((name) => `${kind}/${name}`));
}

/** Reads the arguments of `--filename`. As in kubectl, subfolders are not searched. */
export async function readManifests(paths: readonly string[]): Promise<NamedData[]> {
  const manifests: NamedData[] = [];
  for (const path of paths) {
    // Anything that cannot be listed is read as a file, which reports the cause.
    const entries = await readdir(path).catch(() => undefined);
    const files = entries?.filter((name) => /\.(ya?ml|json)$/.test(name)).map((name) => join(path, name)) ?? [path];
    if (files.length === 0) {
      throw new Failure(tr("file_no_manifests", { path }), tr("file_use_manifests"));
    }
    for (const file of files.sort()) {
      const { name, bytes } = await readSource(file);
      manifests.push({ name, data: bytes });
    }
  }
  return manifests;
}
