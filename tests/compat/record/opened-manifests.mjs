// The cases of 712eebc4, in which opened manifests run on three zones.
import { openFile } from "../helpers/app-state.mjs";
import { navigate } from "../helpers/visit.mjs";
import { press, stableState } from "./controls.mjs";
import { path } from "./release.mjs";
import { act, kubectl } from "./stage.mjs";

async function openInput(page, name) {
  await openFile(page, path(`tests/compat/inputs/${name}`));
  await stableState(page);
}

export const MANIFEST_CASES = {
  "missing-secret": {
    exported: true,
    stored: true,
    async prepare(page) {
      await openInput(page, "missing-secret.yaml");
      // Only a run has a digest, which covers the status of the waiting Pods.
      await kubectl(page, "kubectl scale deployment api --replicas=2");
      await press(page, "End");
    },
  },
  "missing Secret without actions": { stored: true, prepare: (page) => openInput(page, "missing-secret.yaml") },
  "failed-zone": {
    route: "#/nodes",
    exported: true,
    stored: true,
    async prepare(page) {
      await openInput(page, "application.yaml");
      await navigate(page, "#/nodes");
      await act(page, "fail:0");
      await press(page, "End");
    },
  },
};
