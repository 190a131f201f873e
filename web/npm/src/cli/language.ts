import { parseArgs } from "node:util";
import * as messages from "../../dist/locales/messages.js";
import type { Language } from "../question.js";

/** Parses only `--lang`, and accepts any other option. */
export function globalArguments(args: string[]) {
  return parseArgs({ args, options: { lang: { type: "string" } }, strict: false });
}

/** The language of the process. It is read first, because it applies to help and to errors in other arguments. */
export const lang: Language = globalArguments(process.argv.slice(2)).values.lang === "zh" ? "zh" : "en";

type Messages = typeof messages;
type Variables<Message> = Message extends (lang: string, ...rest: infer Rest) => string ? Rest : never;

/** Formats a message in the language of the process. */
export function tr<Id extends keyof Messages>(id: Id, ...variables: Variables<Messages[Id]>): string {
  return Reflect.apply(Reflect.get(messages, id), undefined, [lang, ...variables]);
}
