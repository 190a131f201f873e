// Generates a seeded sequence of ordinary kubectl commands for the cluster of tests/scripts/cluster.yaml.
// At most one node is schedulable at a time, so that the scheduler has no ties to break.
import { createNode, creators, ZONE } from "./command-manifests.ts";
import { HOLD } from "./manifests.ts";
import { Random } from "./random.ts";

/** Longer than a Job's second back-off, and than the resync period of the PersistentVolume binder. */
const BACK_OFF = "sleep 22";

/** A choice is made with a probability that follows its weight, if its condition holds. */
type Choice = [weight: number, applies: boolean, act: () => void];

class Sequence {
  readonly commands: string[] = [];
  private readonly hasZones: boolean;
  private readonly creators: ReturnType<typeof creators>;
  private readonly subjects: string[];
  // What the user believes. A few commands fail all the same, as they do for people.
  private readonly deleted = new Set<string>();
  private readonly paused = new Set<string>();
  private readonly rolled = new Set<string>();
  /** The choices that are made only once. */
  private readonly used = new Set<string>();
  /** The commands that will undo earlier ones. */
  private readonly repairs: string[] = [];

  constructor(private readonly random: Random) {
    this.hasZones = random.percent(40);
    this.creators = creators(random, this.hasZones);
    const candidates = [...Object.keys(this.creators), "statefulset/db"];
    this.subjects = [...new Set(Array.from({ length: random.pick([1, 2, 2]) }, () => random.pick(candidates)))];

    this.run("cordon node-2 node-3");
    if (this.hasZones) {
      this.run(`label node node-1 ${ZONE}=zone-a`);
      this.run(`label node node-2 node-3 ${ZONE}=zone-b`);
    }
    const length = this.commands.length + random.integer(6, 10);
    for (const subject of this.subjects) this.create(subject, "nginx:1.27", random.integer(2, 3));
    while (this.commands.length < length) {
      const choices = [...this.subjectChoices(random.pick(this.subjects)), ...this.clusterChoices()];
      random.pick(choices.flatMap(([weight, applies, act]) => Array<() => void>(applies ? weight : 0).fill(act)))();
    }
  }

  private run(command: string, repair?: string): void {
    this.commands.push(`kubectl ${command}`);
    if (repair) this.repairs.push(repair);
  }

  private create(subject: string, image: string, replicas: number): void {
    this.deleted.delete(subject);
    this.run(this.creators[subject]?.(image, replicas) ?? "");
  }

  private deletion(target: string): string {
    return `delete ${target} --cascade=${this.random.pick(["background", "foreground", "orphan"])} --wait=false`;
  }

  private once(name: string, weight: number, applies: boolean, act: () => void): Choice {
    return [
      weight,
      applies && !this.used.has(name),
      () => {
        this.used.add(name);
        act();
      },
    ];
  }

  private subjectChoices(target: string): Choice[] {
    const pick = <T>(...values: T[]) => this.random.pick(values);
    const [kind = "", app = ""] = target.split("/");
    const exists = !this.deleted.has(target);
    const is = (...kinds: string[]) => exists && kinds.includes(kind);
    const rolls = is("deployment", "statefulset", "daemonset");
    const namedPod = { statefulset: `pod/db-${pick(0, 1)}`, pvc: "pod/data" }[kind];
    const onePod = namedPod ?? `$(kubectl get pods -l app=${app} -o name | head -1)`;
    const patch = (object: string, body: object) => `patch ${object} --type=merge -p '${JSON.stringify(body)}'`;
    const roll = (command: string) => {
      this.rolled.add(target);
      this.run(command);
    };
    const togglePause = () => {
      const wasPaused = this.paused.delete(target);
      if (!wasPaused) this.paused.add(target);
      this.run(`rollout ${wasPaused ? "resume" : "pause"} ${target}`);
    };
    const hold = (object: string) =>
      this.run(patch(object, { metadata: { finalizers: [HOLD] } }), patch(object, { metadata: { finalizers: null } }));
    const addOwner = () => {
      const uid = "'$(kubectl get configmap parent -o jsonpath='{.metadata.uid}')'";
      const owner = { apiVersion: "v1", kind: "ConfigMap", name: "parent", uid, blockOwnerDeletion: pick(true, false) };
      this.run("create configmap parent");
      this.run(patch(target, { metadata: { ownerReferences: [owner] } }), this.deletion("configmap/parent"));
    };
    const remove = () => {
      this.deleted.add(target);
      this.run(this.deletion(target));
    };
    const budget = pick("--min-available=1", "--min-available=2", "--max-unavailable=1", "--min-available=50%");
    return [
      [
        exists ? 2 : 14,
        !exists || app !== "api",
        () => this.create(target, pick("nginx:1.27", "nginx:1.27", "nginx:1.28"), pick(1, 2, 3)),
      ],
      [
        5,
        is("deployment", "replicaset", "statefulset"),
        () => this.run(`scale ${target} --replicas=${pick(0, 1, 2, 3, 4)}`),
      ],
      [6, rolls, () => roll(`set image ${target} nginx=nginx:${pick("1.28", "1.29", "missing")}`)],
      [5, rolls && this.rolled.has(target), () => this.run(`rollout undo ${target}`)],
      [2, rolls, () => roll(`rollout restart ${target}`)],
      [3, is("deployment"), togglePause],
      [
        4,
        is("job"),
        () =>
          this.run(
            patch(target, { spec: pick<object>({ suspend: true }, { suspend: false }, { parallelism: pick(1, 3) }) }),
          ),
      ],
      [1, exists, () => this.run(`label ${target} tier=${pick("front", "back")} --overwrite`)],
      [
        1,
        exists,
        () => this.run(`annotate ${target} kubernetes.io/change-cause=${pick("first", "second")} --overwrite`),
      ],
      [2, exists, () => this.run(`label ${onePod} ${pick("app-", "app=debug --overwrite")}`)],
      [2, exists, () => hold(pick(target, namedPod ?? target))],
      [1, exists, () => this.run(patch(onePod, { metadata: { ownerReferences: null } }))],
      this.once("owner", 1, exists, addOwner),
      [5, exists, remove],
      [3, exists, () => this.run(`delete ${pick(onePod, `pods -l app=${app}`)} --wait=false`)],
      [1, is("deployment"), () => this.run(this.deletion(`replicasets -l app=${app}`))],
      [1, kind === "statefulset", () => this.run("delete pvc -l app=db --wait=false")],
      this.once("pod", 1, true, () => this.run(`run extra --image=nginx:1.27 --labels=app=${app}`)),
      this.once("budget", 2, exists, () => this.run(`create pdb keep --selector=app=${app} ${budget}`)),
    ];
  }

  private clusterChoices(): Choice[] {
    const pick = <T>(...values: T[]) => this.random.pick(values);
    const drain = `drain node-1 --ignore-daemonsets${pick("", " --force")} --grace-period=2 --timeout=40s`;
    const moveTo = (node: string) => {
      this.run("cordon node-1");
      this.run(`uncordon ${node}`, pick(drain, "delete pods --all --wait=false"));
    };
    const addNode = () => {
      this.run(createNode("node-4", pick("zone-a", "zone-c")));
      moveTo("node-4");
    };
    const taint = `taint node node-1 repair=yes:${pick("NoSchedule", "NoExecute")}`;
    return [
      this.once("quota", 1, true, () => this.run(`create quota few --hard=pods=${pick(2, 3, 4)}`, "delete quota few")),
      this.once("node", 1, true, () => this.run("cordon node-1", "uncordon node-1")),
      this.once("node", 2, true, () => this.run(drain, `uncordon node-${pick(1, 2)}`)),
      this.once("node", this.hasZones ? 5 : 1, true, () => moveTo("node-2")),
      this.once("node", this.hasZones ? 4 : 1, true, addNode),
      this.once("node", 2, true, () => this.run(taint, "taint node node-1 repair-")),
      [5, this.repairs.length > 0, () => this.run(this.repairs.shift() ?? "")],
    ];
  }

  /** Whether a controller may act on the command only after a pause in which the cluster seems to be at rest. */
  isSlow(command: string): boolean {
    const failsJob = this.subjects.includes("job/task") && /^kubectl (delete .*pods|drain|taint)/.test(command);
    return failsJob || command.endsWith("delete quota few");
  }
}

/** A script in the format of tests/scripts, which reads the state of the cluster after each command. */
export function commandSequence(seed: string): string {
  const sequence = new Sequence(new Random(`commands/${seed}`));
  const lines = sequence.commands.flatMap((command) => [
    command,
    ...(sequence.isSlow(command) ? [BACK_OFF] : []),
    "state",
  ]);
  return lines.map((line) => `$ ${line}\n`).join("");
}
