import * as messages from "../../web/npm/dist/locales/messages.js";
import { isCrash } from "./crash.js";
import type { Module } from "./module.js";
import { language } from "./preferences.js";

type Problem = { message: string; line?: number };

/** The indented list that ends a message about an `at`, with the line that introduces it. It is for the CLI. */
const EVENT_LIST = /\n.*(\n {2}.*)+$/;

/** A failed `at` or `expect` is only a warning here, because the lesson can still be played. */
export function warningsOf(figure: InstanceType<Module["FigureHandle"]>): string[] {
  let problems: Problem[];
  try {
    problems = JSON.parse(figure.warnings());
  } catch (error) {
    if (isCrash(error)) throw error;
    problems = (error as { cause: { problems: Problem[] } }).cause.problems;
  }
  problems.push(...JSON.parse(figure.notes()));
  return problems.map(({ message: whole, line }) => {
    const message = whole.replace(EVENT_LIST, "");
    return line ? messages.site_at_line(language(), { line, message }) : message;
  });
}
