// Compiles the messages in `locales/*/npm` to `dist/locales/messages.js`.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parse, Visitor } from "@fluent/syntax";

const folder = fileURLToPath(new URL("..", import.meta.url));

/** The messages that the workbench shows too. They exist once, in `locales/LOCALE/www`. */
const SHARED = `app_cancel app_close app_copy_failed dock_back dock_next editor_undo help_title link_broken
  open_pasted_name present_start rule_simulator rule_upstream share_copy_link share_save_scenario step_bar_pause
  step_bar_play`.split(/\s+/);

/** An esbuild plugin that keeps the Fluent runtime out of the bundles that use no message with a selector. */
export const optionalFluent = {
  name: "optional-fluent",
  setup: (bundler) =>
    bundler.onResolve({ filter: /src\/fluent\.js$/ }, () => ({
      path: join(folder, "src/fluent.ts"),
      sideEffects: false,
    })),
};

/** Writes one function per message, so that tsc checks ids and variables and each bundle has only what it uses. */
export function writeMessages() {
  const [english, chinese] = ["en", "zh-Hans"].map(readMessages);
  const code = ['import { format } from "../../src/fluent.js";'];
  const types = [];
  for (const id of new Set([...english.keys(), ...chinese.keys()])) {
    const [en, zh] = [english.get(id), chinese.get(id)];
    if (!en || !zh?.variables.every((name) => en.variables.includes(name))) {
      throw new Error(`locales: ${id} must exist in both languages, and use only the English message's variables`);
    }
    const fields = en.variables.map((name) => `${name}: string | number`).join(", ");
    code.push(`export const ${id} = (lang, variables) => /^zh/i.test(lang) ? ${zh.code} : ${en.code};`);
    types.push(`export function ${id}(lang: string${fields && `, variables: { ${fields} }`}): string;`);
  }
  mkdirSync(join(folder, "dist/locales"), { recursive: true });
  writeFileSync(join(folder, "dist/locales/messages.js"), code.join("\n"));
  writeFileSync(join(folder, "dist/locales/messages.d.ts"), types.join("\n"));
}

/** A locale's messages by id, each with its variables and a JavaScript expression that formats it. */
function readMessages(locale) {
  const messages = new Map();
  const directory = join(folder, "../../locales", locale);
  const files = ["npm", "www"].flatMap((part) => readdirSync(join(directory, part)).map((name) => `${part}/${name}`));
  for (const file of files.filter((name) => name.endsWith(".ftl"))) {
    const text = readFileSync(join(directory, file), "utf8");
    const isWanted = ({ type, id }) => (file.startsWith("www") ? SHARED.includes(id?.name) : !type.endsWith("Comment"));
    for (const entry of parse(text).body.filter(isWanted)) {
      const source = text.slice(entry.span.start, entry.span.end);
      const reject = () => {
        throw new Error(
          `${locale}/${file}: expected a unique snake_case id, then text, variables and selectors:\n${source}`,
        );
      };
      const id = entry.id?.name;
      if (entry.type !== "Message" || id.includes("-") || messages.has(id)) {
        reject();
      }
      const variables = new Set();
      Object.assign(new Visitor(), {
        visitVariableReference: (node) => variables.add(node.id.name),
        visitAttribute: reject,
        visitMessageReference: reject,
        visitTermReference: reject,
        visitFunctionReference: reject,
      }).visit(entry);
      const parts = entry.value.elements.map(({ value, expression }) =>
        expression ? expression.id && `String(variables.${expression.id.name})` : JSON.stringify(value),
      );
      const code = parts.every(Boolean)
        ? parts.join(" + ")
        : `format("${locale}", "${id}", ${JSON.stringify(source)}, variables)`;
      messages.set(id, { variables: [...variables], code });
    }
  }
  return messages;
}
