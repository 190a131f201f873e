// Writes random figures as an author would: each step takes its names and times from what the release has shown so far.

const GENERATED_POD = /^Pod \S+-[b-z2-9]{5}$/;
const POD_EVENTS = ["created", "terminating", "removed", "evicted", "evictionRefused"];

export function randomSource(seed) {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const below = (limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  return { below, pick: (items) => items[below(items.length)], oneIn: (count) => below(count) === 0 };
}

function randomCluster({ below, pick, oneIn }) {
  const kind = pick(["Deployment", "Deployment", "Deployment", "ReplicaSet", "ReplicaSet", "DaemonSet"]);
  const hasNodes = kind === "DaemonSet" || oneIn(3);
  const hasBudget = hasNodes && kind !== "DaemonSet" && oneIn(2);
  const namespace = oneIn(4) ? "shop" : "default";
  const objects = [
    oneIn(2) && "Service/web",
    "Secret/login",
    kind === "DaemonSet" ? "DaemonSet/web" : `${kind}/web replicas=${2 + below(2)}`,
    oneIn(4) && "Deployment/api replicas=1",
    hasBudget && "PodDisruptionBudget/web maxUnavailable=1",
  ].filter(Boolean);
  const lines = [
    ...(hasNodes ? ["Node/node-1", "Node/node-2"] : []),
    ...(namespace === "shop" ? ["Namespace/shop", ...objects.map((line) => `  ${line}`)] : objects),
  ];
  return { kind, hasNodes, hasBudget, namespace, tree: lines.join("\n") };
}

function randomCommand({ below, pick }, { kind, hasNodes, hasBudget, namespace }, pods, round, isLast) {
  const [workload, pod] = [`${kind.toLowerCase()}/web`, pick(pods)?.split("/")[1]];
  const command = pick(
    [
      pod && `delete pod ${pod}`,
      pod && `delete pod ${pod}`,
      pod && `delete pod ${pod} --force --grace-period=0`,
      pod && `label pod ${pod} app=debug --overwrite`,
      round === 0 && "label secret login old=yes",
      kind !== "DaemonSet" && `scale ${workload} --replicas=${1 + below(4)}`,
      kind === "Deployment" && `set image ${workload} web=web:${round + 2}`,
      ...Array(3).fill(hasBudget && round === 0 && "drain node-1"),
      hasNodes && isLast && "taint node node-1 broken=yes:NoExecute",
      hasNodes && isLast && "outage",
      isLast && `delete ${workload} --cascade=${pick(["background", "foreground"])}`,
      isLast && namespace === "shop" && "delete namespace shop",
    ].filter(Boolean),
  );
  return command === "outage"
    ? { actions: [{ fault: { nodeOutage: { node: "node-1" } } }] }
    : { kubectl: `kubectl ${command}` };
}

/** The steps that follow a command, given the events that it causes. The first one also gets the command. */
function randomMoments({ below, pick }, events, end, hasAdditions) {
  const named = events.filter(({ name, subject }) => POD_EVENTS.includes(name) && GENERATED_POD.test(subject));
  const [say, first] = ["A caption.", below(named.length)];
  const at = ({ name, subject }) => ({ at: `${name} ${subject}`, say });
  const [last, question] = [
    { at: "end", say },
    { ask: "A question?", why: "A reason." },
  ];
  if (named.length === 0) return [{ say }];
  const { subject } = named[first];
  const additions = [{ pin: { [subject]: "metadata.labels.app" } }, { timeline: [subject] }];
  return pick([
    [{ say }],
    [{ ...at(named[first]), ...(hasAdditions && pick(additions)) }, last],
    [...named.slice(first, first + 2).map(at), last],
    [{ at: `${Math.ceil(events[0].seconds + below(end - events[0].seconds))}.5s`, say }, last],
    [{ ...question, count: named.at(-1).name, choices: [...Array(16).keys()] }, last],
    [{ ...question, all: `${named.at(-1).name} Pod *` }, last],
  ]);
}

/** `outline` simulates a figure with the release. `hasAdditions` is whether that release has `pin` and `timeline`. */
export function seededFigure(seed, outline, hasAdditions) {
  const random = randomSource(seed);
  const cluster = randomCluster(random);
  const figure = { tree: cluster.tree, steps: [{ say: "The start." }] };
  let shown = outline(JSON.stringify(figure));
  const rounds = 2 + random.below(2);
  for (let round = 0; round < rounds; round++) {
    const pods = shown.steps
      .at(-1)
      .objects.filter(([subject, label]) => GENERATED_POD.test(subject) && !/removed|deleted|Terminating/i.test(label))
      .map(([subject]) => subject);
    const command = randomCommand(random, cluster, pods, round, round === rounds - 1);
    shown = outline(JSON.stringify({ ...figure, steps: [...figure.steps, { ...command, say: "A caption." }] }));
    if (shown === undefined) return JSON.stringify(figure);
    const [start, end] = shown.steps.slice(-2).map(({ seconds }) => seconds);
    const events = shown.events.filter(({ seconds }) => round === 0 || seconds > start);
    const [first, ...later] = randomMoments(random, events, end, hasAdditions);
    figure.steps.push({ ...command, ...first }, ...later);
  }
  const removed = shown.events.filter(({ name, subject }) => name === "removed" && GENERATED_POD.test(subject));
  if (removed.length > 0 && random.oneIn(2)) {
    figure.expect = { objects: [{ ref: random.pick(removed).subject, fate: "deleted" }] };
  }
  return JSON.stringify(figure);
}
