// Opens the scenario of a lesson in the workbench.
import { scenarioOf, type TryRequest } from "../../web/npm/src/lesson/engine.js";
import type { FrameFile } from "../../web/npm/src/lesson/types.js";
import type { Lesson } from "./library.js";
import { prepareFor } from "./module.js";
import { report } from "./notices.js";
import { language } from "./preferences.js";
import type { Workbench } from "./workbench.js";

export function openInWorkbench(workbench: Workbench, lesson: Lesson, request: TryRequest): void {
  const { source, lens } = request.file;
  workbench.request((player) => {
    prepareFor([source.text], language())
      .then((module) => {
        const [name, scenario] = [lesson.title(language()), scenarioOf(module, request)];
        // The workbench shows the scenario's own title, which is in English.
        const text = lesson.own ? scenario : JSON.stringify({ ...JSON.parse(scenario), title: name });
        const file = { ...source, name, text, builtIn: !lesson.own && lesson.number !== undefined };
        workbench.lesson = { lesson, name };
        player.openScenario(JSON.stringify({ ...file, lesson: source.text }), lens);
      })
      .catch(report);
  });
}

/** The last step of a lesson's main line, whose scenario has all of its commands. */
export function lastStepOf(file: FrameFile): TryRequest {
  const { scenes = [], challenge } = file.lesson ?? {};
  const indexes = scenes.flatMap(({ step, slider }, index) =>
    step === undefined || slider || index === challenge?.scene ? [] : index,
  );
  return { file, scene: indexes.at(-1) ?? 0, frame: 0 };
}
