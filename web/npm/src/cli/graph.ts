import { release } from "../disposable.js";
import { host } from "../engines.js";
import { feed } from "../feed.js";
import { using } from "../host.js";
import { advised } from "./advice.js";
import type { Command } from "./command.js";
import { DUMP_COMMAND } from "./dump.js";
import { Failure } from "./failure.js";
import { lang, tr } from "./language.js";
import { followed } from "./progress.js";
import { findFiles, readSource, textOf } from "./sources.js";
import { VERSION_OPTIONS, versionWords } from "./version.js";

/** `kubeloupe graph` */
export const graph: Command = {
  name: "graph",
  synopsis: "DUMP… [--form corrected|upstream] [--compare GRAPH] [--json] [--kubernetes 1.NN]",
  summary: tr("graph_summary"),
  details: tr("graph_details"),
  options: {
    form: {
      value: "NAME",
      choices: ["corrected", "upstream"],
      help: tr("option_form"),
    },
    compare: { value: "GRAPH", help: tr("option_compare") },
    json: { help: tr("option_graph_json") },
    ...VERSION_OPTIONS,
  },
  async run(given, terminal) {
    const dumps = given.positionals();
    if (dumps.length === 0) {
      throw new Failure(
        tr("cli_missing_dump", { command: "graph" }),
        tr("cli_example", { command: `${DUMP_COMMAND} | kubeloupe graph -` }),
      );
    }
    const compared = given.value("compare");
    if (given.has("json") && compared === undefined) {
      throw new Failure(tr("cli_json_needs_compare"));
    }
    const files = await findFiles(dumps);
    const real = compared === undefined ? undefined : await readSource(compared);
    const { kubernetes, switches, gates } = versionWords(given);
    const { text, remarks, same } = await followed(terminal, async (call) => {
      const { engine, reader } = await feed(
        host,
        files,
        call,
        (engine, sources) => new engine.GraphHandle(sources, given.value("form"), lang, kubernetes, switches, gates),
      );
      const report = using(engine, () => reader.finish());
      try {
        const remarks = report.remarks(lang);
        if (real === undefined) {
          return { text: report.dot(), remarks, same: true };
        }
        const comparison = report.compare(real.name, textOf(real), lang);
        try {
          const text = given.has("json") ? comparison.json() : comparison.text(lang);
          return { text, remarks, same: comparison.same() };
        } finally {
          release(comparison);
        }
      } finally {
        release(report);
      }
    }).catch((error: unknown) => {
      throw advised(error, "forecast", files.sources);
    });
    if (remarks !== "") {
      terminal.remark(remarks.split("\n"));
    }
    if (given.has("json")) {
      terminal.json(text);
    } else {
      terminal.print(text.trimEnd().split("\n"));
    }
    return same ? 0 : 1;
  },
};
