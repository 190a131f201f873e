#!/usr/bin/env node
import { diagnose } from "./cli/diagnose.js";
import { forecast } from "./cli/forecast.js";
import { tr } from "./cli/language.js";
import { LIVE_CLUSTER } from "./cli/live.js";
import { LIVE_ZONES } from "./cli/live-zones.js";
import { main } from "./cli/main.js";
import { zones } from "./cli/zones.js";

const program = {
  name: "kubectl loupe",
  commands: [zones(LIVE_ZONES), forecast(LIVE_CLUSTER), diagnose(LIVE_CLUSTER)],
  input: tr("help_live_input"),
};

process.exitCode = await main(program, process.argv.slice(2));
