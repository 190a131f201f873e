/** A model class of `@kubernetes/client-node`, such as `V1Pod` or `CoreV1Event`. */
const MODEL_CLASS = /^[A-Za-z]*?V\d+(?:(?:alpha|beta)\d+)?([A-Z]\w*)$/;

/**
 * Adds the kind to an object of `@kubernetes/client-node`, or to each of an array. The items of a list have none, but
 * their class is named after it. Other values are returned unchanged.
 * @internal
 */
export function withKinds(input: unknown): unknown {
  if (Array.isArray(input)) {
    return input.map(withKinds);
  }
  const model = typeof input === "object" ? input?.constructor : undefined;
  const classKind = MODEL_CLASS.exec(model?.name ?? "")?.[1];
  if (classKind === undefined) {
    return input;
  }
  const { kind = classKind, ...fields } = input as { kind?: string };
  // The kind comes first, because it tells the reader which of the other fields to keep.
  return { kind, ...fields };
}
