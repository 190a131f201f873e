// Finds the generated Pods of 5a8a844f and 83ed94b2, in the app and in an exported scenario.
import assert from "node:assert/strict";
import { simulate } from "../../../web/npm/dist/index.js";
import { stableState } from "./controls.mjs";

const ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

/** Both releases derive the suffix of a generated name from the resourceVersion of the new object. */
function suffixOf(resourceVersion) {
  const number = resourceVersion * 7_919_113;
  return Array.from({ length: 5 }, (_, digit) => ALPHABET[Math.floor(number / 27 ** digit) % 27]).join("");
}

const SUFFIXES = Array.from({ length: 20_000 }, (_, resourceVersion) => suffixOf(resourceVersion));

/** The resourceVersion at which a Pod was created, or -1 if its name was not generated. */
const createdAt = ({ name }) => SUFFIXES.indexOf(name.slice(-5));
const byCreation = (one, other) => createdAt(one) - createdAt(other);

/** Runs a command at the prompt, and returns its output. */
export async function output(page, command) {
  const lens = page.locator("[data-main]:not([hidden])");
  await lens.getByLabel("Simulated kubectl command").fill(command);
  await page.keyboard.press("Enter");
  await stableState(page);
  const text = await lens
    .getByRole("log")
    .locator(".prompt-entry", { hasText: `$ ${command}` })
    .last()
    .innerText();
  assert.doesNotMatch(text, /error/i);
  await page.keyboard.press("Escape");
  return text.replace(command, "");
}

/** The sorted names of the Pods at the step that the app shows. */
export const shownPods = async (page) =>
  ((await output(page, "kubectl get pods -A -o name")).match(/(?<=pod\/)\S+/g) ?? []).sort();

/** The generated names that start with `prefix` at the step that the app shows, oldest first. */
export async function generatedPods(page, prefix) {
  const pods = (await shownPods(page)).map((name) => ({ name }));
  const generated = pods.filter((pod) => pod.name.startsWith(prefix) && createdAt(pod) >= 0);
  return generated.sort(byCreation).map(({ name }) => name);
}

/** Advances to the next step that mentions a Pod, because listing the objects after every step takes minutes. */
function stepToPod(simulation, limit) {
  while (simulation.position < limit) {
    if (JSON.stringify(simulation.step()).includes("Pod")) {
      return true;
    }
  }
  return false;
}

/** Every Pod that exists during the first `steps` steps of a scenario, in order of creation. */
export async function podHistory(scenario, steps) {
  const simulation = await simulate(scenario);
  const history = new Map();
  do {
    const pods = simulation.objects().flatMap(({ kind, metadata }) => (kind === "Pod" ? [metadata] : []));
    for (const pod of history.values()) {
      pod.existsAtEnd = false;
    }
    for (const { uid, namespace, name, ownerReferences: [owner] = [], ...metadata } of pods.sort(byCreation)) {
      const first = history.get(uid) ?? {
        namespace,
        name,
        owner: owner ? `${owner.kind}/${owner.name}` : null,
        generated: createdAt({ name }) >= 0,
        existsAtStart: simulation.position === 0,
      };
      const { labels = {}, finalizers = [] } = metadata;
      history.set(uid, { ...first, existsAtEnd: true, labels, finalizers });
    }
  } while (stepToPod(simulation, steps));
  simulation.free();
  return [...history.values()];
}
