/** Objects whose keys are data and not part of the format. */
const MAPS = /\.(counts|finalizers|labels|matchLabels|switches)$/;

/** Lists every key path of a JSON value with its type, such as `.objects[].fate: string`. Null values have no type. */
export function shape(root) {
  const paths = new Set();
  const visit = (value, path) => {
    if (value === null || value === undefined) {
      paths.add(path);
    } else if (Array.isArray(value)) {
      paths.add(`${path}: array`);
      for (const item of value) {
        visit(item, `${path}[]`);
      }
    } else {
      paths.add(`${path}: ${typeof value}`);
      for (const [key, item] of typeof value === "object" ? Object.entries(value) : []) {
        visit(item, `${path}.${MAPS.test(path) ? "*" : key}`);
      }
    }
  };
  visit(root, "");
  return [...paths].sort();
}

/** The entries of `before` that `now` lacks. An entry without a type matches any type. */
export function removed(before, now) {
  const present = new Set(now.flatMap((entry) => [entry, entry.split(": ")[0]]));
  return before.filter((entry) => !present.has(entry));
}
