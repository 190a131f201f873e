#!/usr/bin/env node
import { diagnose } from "./cli/diagnose.js";
import { DUMP_FILES } from "./cli/dump.js";
import { explain } from "./cli/explain.js";
import { figure } from "./cli/figure.js";
import { forecast } from "./cli/forecast.js";
import { graph } from "./cli/graph.js";
import { hash } from "./cli/hash.js";
import { tr } from "./cli/language.js";
import { main } from "./cli/main.js";
import { run } from "./cli/run.js";
import { site } from "./cli/site.js";
import { versions } from "./cli/versions.js";
import { ZONE_FILES, zones } from "./cli/zones.js";

const program = {
  name: "kubeloupe",
  commands: [
    run,
    zones(ZONE_FILES),
    forecast(DUMP_FILES),
    diagnose(DUMP_FILES),
    graph,
    hash,
    figure,
    site,
    versions,
    explain,
  ],
  input: tr("help_file_input"),
};

process.exitCode = await main(program, process.argv.slice(2));
