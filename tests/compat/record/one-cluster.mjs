// The cases of 83ed94b2, whose `#v4/` links hold one cluster and the lens that shows it.
import { test } from "node:test";
import { frozen } from "../helpers/fixtures.mjs";
import { recorded } from "./recording.mjs";
import { builtIn } from "./release.mjs";
import { STAGE_CASES } from "./stage.mjs";
import { WORKBENCH_CASES } from "./workbench.mjs";

export const ONE_CLUSTER_CASES = {
  "drawn-actions": WORKBENCH_CASES["drawn-actions"],
  "nodes-built": WORKBENCH_CASES["nodes-built"],
  "expectations-actions": WORKBENCH_CASES["expectations-actions"],
  "hash edit": STAGE_CASES["hash edit"],
};

export function recordAddedRoutes() {
  test("routes of new pages and gallery figures", () => {
    const { pages, gallery } = frozen("app.json", "5a8a844f");
    recorded.pages = builtIn("lessons", "incidents")
      .map(({ id }) => id)
      .filter((id) => !pages.includes(id));
    recorded.gallery = builtIn("gallery")
      .map(({ id }) => `#/${id}`)
      .filter((route) => !gallery.includes(route));
  });
}
