import { realpathSync } from "node:fs";
import { isAbsolute, relative, resolve, sep } from "node:path";

/** Whether `name` is a relative path inside `folder`, also after following links. Throws if no such file exists. */
export function isInside(folder: string, name: string): boolean {
  const path = resolve(folder, name);
  return !isAbsolute(name) && contains(resolve(folder), path) && contains(realpathSync(folder), realpathSync(path));
}

function contains(folder: string, path: string): boolean {
  const rest = relative(folder, path);
  return rest.split(sep)[0] !== ".." && !isAbsolute(rest);
}
