// Checks the shape of untrusted JSON.

/** Returns the path of the first invalid field, or `undefined` if the value is valid. */
export type Check = (value: unknown) => string | undefined;

export function matching(isValid: (value: unknown) => boolean): Check {
  return (value) => (isValid(value) ? undefined : "");
}

export function optional(check: Check): Check {
  return (value) => (value === undefined ? undefined : check(value));
}

export function list(check: Check, min = 0, max = Infinity): Check {
  return (value) => {
    if (!Array.isArray(value) || value.length < min || value.length > max) return "";
    const index = value.findIndex((item) => check(item) !== undefined);
    return index < 0 ? undefined : `[${index}]${check(value[index])}`;
  };
}

export function object(fields: Record<string, Check>): Check {
  const checks = Object.entries(fields);
  return (value) => {
    if (!isObject(value)) return "";
    const invalid = checks.find(([name, check]) => check(value[name]) !== undefined);
    return invalid && `.${invalid[0]}${invalid[1](value[invalid[0]])}`;
  };
}

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;
export const oneOf = (...values: unknown[]) => matching((value) => values.includes(value));
export const between = (min: number, max: number) =>
  matching((value) => typeof value === "number" && value >= min && value <= max);
export const string = matching((value) => typeof value === "string");
export const flag = oneOf(undefined, true, false);
export const stringMap = matching(
  (value) => isObject(value) && Object.values(value).every((text) => typeof text === "string"),
);
