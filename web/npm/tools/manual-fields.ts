// Writes the manual's tables of fields from the JSON schemas of lessons and puzzles.
import { readFileSync } from "node:fs";

/** The keywords of a JSON schema that the tables use. */
interface Schema {
  $ref?: string;
  allOf?: Schema[];
  anyOf?: Schema[];
  const?: string;
  definitions?: Record<string, Schema>;
  description?: string;
  enum?: string[];
  oneOf?: Schema[];
  properties?: Record<string, Schema>;
  required?: string[];
}

const choiceOf = new Intl.ListFormat("en-GB", { type: "disjunction" });

const table = (heading: string, rows: [name: string | undefined, meaning: string][]): string =>
  [
    `| ${heading} | Meaning |`,
    "|---|---|",
    ...rows.map(([name, meaning]) => `| \`${name}\` | ${meaning.replaceAll("\n", " ").replaceAll("|", "\\|")} |`),
  ].join("\n");

/** A Markdown table of the fields or the values of the definition at `pointer`, such as `/definitions/Step`. */
export function definitionTable(file: string, pointer: string): string {
  const { definitions = {} }: Schema = JSON.parse(readFileSync(file, "utf8"));
  const resolve = (reference = "") => definitions[reference.split("/").at(-1) ?? ""];
  const { properties, required = [], oneOf } = resolve(pointer) ?? {};
  if (oneOf) {
    return table(
      "Value",
      oneOf.map((value) => [value.const, value.description ?? ""]),
    );
  }
  if (!properties) throw new Error(`${file} has no fields at ${pointer}; correct the link`);

  const meaning = (name: string, field: Schema): string => {
    const values = resolve((field.allOf?.[0] ?? field.anyOf?.[0] ?? field).$ref)?.enum?.map((value) => `\`${value}\``);
    const sentences = [field.description, values && `The value is ${choiceOf.format(values)}.`].filter(Boolean);
    if (sentences.length === 0) throw new Error(`${file} does not describe ${pointer}/${name}; add a doc comment`);
    return [...(required.includes(name) ? ["**Required.**"] : []), ...sentences].join(" ");
  };
  const fields = Object.entries(properties);
  fields.sort(([one], [other]) => Number(required.includes(other)) - Number(required.includes(one)));
  return table(
    "Field",
    fields.map(([name, field]) => [name, meaning(name, field)]),
  );
}
