// The report of `kubeloupe run --explore`.
import { tr } from "./language.js";
import type { Exploration, Route } from "./lesson.js";
import { plain, table } from "./markdown.js";

/** The wins and dead ends of a challenge, for a terminal. */
export function explorationSummary(name: string, exploration: Exploration): string[] {
  const entry = (route: Route) => [
    "",
    ...inputs(route).map((input, index) => `  ${index === 0 ? "-" : " "} ${input}`),
    ...outcome(route).map((line) => `      ${line}`),
  ];
  const lists = sections(exploration).flatMap(([heading, routes]) => ["", heading, ...routes.flatMap(entry)]);
  const [heading, commands] = harmfulCommands(exploration);
  const harmful = heading ? ["", heading, ...commands.map((command) => `  - ${command}`)] : [];
  return [exploration.title || name, ...coverage(exploration), ...lists, ...harmful];
}

export function explorationMarkdown(name: string, exploration: Exploration): string[] {
  const row = (route: Route) => [inputs(route).join(" → "), outcome(route).join(" ")];
  const lists = sections(exploration).flatMap(([heading, routes]) => [
    "",
    `## ${heading}`,
    ...(routes.length > 0 ? ["", ...table(tr("explore_columns"), routes.map(row))] : []),
  ]);
  const [heading, commands] = harmfulCommands(exploration);
  const harmful = heading ? ["", `## ${heading}`, "", ...commands.map((command) => `- ${plain(command)}`)] : [];
  return [`# ${plain(exploration.title || name)}`, "", ...coverage(exploration).map(plain), ...lists, ...harmful];
}

/** A heading, which is empty if none was tried, and the harmful commands that a right solution survives. */
function harmfulCommands({ harmfulCommands: { tried, wins } }: Exploration): [string, string[]] {
  return [tried > 0 ? tr("explore_harmful", { tried, count: wins.length }) : "", wins.map(({ command }) => command)];
}

function sections({ wins, deadEnds }: Exploration): [string, readonly Route[]][] {
  return [
    [tr("explore_wins", { count: wins.length }), wins],
    [tr("explore_dead_ends", { count: deadEnds.length }), deadEnds],
  ];
}

/** States what was searched and what was not. */
function coverage({ settings, bounds, completedMoves: moves, runs, states, undecided }: Exploration): string[] {
  return [
    settings ? tr("explore_settings", { moves }) : tr("explore_sequences", { moves, waits: bounds.waits }),
    ...(moves < bounds.moves ? [tr("explore_stopped", { runs: bounds.runs, moves: bounds.moves })] : []),
    tr("explore_counts", { runs, states, undecided }),
    ...(settings ? [] : [tr("explore_typed_commands")]),
  ];
}

/** Merges consecutive waits. */
function inputs({ do: all }: Route): string[] {
  const lines = all.flatMap((input, index) => {
    if (input !== "wait") return [input];
    const count = [...all.slice(index), ""].findIndex((later) => later !== "wait");
    return all[index - 1] === "wait" ? [] : [count > 1 ? `wait ×${count}` : input];
  });
  return lines.length > 0 ? lines : [tr("explore_start")];
}

function outcome({ lost, unmet, removed, terminating, created, count }: Route): string[] {
  const names = (list: readonly string[]) => ({ names: list.join(", ") });
  const goals = unmet.join("; ");
  return [
    goals && (lost ? tr("explore_lost", { goals }) : tr("explore_unmet", { goals })),
    removed.length > 0 && tr("explore_removed", names(removed)),
    terminating.length > 0 && tr("explore_terminating", names(terminating)),
    created.length > 0 && tr("explore_created", names(created)),
    count > 1 && tr("explore_similar", { count: count - 1 }),
  ].flatMap((line) => line || []);
}
