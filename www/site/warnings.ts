import * as messages from "../../web/npm/dist/locales/messages.js";
import { isCrash } from "./crash.js";
import type { Module } from "./module.js";
import { language } from "./preferences.js";

type Problem = { message: string; line?: number };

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
  return problems.map(({ message, line }) => (line ? messages.site_at_line(language(), { line, message }) : message));
}
