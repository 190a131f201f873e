// Gives each action of a run a step, followed by its turning points.

import type { Clip } from "../../../web/npm/src/figure-types.js";
import { type Entry, stepOf } from "./commands.js";
import { editFile, readFile, START, type StepSpec } from "./lesson-file.js";
import { type Outline, type Run, type Simulate, withOutline } from "./outline.js";
import type { Manifest, Scenario } from "./shorten.js";
import { placeAt } from "./steps.js";

/** Lets the simulator read a file before its steps are chosen. */
export const ONE_STEP = [{ say: "." }];
const MAX_TURNING_POINTS = 3;
/** The caption of a later step names the actions beyond this number. */
const MAX_ACTIONS = 20;
/** The generated parts of names, which depend on how a workload is written. */
const GENERATED = /-[b-df-hj-np-tv-xz24-9]{5,10}\b/g;

/** The events that change the fate of an object or a workload. The others depend on exact times. */
const EFFECTS =
  /^(created|removed|evicted|refused|status|volume|reference\w+|adopted|released|workload\w+|drainEnded|batch\w*|expired|eventLost)$/;

/** The events that are no turning points. */
const DETAILS = /^(heartbeat|breaker|zoneState|pod(Not)?Ready|nodeReady|untainted|evictionScheduled|workloadAffected)/;

const wordsOf = ({ groups }: Clip) =>
  groups.flatMap(({ label }) => label?.replace(GENERATED, "").replace(/image: [^,]*/, "") ?? []).sort();

/** The words in the first picture. */
export const describeStart = (outline: Outline): string => JSON.stringify(wordsOf(outline.eventPicture(0, 0)));

/**
 * What a reader learns from a whole figure. The `story` is its actions and their effects. The `details` are the times of
 * those effects and the last picture, which also depend on when the actions are taken.
 */
export function describeFigure(outline: Outline): { story: string; details: string; podNames: string } {
  const { events, actions } = outline.runBefore(outline.steps.length);
  const effects = events.filter(({ name }) => EFFECTS.test(name));
  const texts = effects.map(({ name, subject, detail }) => `${name} ${subject} ${detail}`.replace(GENERATED, ""));
  const times = effects.map(({ name, seconds }) => `${name} ${Math.round(seconds)}`);
  // The order of the objects in a file decides that of simultaneous events.
  return {
    story: JSON.stringify([actions.map(({ title }) => title.replace(GENERATED, "")), texts.sort()]),
    details: JSON.stringify([times.sort(), wordsOf(outline.eventPicture(outline.steps.length, events.length - 1))]),
    podNames: [...outline.references.keys()].sort().join(),
  };
}

/** For each action, the indexes of its event and of a few different ones before the next action. */
function turningPoints({ events, actions }: Run): number[][] {
  return actions.map(({ title, event }, index) => {
    const end = actions[index + 1]?.event ?? events.length - 1;
    const firsts = new Map<string, number>();
    for (const [later, { name, caption, isNotable }] of events.entries())
      if (
        later > event &&
        later < end &&
        isNotable &&
        !DETAILS.test(name) &&
        !(title && caption.startsWith(title)) &&
        !firsts.has(name)
      )
        firsts.set(name, later);
    return [event, ...[...firsts.values()].slice(-MAX_TURNING_POINTS)];
  });
}

/** Splits the entries of `actions` into what the user did at once. */
function groupsOf(entries: Entry[]): Entry[][] {
  const keyOf = ({ at = "0s", afterSteps, ...entry }: Entry = {}) => `${at} ${Object.keys(entry)}`;
  const starts = [...entries.keys()].filter(
    (index) => entries[index]?.afterSteps || keyOf(entries[index]) !== keyOf(entries[index - 1]),
  );
  return starts.map((start, index) => entries.slice(start, starts[index + 1]));
}

/**
 * Ways to write a scenario's actions as steps, the shortest first. In the longer ones, an action comes before the previous
 * one has had all its effects. Each comes with its `exact` form, which has whole manifests and the names of containers. The
 * caller checks whether one gives the same story as `run`.
 */
export function stepForms({ actions = [], objects = [] }: Scenario, run: Run): Record<"steps" | "exact", StepSpec[]>[] {
  const [groups, points, { events }] = [groupsOf(actions), turningPoints(run), run];
  const cluster = [...objects, ...actions.flatMap(({ create }) => (create ?? []) as Manifest[])];
  const timeOf = (action: number) => `${Math.ceil(events[points[action]?.[0] ?? 0]?.seconds ?? 0)}s`;
  /** A step with a time in `at` makes the next command run at that time. */
  const timed = (commands: StepSpec[], keepsTime: (next: StepSpec) => unknown) =>
    commands.flatMap((command, index): StepSpec[] => {
      const [own = [], next] = [points[index], commands[index + 1]];
      const step = index === 0 && timeOf(0) !== "0s" ? { ...command, after: timeOf(0) } : command;
      if (!next || !keepsTime(next)) return [step];
      const [first, ...later] = own.map((event, point) =>
        placeAt({ events, first: point > 0 ? (own[point - 1] ?? 0) + 1 : event }, event),
      );
      const wait = { at: timeOf(index + 1) };
      return later.length > 0 ? [{ ...step, ...first }, ...later, wait] : [{ ...step, ...wait }];
    });
  const plain = [cluster, undefined].map((known) => groups.map((group) => stepOf(group, known)));
  const [brief = [], exact = []] = plain.map((commands) => {
    if (points.length !== groups.length) return [commands];
    // The time of a recovery decides how long the outage lasts.
    return [timed(commands, ({ recover }) => recover), timed(commands, () => true)];
  });
  const forms = [brief, exact].flatMap((lists) => lists.map((steps, index) => ({ steps, exact: exact[index] })));
  return groups.length > 0 && groups.length <= MAX_ACTIONS
    ? [...new Set(forms.map((form) => JSON.stringify(form)))].map((text) => JSON.parse(text))
    : [];
}

/** Gives a file without steps its start, its actions with their turning points, and its end. The actions stay in place. */
export function withFirstSteps(text: string, simulate: Simulate): string {
  const { lesson } = readFile(text);
  if (lesson?.steps !== undefined || lesson?.challenge?.incident) return text;
  const withSteps = (steps: object[]) =>
    editFile(text, (file) => {
      file.lesson = Object.assign(file.lesson ?? {}, { steps });
    });
  const run = withOutline(simulate, withSteps(ONE_STEP), (outline) => outline.runBefore(0));
  const points = turningPoints(run.actions.length > 0 ? run : { ...run, actions: [{ title: "", event: 0 }] });
  const chosen = [...new Set([0, ...points.slice(0, MAX_ACTIONS).flat(), run.events.length - 1])];
  return withSteps(
    chosen.map((event, step) =>
      step > 0 ? placeAt({ events: run.events, first: (chosen[step - 1] ?? 0) + 1 }, event) : { ...START },
    ),
  );
}
