// Checks `kubectl loupe` through the real kubectl.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assertReadOnly } from "./audit.ts";
import { cli, parseForecast } from "./compare.ts";
import type { User } from "./control-plane.ts";
import type { Checks, LiveFixture } from "./live.ts";
import { targetOf } from "./objects.ts";
import { differences } from "./outcome.ts";
import { Random } from "./random.ts";
import { CASCADES, pickTarget } from "./targets.ts";

/** Kinds whose forecasts need more than metadata. */
const KINDS = [
  "Pod",
  "ReplicaSet",
  "Job",
  "PersistentVolumeClaim",
  "ServiceAccount",
  "CustomResourceDefinition",
  "Namespace",
  "Node",
];

function findings(json: string): string[] {
  const report: { findings: { ref: string; id: string; outcome: string }[] } = JSON.parse(json);
  return report.findings.map(({ ref, id, outcome }) => `${ref}: ${id}, ${outcome}`).sort();
}

export function pluginChecks({ plane, npmPackage, kubernetes, objects, dump, fromDump }: LiveFixture): Checks {
  // A wrapper, because only an npm installation makes the built file executable.
  const script = join(npmPackage, "dist/kubectl-loupe.js").replaceAll("'", "'\\''");
  mkdirSync(plane.path("plugins"));
  writeFileSync(plane.path("plugins/kubectl-loupe"), `#!/bin/sh\nexec node '${script}' "$@"\n`, { mode: 0o755 });
  const loupe = (user: User, args: string[]) => plane.kubectl(["loupe", ...args], { user, exitCodes: [1] });

  const checks: Checks = {};
  function addForecast(args: string[], target: string, cascade: string): void {
    checks[`plugin: forecast ${args.join(" ")} (${cascade}) is read-only and matches the dump`] = () =>
      assertReadOnly(plane, async () => {
        const live = await loupe("audited", ["forecast", ...args, "--cascade", cascade, "-o", "json"]);
        assert.deepEqual(differences(await fromDump(target, cascade), parseForecast(live)), []);
      });
  }
  addForecast(["deploy/web", "-n", "alpha"], "Deployment/alpha/web", "foreground");
  addForecast(["sts", "ledger", "-n", "alpha"], "StatefulSet/alpha/ledger", "background");
  const random = new Random("plugin");
  for (const kind of KINDS) {
    const target = targetOf(pickTarget(random, objects, { kinds: [kind] }));
    addForecast([target], target, random.pick(CASCADES));
  }

  checks["plugin: diagnose is read-only and matches the dump"] = () =>
    assertReadOnly(plane, async () => {
      const expected = findings(await cli(npmPackage, ["diagnose", dump, "--kubernetes", kubernetes, "--json"]));
      assert.match(expected.join(), /ConfigMap alpha\/held/);
      assert.deepEqual(findings(await loupe("audited", ["diagnose", "-A", "-o", "json"])), expected);
    });
  checks["plugin: forbidden kinds are named"] = async () => {
    const output = await loupe("restricted", ["forecast", "deploy/web", "-n", "alpha"]);
    assert.match(output, /ReplicaSet/);
    assert.match(output, /\bsecrets\b/);
    assert.match(output, /\bpersistentvolumes\b/);
  };
  return checks;
}
