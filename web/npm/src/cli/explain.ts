import { kubernetes, type Language, type Rule, topics } from "kubeloupe-rules";
import type { Command } from "./command.js";
import { Failure } from "./failure.js";
import { nearest } from "./near.js";

const RULES = topics.flatMap((topic) => topic.rules);

const MESSAGES = {
  en: {
    upstream: `Source in Kubernetes ${kubernetes}:`,
    simulator: "This rule is defined by the simulator, not by Kubernetes.",
  },
  zh: {
    upstream: `Kubernetes ${kubernetes} 中的源码：`,
    simulator: "此规则由模拟器定义，并非来自 Kubernetes。",
  },
};

/** `kubeloupe explain` */
export const explain: Command = {
  name: "explain",
  synopsis: "[RULE] [--json]",
  summary: "Explains a rule id, such as GC-39.",
  details: `Prints the rule's title, explanation and location in the Kubernetes source. Ids are not case-sensitive.
Without an id, lists all rules.`,
  options: {
    json: { help: "print JSON" },
    lang: { value: "NAME", choices: ["en", "zh"], help: "the output language (default: en)" },
  },
  async run(given, terminal) {
    const [id, ...extra] = given.positionals();
    if (extra.length > 0) {
      throw new Failure("explain takes at most one rule id.", "Example: kubeloupe explain GC-39");
    }
    const lang = given.value("lang") === "zh" ? "zh" : "en";
    const rule = id === undefined ? undefined : find(id);
    if (given.has("json")) {
      terminal.json(JSON.stringify(rule ? toJson(rule, lang) : RULES.map((each) => toJson(each, lang)), null, 2));
    } else {
      terminal.print(rule ? describe(rule, lang) : list(lang));
    }
    return 0;
  },
};

function find(id: string): Rule {
  // Source comments can cite a step of a rule, as in NL-7.3.
  const wanted = id.replace(/\.\d+[a-z]?$/, "").toLowerCase();
  const found = RULES.find((rule) => rule.id.toLowerCase() === wanted);
  if (found !== undefined) {
    return found;
  }
  const ids = RULES.map((rule) => rule.id);
  const near = nearest(id, ids);
  const hint = near === undefined ? "" : `Did you mean ${near}? `;
  throw new Failure(`unknown rule id "${id}".`, `${hint}Run \`kubeloupe explain\` to list all rules.`);
}

function toJson({ id, title, explanation, upstream }: Rule, lang: Language) {
  return {
    id,
    title: title[lang],
    explanation: explanation[lang],
    upstream: upstream && { version: kubernetes, ...upstream },
  };
}

function describe({ id, title, explanation, upstream }: Rule, lang: Language): string[] {
  const messages = MESSAGES[lang];
  const source = upstream ? [messages.upstream, `  ${upstream.file}`, `  ${upstream.symbol}`] : [messages.simulator];
  return [`${id}  ${title[lang]}`, "", explanation[lang], "", ...source];
}

function list(lang: Language): string[] {
  return topics.flatMap(({ title, rules }) => [
    title[lang],
    ...rules.map((rule) => `  ${rule.id.padEnd(7)} ${rule.title[lang]}`),
    "",
  ]);
}
