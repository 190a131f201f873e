// Reads the built-in puzzles.
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "yaml";

const FOLDER = new URL("../../../content/puzzles/", import.meta.url);

/** Each file's `puzzle` section, with its id and the text of the whole file. */
export const PUZZLES = readdirSync(FOLDER)
  .filter((name) => name.endsWith(".yaml"))
  .sort()
  .map((name) => {
    const text = readFileSync(new URL(name, FOLDER), "utf8");
    return { id: name.replace(/^\d+-|\.yaml$/g, ""), text, ...parse(text).puzzle };
  });

/** The player's state when the learner has entered a program of a file, and not checked it yet. */
export const fixing = (program) => ({ phase: "fix", program: program.trimEnd().split("\n"), moves: [] });

/** Stores a learner's work on a puzzle. A page that is loaded afterwards resumes it. */
export const storeWork = (page, id, puzzle) =>
  page.evaluate(
    ([id, puzzle]) => localStorage.setItem(`kubeloupe.lesson.${id}`, JSON.stringify({ puzzle })),
    [id, puzzle],
  );
