// The cases of 83ed94b2, whose `#v4/` links hold one cluster and the lens that shows it.
import { test } from "node:test";
import { frozen, isAtLeast, RELEASES } from "../helpers/fixtures.mjs";
import { recorded } from "./recording.mjs";
import { builtIn, RELEASE } from "./release.mjs";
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
    const earlier = RELEASES.filter((other) => !isAtLeast(other, RELEASE)).map((other) => frozen("app.json", other));
    const [pages, gallery] = ["pages", "gallery"].map((list) => earlier.flatMap((app) => app[list] ?? []));
    recorded.pages = builtIn("lessons", "incidents")
      .map(({ id }) => id)
      .filter((id) => !pages.includes(id));
    recorded.gallery = builtIn("gallery")
      .map(({ id }) => `#/${id}`)
      .filter((route) => !gallery.includes(route));
  });
}
