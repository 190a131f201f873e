#!/usr/bin/env node
import { diagnose } from "./cli/diagnose.js";
import { DUMP_FILES } from "./cli/dump.js";
import { explain } from "./cli/explain.js";
import { forecast } from "./cli/forecast.js";
import { graph } from "./cli/graph.js";
import { hash } from "./cli/hash.js";
import { main } from "./cli/main.js";
import { run } from "./cli/run.js";
import { versions } from "./cli/versions.js";

const program = {
  name: "kubeloupe",
  commands: [run, forecast(DUMP_FILES), diagnose(DUMP_FILES), graph, hash, versions, explain],
  input: "Inputs are JSON or YAML, optionally compressed with gzip. Use - for standard input.",
};

process.exitCode = await main(program, process.argv.slice(2));
