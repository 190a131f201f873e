// Has the engine write a figure for the workbench's run. `figures/src/lesson/writer` has the rules, and writes the JSON.
import * as messages from "../../../web/npm/dist/locales/messages.js";
import { turn } from "../../../web/npm/src/slices.js";
import type { Module } from "../module.js";
import type { Origin } from "./draft.js";
import { editFile } from "./lesson-file.js";
import { Outline } from "./outline.js";
import { toYaml } from "./yaml-style.js";

/** The detail of the workbench's `figure` event. */
export interface FigureEvent {
  /** The engine's `FigureRequest`, without `drawn` and `lang`. */
  request: { scenario: string };
  origin: Origin;
  /** Whether private values were left out of the request. */
  omitsPrivate: boolean;
}

type Warning =
  | { id: "noDeletion" | "oneRun" | "otherNames" | "exactForm" }
  | { id: "differs"; object: string }
  | { id: "bystanders"; names: string[] }
  | { id: "hidden"; limit: number; kinds: string[] }
  | { id: "hiddenPods" | "omittedMoments"; count: number };

interface WrittenFigure {
  /** The source. If the scenario's text `isKept`, it has only the fields to add to `lesson`. */
  file: object;
  isKept: boolean;
  warnings: Warning[];
}

export interface Figure {
  text: string;
  warnings: string[];
  /** The simulation of `text`, unless the scenario is a lesson already. */
  outline: Outline | undefined;
}

/** `drawn` are the objects in the workbench's picture. The page can respond between the simulations. */
export async function writeFigure(
  module: Module,
  { request, omitsPrivate }: FigureEvent,
  drawn: string[],
  lang: string,
  isNarrow: boolean,
): Promise<Figure> {
  const writer = new module.FigureWriterHandle(JSON.stringify({ ...request, drawn, lang }));
  try {
    let json: string | undefined;
    do {
      await turn();
      json = writer.advance();
    } while (json === undefined);
    const { file, isKept, warnings }: WrittenFigure = JSON.parse(json);
    await turn();
    const text = isKept ? withLessonFields(request.scenario, file) : toYaml(file);
    const handle = writer.takeOutline(isNarrow);
    return {
      text,
      warnings: [
        ...(omitsPrivate ? [messages.author_private_omitted(lang)] : []),
        ...warnings.map((warning) => describe(warning, lang)),
      ],
      outline: handle && new Outline(handle),
    };
  } finally {
    writer.free();
  }
}

const withLessonFields = (text: string, fields: object): string =>
  editFile(text, (file) => {
    if (Object.keys(fields).length > 0) file.lesson = Object.assign(file.lesson ?? {}, fields);
  });

function describe(warning: Warning, lang: string): string {
  switch (warning.id) {
    case "noDeletion":
      return messages.author_no_deletion(lang);
    case "oneRun":
      return messages.author_one_run(lang);
    case "otherNames":
      return messages.author_other_names(lang);
    case "exactForm":
      return messages.author_exact_form(lang);
    case "differs":
      return messages.author_differs(lang, warning);
    case "bystanders":
      return messages.author_bystanders(lang, { names: warning.names.join(", ") });
    case "hidden":
      return messages.author_too_many(lang, { limit: warning.limit, kinds: warning.kinds.join(", ") });
    case "hiddenPods":
      return messages.author_too_many_pods(lang, warning);
    case "omittedMoments":
      return messages.author_omitted_moments(lang, warning);
  }
}
