// Turns the run that the workbench shows into a lesson file.
import * as messages from "../../../web/npm/dist/locales/messages.js";
import type { Origin } from "./draft.js";
import { editFile } from "./lesson-file.js";
import { type Outline, type Simulate, type View, withOutline } from "./outline.js";
import { describeFigure, describeStart, ONE_STEP, stepForms } from "./run-steps.js";
import { shortForms } from "./short-form.js";
import { attempt, type Manifest, type Scenario, shorten } from "./shorten.js";
import { toYaml } from "./yaml-style.js";

/** The detail of the workbench's `figure` event. */
export interface FigureRequest {
  scenario: string;
  lens: View;
  origin: Origin;
  /** Whether the scenario was generated from a dump or a drawing, instead of written by someone. */
  isCluster: boolean;
  /** Whether the user drew the cluster, or opened its manifests. */
  isWritten: boolean;
  /** The version that a scenario without `kubernetes` has. */
  defaultVersion: string;
  /** The objects that the forecast deletes. */
  deleted: string[] | null;
}

/** The most objects that the deletion view draws. */
const MAX_OBJECTS = 24;
const INCIDENTAL_KINDS = ["ControllerRevision", "Endpoints", "EndpointSlice", "ServiceAccount"];

const subjectOf = ({ kind, metadata: { namespace, name } }: Manifest) =>
  `${kind} ${namespace ? `${namespace}/` : ""}${name}`;

export function parseJson(text: string): Scenario | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * A lesson file, which has no steps if the actions cannot be written as such. `drawn` are the objects in the workbench's picture. Of a
 * larger cluster, the file has only those.
 */
export function fileOfRun(request: FigureRequest, drawn: string[], simulate: Simulate, lang: string) {
  const view = request.lens === "deletion" ? undefined : request.lens;
  const scenario = parseJson(request.scenario);
  if (scenario === undefined) {
    const text = editFile(request.scenario, (file) => {
      if (view && file.lesson?.view === undefined) file.lesson = Object.assign(file.lesson ?? {}, { view });
    });
    return { text, warnings: [] };
  }
  // The user's actions outdate a scenario's checks and captions.
  delete scenario.expect;
  // The assumed objects keep their annotation, and a figure cannot turn them off.
  delete scenario.imported;
  // The Nodes lens pads its run with quiet minutes.
  if (request.isWritten) delete scenario.until;
  if (scenario.kubernetes === request.defaultVersion) delete scenario.kubernetes;
  const { objects = [] } = scenario;
  if (!view && objects.length === 0 && !scenario.generate && !scenario.files)
    throw new Error(messages.author_no_objects(lang));
  const isRead = request.origin === "dump" || request.origin === "liveCluster";
  const isDump = scenario.snapshot === true && (isRead || objects.length > MAX_OBJECTS);
  // It is the name of a sample, a file or a host.
  if (request.isCluster || request.isWritten) delete scenario.title;
  const shown = objects.filter((object) => drawn.includes(subjectOf(object)));
  const isCut = isDump && !view && shown.length > 0 && shown.length < objects.length;
  if (isCut) scenario.objects = shown;
  if (request.isWritten && !view) scenario.objects = withoutBystanders(scenario);
  const surplus = view ? [] : surplusKinds(scenario.objects ?? []);
  const { hide = surplus.length > 0 ? surplus : undefined } = (scenario.lesson ?? {}) as { hide?: string[] };
  const toText = (scenario: Scenario) => JSON.stringify({ ...scenario, lesson: { view, hide, steps: ONE_STEP } });
  const actions = JSON.stringify(scenario.actions ?? []);
  if (scenario.authored && actions.includes('"Pod"')) {
    const references = withOutline(simulate, toText(scenario), (run) => run.references);
    scenario.actions = JSON.parse(actions, (key, value) => (key === "name" && references.get(value)) || value);
  }
  const { podNames } = withOutline(simulate, toText(scenario), describeFigure);
  const short = shorten(
    scenario,
    (scenario) => withOutline(simulate, toText(scenario), (run) => describeRun(run)),
    isDump,
  );
  const differing = isCut
    ? withOutline(simulate, toText(short), (run) => differences(run, request.deleted, shown))
    : [];
  const warnings = differing.map((object) => messages.author_differs(lang, { object }));
  if (request.isCluster && !scenario.actions?.length) warnings.push(messages.author_no_deletion(lang));
  if (view === "expectations" && actions.includes('"lagEvents"')) warnings.push(messages.author_one_run(lang));
  if (hide === surplus)
    warnings.push(messages.author_too_many(lang, { limit: MAX_OBJECTS, kinds: surplus.join(", ") }));
  const [original, run] = withOutline(
    simulate,
    toText(short),
    (outline) => [describeFigure(outline), outline.runBefore(0)] as const,
  );
  const figures = new Map<string, typeof original | undefined>([[toText(short), original]]);
  const figureOf = (text: string) => {
    if (!figures.has(text))
      figures.set(
        text,
        attempt(() => withOutline(simulate, text, describeFigure)),
      );
    return figures.get(text);
  };
  const isSame = (text: string, exact: string) =>
    figureOf(text)?.story === original.story && figureOf(text)?.details === figureOf(exact)?.details;
  const forms = request.isWritten || (request.isCluster && !view) ? shortForms(short, !view) : [];
  // These policies are about the collector's queues, which a figure with steps omits by default. With further
  // actions, the queues would leave too little room for the objects.
  const queues = !view && scenario.actions?.length === 1 && /"(Foreground|Orphan)"/.test(actions) ? true : undefined;
  const lesson = { view, hide, queues, lang: lang === "en" ? undefined : lang };
  const write = (form: Scenario, steps?: object[]) => {
    const file = { ...form, ...(steps && { actions: undefined }) };
    if (form === short) return toYaml({ ...file, lesson: { ...lesson, steps } });
    return toYaml({
      ...file,
      tree: form.tree || (steps ? undefined : ""),
      lesson: JSON.stringify(lesson) === "{}" ? undefined : lesson,
      steps,
    });
  };
  const start = (form: Scenario) =>
    attempt(() => withOutline(simulate, toText({ ...form, actions: [] }), describeStart));
  // The times in an example or a scenario file are deliberate, so its actions stay in place.
  const isTimed = !request.isWritten && !request.isCluster && (scenario.actions ?? []).length > 1;
  const [wanted, lists] = [start(short), isTimed ? [] : stepForms(scenario, run)];
  for (const form of [...forms, short]) {
    if (form !== short && start(form) !== wanted) continue;
    const { steps } = lists.find(({ steps, exact }) => isSame(write(form, steps), write(short, exact))) ?? {};
    if (!steps && !isSame(toText(form), toText(short))) continue;
    if (figureOf(steps ? write(form, steps) : toText(form))?.podNames !== podNames)
      warnings.push(messages.author_other_names(lang));
    return { text: write(form, steps), warnings };
  }
  return { text: write(short), warnings };
}

/** If the picture cannot hold all workloads, leaves out those that no action concerns, with the objects of their name. */
function withoutBystanders({ objects = [], actions = [] }: Scenario): Manifest[] {
  const text = JSON.stringify(actions);
  const workloads = objects.filter(({ kind }) => /^(Deployment|StatefulSet|DaemonSet)$/.test(kind));
  const others = workloads
    .filter(({ metadata }) => !text.includes(`"${metadata.name}`))
    .map(({ metadata }) => metadata.name);
  const concernsAll =
    others.length === workloads.length ||
    /"(fault|drain|Node|Namespace)"/.test(text) ||
    objects.some(({ metadata }) => metadata.ownerReferences);
  // A workload also has a ReplicaSet or a revision, and a Pod.
  const fits = objects.length + 2 * workloads.length <= MAX_OBJECTS;
  return fits || concernsAll
    ? objects
    : objects.filter(
        ({ kind, metadata }) => !(others.includes(metadata.name) && /^(Deployment|\w+Set|Service\w*)$/.test(kind)),
      );
}

/** The kinds to hide so that the rest fits into the picture: incidental ones, and then those with the most objects. */
function surplusKinds(objects: Manifest[]): string[] {
  const count = (kind: string) => objects.filter((object) => object.kind === kind).length;
  const rank = (kind: string) => count(kind) + (INCIDENTAL_KINDS.includes(kind) ? objects.length : 0);
  const kinds = [...new Set(objects.map(({ kind }) => kind))].sort((one, other) => rank(other) - rank(one));
  const hidden: string[] = [];
  // Nodes' Leases and active Namespaces are not drawn anyway.
  let left = objects.length - count("Lease") - Math.max(0, count("Namespace") - 1);
  for (const kind of kinds.slice(0, -1).filter((kind) => kind !== "Lease" && kind !== "Namespace")) {
    if (left > MAX_OBJECTS) hidden.push(kind);
    left -= count(kind);
  }
  return hidden;
}

/** What a reader can see of a run: its events, and the words in its first and last picture. */
function describeRun(outline: Outline): string {
  const { events } = outline.runBefore(0);
  const pictures = [0, events.length - 1].map((event) => outline.eventPicture(0, event).groups);
  const words = pictures.map((groups) => groups.map(({ label = "" }) => label).sort());
  const described = events.map((event) => JSON.stringify({ ...event, caption: "" }));
  return JSON.stringify([described, words]);
}

/** The objects that are deleted in either the figure or the forecast, but not in both. */
function differences(outline: Outline, deleted: string[] | null, objects: Manifest[]): string[] {
  const { events } = outline.runBefore(0);
  const [removed = [], created = []] = ["removed", "created"].map((wanted) =>
    events.flatMap(({ name, subject }) => (name === wanted ? subject : [])),
  );
  // The figure also draws owners that are only assumed to exist.
  const subjects = new Set([...objects.map(subjectOf), ...removed.filter((one) => !created.includes(one))]);
  return [...subjects].filter((one) => deleted && deleted.includes(one) !== removed.includes(one));
}
