import type { LongCall, Progress } from "../slices.js";
import { tr } from "./language.js";
import type { Terminal } from "./terminal.js";

/** Work that is done sooner needs no progress. */
const PATIENCE_MS = 400;

/** How often people get news. */
const NEWS_MS = 100;

/** Does something that may take long, and tells people on a terminal how far it is. */
export async function followed<T>(terminal: Terminal, work: (call: LongCall) => Promise<T>): Promise<T> {
  if (!terminal.showsProgress) {
    return work({});
  }
  let next = performance.now() + PATIENCE_MS;
  const onProgress = (progress: Progress) => {
    const now = performance.now();
    if (now >= next) {
      next = now + NEWS_MS;
      terminal.progress(describe(progress));
    }
  };
  try {
    return await work({ onProgress });
  } finally {
    terminal.progress(undefined);
  }
}

function describe({ phase, fraction, bytes = 0, objects = 0, steps = 0, time }: Progress): string {
  switch (phase) {
    case "reading":
      return fraction === undefined
        ? tr("progress_reading_stream", { megabytes: Math.floor(bytes / 1e6) })
        : tr("progress_reading", { percent: Math.floor(fraction * 100) });
    case "preparing":
      return tr("progress_preparing", { objects, steps });
    case "running":
      if (fraction !== undefined) {
        return tr("progress_simulating", { percent: Math.floor(fraction * 100) });
      }
      return time === undefined ? tr("progress_running", { steps }) : tr("progress_running_at", { steps, time });
  }
}
