// The sections of the benchmark that run in Node. docs/performance.md describes them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { cluster, LARGEST, MEDIUM, SOURCES, TARGET } from "./cluster.ts";
import { type Format, JSON_LIST, writeList, YAML_LIST } from "./lists.ts";
import {
  alternate,
  cli,
  count,
  lastOutput,
  measure,
  medians,
  megabytes,
  printTable,
  program,
  ratio,
  type Setup,
  seconds,
} from "./measure.ts";
import { SHAPES } from "./shapes.ts";
import { zones } from "./zones.ts";

const FORECAST = ["--delete", TARGET, "--cascade", "background", "--json"];

export const SECTIONS: Record<string, (setup: Setup) => void> = {
  json: (setup) => againstParser(setup, "json", JSON_LIST, { "`JSON.parse`": "parse-json" }, 9),
  yaml: (setup) =>
    againstParser(setup, "yaml", YAML_LIST, { "js-yaml 4": "parse-yaml-4", "js-yaml 5": "parse-yaml" }, 3),
  cascade,
  gallery,

  growth,
  largest,
  tab,
  zones,
};

/** `parsers` has the program of each parser by its name. The ratios are to the first. */
function againstParser(
  setup: Setup,
  extension: string,
  format: Format,
  parsers: Record<string, string>,
  runs: number,
): void {
  const file = join(setup.work, `cluster.${extension}`);
  const names = [...Object.keys(parsers), ...setup.otherDists, "`kubeloupe forecast`"];
  const forecasts = [...setup.otherDists, setup.dist].map((dist) =>
    cli({ ...setup, dist }, "forecast", file, ...FORECAST),
  );
  for (const source of SOURCES) {
    writeList(file, format, cluster(setup.root, format, MEDIUM, source));
    const programs = Object.values(parsers).map((name) => program(setup, name, file));
    const usages = alternate(setup, runs, [...programs, ...forecasts]);
    assertDeleted(setup, MEDIUM.replicas + 2);
    printTable(
      `24,000 objects from ${source.file} in ${size(file)} of ${extension.toUpperCase()}`,
      ["Program", "CPU time", "Ratio", "Peak memory"],
      usages.map((usage, index) => [
        `${names[index]}`,
        seconds(usage.cpuSeconds),
        ratio(usage.cpuSeconds / (usages[0] ?? usage).cpuSeconds),
        megabytes(usage.peakMegabytes),
      ]),
    );
  }
  rmSync(file);
}

function gallery(setup: Setup): void {
  const [folder, dists] = [join(setup.root, "content/gallery"), [...setup.otherDists, setup.dist]];
  const files = readdirSync(folder).map((name) => join(folder, name));
  const usages = files.map((file) => {
    const programs = dists.map((dist) =>
      cli({ ...setup, dist }, "figure", file, "-o", join(setup.work, "figure.json")),
    );
    return alternate(setup, 3, programs);
  });
  printTable(
    `Compiling the ${files.length} figures of the gallery`,
    ["Build", "CPU time"],
    dists.map((dist, index) => [dist, seconds(usages.reduce((sum, row) => sum + (row[index]?.cpuSeconds ?? 0), 0))]),
  );
}

function cascade(setup: Setup): void {
  const file = join(setup.work, "cascade.json");
  const run = (name: string, ...args: string[]) => {
    const usage = measure(setup, program(setup, name, file, ...args));
    const { cascadeSeconds, remaining } = JSON.parse(lastOutput(setup));
    return { usage: { ...usage, cascadeSeconds: cascadeSeconds as number }, remaining: remaining as string[] };
  };
  const rounds = Array.from({ length: 3 }, () => {
    const [peer, own] = [run("cascade-webernetes"), run("cascade-kubeloupe", setup.dist)];
    assert.equal(own.remaining.length, 10 * 12);
    assert.deepEqual(own.remaining.sort(), peer.remaining.sort());
    return { webernetes: peer.usage, kubeloupe: own.usage };
  });
  printTable(
    "Deleting 20 of 30 Deployments with 10 pods each",
    ["Simulator", "CPU time of the deletion", "CPU time of the process", "Peak memory"],
    (["webernetes", "kubeloupe"] as const).map((name) => {
      const { cascadeSeconds, cpuSeconds, peakMegabytes } = medians(rounds.map((round) => round[name]));
      return [name, seconds(cascadeSeconds), seconds(cpuSeconds), megabytes(peakMegabytes)];
    }),
  );
  rmSync(file);
}

function growth(setup: Setup): void {
  const rows = { "forecast --json": [] as string[][], diagnose: [] as string[][] };
  for (const shape of SHAPES) {
    const write = (length: number) => {
      const file = join(setup.work, `${shape.id}-${length}`);
      writeList(file, shape.format, Array.from(shape.objects(length), shape.format.item));
      return file;
    };
    const files = [write(1), write(shape.size), write(10 * shape.size)] as const;
    for (const [command, table] of Object.entries(rows)) {
      const options = command === "diagnose" ? [] : ["--delete", shape.target];
      const on = (file: string) => cli(setup, ...command.split(" "), file, ...options);
      const [startup, small, large] = alternate(setup, 3, [on(files[0]), on(files[1]), on(files[2])]);
      table.push([
        shape.title,
        count(shape.size),
        ...[small, large].map((usage) => `${seconds(usage.cpuSeconds)}, ${megabytes(usage.peakMegabytes)}`),
        ratio((large.cpuSeconds - startup.cpuSeconds) / (small.cpuSeconds - startup.cpuSeconds) / 10),
      ]);
    }
    for (const file of files) rmSync(file);
  }
  for (const [command, table] of Object.entries(rows)) {
    printTable(`Growth of \`${command}\``, ["Shape", "N", "At N", "At 10 N", "CPU time per object"], table);
  }
}

function largest(setup: Setup): void {
  const file = join(setup.work, "largest.json");
  writeList(file, JSON_LIST, cluster(setup.root, JSON_LIST, LARGEST));
  const [diagnose, drain, forecast] = alternate(setup, 3, [
    { ...cli(setup, "diagnose", file), watchTasks: true },
    { ...cli(setup, "forecast", file, "--drain", "worker-7", "--json"), watchTasks: true },
    { ...cli(setup, "forecast", file, ...FORECAST), watchTasks: true },
  ]);
  assertDeleted(setup, LARGEST.replicas + 2);
  printTable(
    `5,000 nodes and 150,000 pods in ${size(file)} of JSON`,
    ["Command", "CPU time", "Peak memory", "Longest task"],
    Object.entries({ forecast, "forecast --drain": drain, diagnose }).map(([name, usage]) => [
      `\`${name}\``,
      seconds(usage.cpuSeconds),
      megabytes(usage.peakMegabytes),
      `${count(usage.longestTaskMs)} ms`,
    ]),
  );
  rmSync(file);
}

function tab(setup: Setup): void {
  const file = join(setup.work, "largest.json");
  writeList(file, JSON_LIST, cluster(setup.root, JSON_LIST, LARGEST));
  execFileSync(process.execPath, [join(setup.root, "tests/bench/tab.mjs"), file], { stdio: "inherit" });
  rmSync(file);
}

function assertDeleted(setup: Setup, deleted: number): void {
  assert.deepEqual(JSON.parse(lastOutput(setup)).forecasts[0].counts, { deleted });
}

function size(file: string): string {
  return megabytes(statSync(file).size / 1e6);
}
