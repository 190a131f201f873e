// Hides the values of environment variables in Markdown reports, which are meant to be shared.

/** The path of an env value, or of any field that contains one. */
const CONTAINS_ENV = /^(spec(\.\w*[cC]ontainers(\[\d+\](\.env(\[\d+\](\.value)?)?)?)?)?)?$/;

/** An env list in an embedded JSON or YAML manifest, such as the last-applied-configuration annotation. */
const EMBEDDED_ENV = /env\\*"?\s*:[\s\S]*value\\*"?\s*:/;

function hidesEverything(field: string, text: string): boolean {
  return CONTAINS_ENV.test(field) ? field.endsWith(".value") : field.startsWith("metadata") && EMBEDDED_ENV.test(text);
}

/** Replaces the env values in the JSON text of `field`. */
export function hideEnvInJson(field: string, json: string, placeholder: string): string {
  if (hidesEverything(field, json)) {
    return placeholder;
  }
  return CONTAINS_ENV.test(field)
    ? JSON.stringify(JSON.parse(json), (key, value) => (key === "value" ? placeholder : value))
    : json;
}

/** Cuts the hashed text of `field` at its first env value. That text does not quote strings, so the end of a value is unknown. */
export function hideEnvInHashedText(field: string, text: string, placeholder: string): string {
  if (hidesEverything(field, text)) {
    return placeholder;
  }
  return CONTAINS_ENV.test(field) ? text.replace(/Value:[\s\S]*/, `Value:${placeholder}…`) : text;
}
