// Records `pod-actions.json` by operating a released app. See README.md.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { kubeloupe } from "../../web/npm/test/helpers/cli.mjs";
import { copied } from "../e2e/helpers/app.mjs";
import { dockState } from "../e2e/helpers/shell.mjs";
import { screenName } from "./helpers/app-state.mjs";
import { frozen, frozenPath } from "./helpers/fixtures.mjs";
import { visit } from "./helpers/visit.mjs";
import { click, LABELS, press, stableState } from "./record/controls.mjs";
import { POD_CASES } from "./record/pod-actions.mjs";
import { generatedPods, podHistory, shownPods } from "./record/pods.mjs";
import { open, savedFile, storedOver } from "./record/recording.mjs";
import { RELEASE, since, writeJson } from "./record/release.mjs";

const FILE = "pod-actions.json";

async function position(page) {
  await stableState(page);
  const { step, steps, time } = await dockState(page);
  return { step, steps, time };
}

/** Returns the link, the exported scenario and the browser storage of the open cluster. */
async function share(page) {
  await click(page, "Share");
  await page.getByRole("button", { name: LABELS.copyLink }).waitFor();
  for (const consent of await page.getByLabel("so that a reload restores them").all()) {
    await consent.check();
  }
  await click(page, LABELS.copyLink);
  const { hash } = new URL(await copied(page, /#v\d\//));
  const scenario = (await savedFile(page, LABELS.export)).bytes.toString();
  return { hash, storage: (await storedOver(page)).storage, scenario };
}

for (const [name, { route, prepare, first = RELEASE }] of Object.entries(POD_CASES)) {
  test(name, { skip: !since(first) }, async (t) => {
    const page = await open(t, route);
    page.on("dialog", (dialog) => dialog.accept());
    const named = [];
    await prepare(page, async (prefix, index) => {
      const pod = (await generatedPods(page, prefix)).at(index);
      assert.ok(pod, `There is no generated Pod ${index} with the prefix "${prefix}".`);
      named.push(pod);
      return pod;
    });
    const [lens, sent] = [await screenName(page), await position(page)];
    const shared = await share(page);
    assert.deepEqual(await position(page), sent, "A reload shows another step.");

    await visit(page, { hash: shared.hash });
    assert.deepEqual(await position(page), sent, "The link shows another step.");
    const podsAtLink = await shownPods(page);
    await press(page, "End");
    const end = await position(page);

    const { code, stdout, stderr } = await kubeloupe(["run", "-", "--json"], { input: shared.scenario });
    assert.equal(code, 0, stderr);
    const { steps, final } = JSON.parse(stdout);
    const pods = await podHistory(shared.scenario, steps);
    const remaining = pods.flatMap((pod) => (pod.existsAtEnd ? [pod.name] : [])).sort();
    assert.deepEqual(remaining, final.flatMap(({ kind, metadata }) => (kind === "Pod" ? [metadata.name] : [])).sort());
    assert.deepEqual(remaining, await shownPods(page), "The link and the scenario end with different Pods.");
    const actions = JSON.stringify(JSON.parse(shared.scenario).actions);
    for (const pod of named) {
      // The Expectations lens exports a Pod as `replicaset/NAME/INDEX`.
      assert.ok(actions.includes(pod) || lens === "expectations", `No action names ${pod}: ${actions}`);
    }

    const atEnd = end.step === sent.step && end.time === sent.time;
    const others = existsSync(frozenPath(FILE, RELEASE)) ? frozen(FILE, RELEASE) : {};
    writeJson(FILE, { ...others, [name]: { lens, ...shared, position: sent, atEnd, named, podsAtLink, pods } });
  });
}
