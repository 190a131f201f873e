import { loadPlayer } from "../node-player.js";
import { Failure } from "./failure.js";
import { lang } from "./language.js";
import type { Source } from "./sources.js";

/** `kubeloupe_engine::lesson::Report` */
export interface LessonReport {
  readonly title: string;
  readonly checks: readonly { ok: boolean; field: string; line: number; message: string }[];
}

/** Checks a scenario's `lesson` section, if it has one. */
export function checkLesson({ name, bytes }: Source): LessonReport | undefined {
  // Plain scenarios do not need the player's module.
  if (!Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).includes("lesson")) {
    return undefined;
  }
  const json = withFailure(() => loadPlayer().checkLesson(name, bytes, lang));
  return json === undefined ? undefined : JSON.parse(json);
}

/** The events that a lesson can refer to, one per line. */
export function listEvents({ name, bytes }: Source): string[] {
  return withFailure(() => loadPlayer().listEvents(name, bytes, lang)).split("\n");
}

function withFailure<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (typeof error !== "string") {
      throw error;
    }
    const [message = "", ...details] = error.split("\n");
    throw new Failure(message, details);
  }
}
