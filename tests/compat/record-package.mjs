// Records the probes' results and the type declarations from the released npm package. See README.md.
import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { frozenPath } from "./helpers/fixtures.mjs";
import { probes } from "./helpers/package-probes.mjs";

const recorded = {};
for (const [name, probe] of Object.entries(probes)) {
  recorded[name] = await probe();
}
writeFileSync(frozenPath("probes.json"), `${JSON.stringify(recorded, null, 2)}\n`);

const dist = new URL("../../web/npm/dist/", import.meta.url);
for (const file of readdirSync(dist).filter((name) => name.endsWith(".d.ts"))) {
  cpSync(new URL(file, dist), frozenPath(`types/${file}`));
}
