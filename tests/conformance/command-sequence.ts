// Generates a seeded sequence of ordinary kubectl commands for the cluster of tests/scripts/cluster.yaml.
// At most one node is schedulable at a time, so that the scheduler has no ties to break.
import { createNode, createPinnedPod, creators, ZONE } from "./command-manifests.ts";
import { POLICY_TRAITS, policies, START_TRAITS, type Trait, WRITE_FILE } from "./command-obstacles.ts";
import { HOLD } from "./manifests.ts";
import { Random } from "./random.ts";

/** Longer than a Job's second back-off, and than the periods of the PersistentVolume binder and of an autoscaler. */
const BACK_OFF = "sleep 22";
/** Longer than the back-off of a controller whose Pods have been refused for two commands. */
const ADMISSION_BACK_OFF = "sleep 45";
/** Longer than the 40 s for which the Pod garbage collector waits for an absent Node, plus two of its periods. */
const POD_COLLECTION = "sleep 85";

/** A choice is made with a probability that follows its weight, if its condition holds. */
type Choice = [weight: number, applies: boolean, act: () => void];

class Sequence {
  readonly lines: string[] = [];
  private commandCount = 0;
  private readonly hasZones: boolean;
  /** Whether the sequence uses admission, obstacles to a Pod's start, and autoscalers. */
  private readonly hasObstacles: boolean;
  private readonly policies: ReturnType<typeof policies>;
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
  /** For each command that ends a refusal of Pods, the number of commands that preceded the refusal. */
  private readonly refusals = new Map<string, number>();

  constructor(private readonly random: Random) {
    this.hasZones = random.percent(40);
    this.hasObstacles = random.percent(70);
    this.policies = policies(random);
    const traits = random.pick([POLICY_TRAITS, START_TRAITS]);
    const trait: Trait = this.hasObstacles ? random.pick(traits) : {};
    this.creators = creators(random, this.hasZones, trait);
    const candidates = [...Object.keys(this.creators), "statefulset/db", "deployment/web", "deployment/store"];
    this.subjects = [...new Set(Array.from({ length: random.pick([1, 2, 2]) }, () => random.pick(candidates)))];

    this.run("cordon node-2 node-3");
    if (this.hasZones) {
      this.run(`label node node-1 ${ZONE}=zone-a`);
      this.run(`label node node-2 node-3 ${ZONE}=zone-b`);
    }
    if (this.hasObstacles && random.percent(25)) this.addPolicy(random.pick(Object.keys(this.policies)));
    this.prepare(trait);
    const length = this.commandCount + random.integer(6, 10);
    for (const subject of this.subjects) this.create(subject, "nginx:1.27", random.integer(2, 3));
    while (this.commandCount < length) {
      const choices = [...this.subjectChoices(random.pick(this.subjects)), ...this.clusterChoices()];
      random.pick(choices.flatMap(([weight, applies, act]) => Array<() => void>(applies ? weight : 0).fill(act)))();
    }
  }

  private run(command: string, repair?: string): void {
    this.lines.push(`kubectl ${command}`, ...this.waits(command), "state");
    this.commandCount += 1;
    if (repair) this.repairs.push(repair);
  }

  /** The lines that must follow a command, if a controller may act on it only after the cluster seems to be at rest. */
  private waits(command: string): string[] {
    const refusedSince = this.refusals.get(command);
    if (refusedSince !== undefined) {
      if (this.commandCount - refusedSince <= 2 && !this.used.has("compute")) return [ADMISSION_BACK_OFF];
      // The back-off can have grown to minutes, but a controller retries at once when its object changes.
      return [`kubectl annotate rc,rs,sts,ds,jobs --all --overwrite retry=${this.commandCount}`, BACK_OFF];
    }
    if (command.includes('"nodeName":"node-9"')) return [POD_COLLECTION];
    const isSlow = [
      this.subjects.some((subject) => subject.includes("job/")) && /^(delete .*pods|drain|taint)/.test(command),
      this.used.has("autoscaler") && /^(autoscale|scale|apply|replace|create deployment)/.test(command),
      // A rollout under a quota continues only when old Pods have released their share.
      this.used.has("compute") && /^(set|rollout|scale|apply|replace|delete|drain|patch .*"template")/.test(command),
      /^(delete quota few|patch (configmap|secret) settings)/.test(command),
    ];
    return isSlow.includes(true) ? [BACK_OFF] : [];
  }

  private create(subject: string, image: string, replicas: number): void {
    this.deleted.delete(subject);
    this.run(this.creators[subject]?.(image, replicas) ?? "");
    if (subject === "cronjob/report") this.startJob();
  }

  private startJob(): void {
    this.run(`create job manual-${this.commandCount} --from=cronjob/report`);
  }

  private addPolicy(name: string): void {
    const [add = "", remove = ""] = this.policies[name] ?? [];
    this.refusals.set(remove, this.commandCount);
    // The defaults of a LimitRange can supply the values that a quota demands.
    if (name === "limits" && this.used.has("compute")) this.refusals.set(add, 0);
    this.run(add, remove);
    this.used.add(name);
  }

  /** Runs the commands that must precede the first Pod with the trait. */
  private prepare({ setup, repair, isRefused }: Trait): void {
    if (setup && !this.used.has(setup)) {
      this.used.add(setup);
      this.lines.push(WRITE_FILE);
      this.run(setup);
    }
    if (!repair || this.used.has(repair)) return;
    this.used.add(repair);
    this.repairs.push(repair);
    if (isRefused) this.refusals.set(repair, this.commandCount);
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
    const scales = is("deployment", "replicaset", "statefulset", "replicationcontroller");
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
    const hold = (object: string) => {
      this.used.add("hold");
      this.run(patch(object, { metadata: { finalizers: [HOLD] } }), patch(object, { metadata: { finalizers: null } }));
    };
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
    const addTrait = () => {
      const trait = pick(...START_TRAITS, ...START_TRAITS, ...POLICY_TRAITS);
      const spec = { ...trait.pod, containers: [{ name: "nginx", ...trait.container }] };
      this.prepare(trait);
      roll(`patch ${target} -p '${JSON.stringify({ spec: { template: { spec } } })}'`);
    };
    const needPods = () => {
      const scale = scales ? [`scale ${target} --replicas=4`] : [];
      const restart = rolls ? [`rollout restart ${target}`] : [];
      const bare = `run bare-${this.commandCount} --image=nginx:1.27`;
      this.run(pick(`delete pods -l app=${app} --wait=false`, bare, ...scale, ...restart));
    };
    const restrict = (name: string) =>
      this.once(name, 4, this.hasObstacles && exists, () => {
        this.addPolicy(name);
        needPods();
      });
    const moveDisk = () => {
      this.run("cordon node-1");
      this.run("uncordon node-2", this.evacuation());
      roll(`set image ${target} nginx=nginx:1.29`);
    };
    const replace = () => {
      const command = this.creators[target]?.(pick("nginx:1.27", "nginx:1.28"), pick(1, 2, 3)) ?? "";
      this.deleted.delete(target);
      this.run(command.replace("apply", "replace --force"));
    };
    const autoscale = `autoscale ${target} --min=${pick(1, 2, 3)} --max=${kind === "statefulset" ? 4 : pick(2, 3, 3)}`;
    const cronChange = pick<object>(
      { suspend: true },
      { schedule: "0 0 29 feb *", suspend: false },
      { schedule: pick("* * * *", "0 24 * * *", "0 0 * * 7") },
      { timeZone: pick("Etc/UTC", "Mars/Olympus") },
      { successfulJobsHistoryLimit: 0 },
    );
    const budget = pick("--min-available=1", "--min-available=2", "--max-unavailable=1", "--min-available=50%");
    return [
      [
        exists ? 2 : 14,
        !exists || app !== "api",
        () => this.create(target, pick("nginx:1.27", "nginx:1.27", "nginx:1.28"), pick(1, 2, 3)),
      ],
      [5, scales, () => this.run(`scale ${target} --replicas=${pick(0, 1, 2, 3, 4)}`)],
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
      [16, this.hasObstacles && rolls, addTrait],
      ...Object.keys(this.policies).map(restrict),
      this.once("autoscaler", 9, this.hasObstacles && scales, () => this.run(autoscale, `delete hpa ${app}`)),
      this.once("node", 25, exists && app === "store", moveDisk),
      // kubectl waits until the old object is gone, which a finalizer or a claim in use would prevent.
      [2, !this.used.has("hold") && !["api", "data", "store"].includes(app), replace],
      [6, is("cronjob"), () => this.startJob()],
      [6, is("cronjob"), () => this.run(patch(target, { spec: cronChange }))],
    ];
  }

  private drain(): string {
    return `drain node-1 --ignore-daemonsets${this.random.pick(["", " --force"])} --grace-period=2 --timeout=40s`;
  }

  private evacuation(): string {
    return this.random.pick([this.drain(), "delete pods --all --wait=false"]);
  }

  private clusterChoices(): Choice[] {
    const pick = <T>(...values: T[]) => this.random.pick(values);
    const moveTo = (node: string) => {
      this.run("cordon node-1");
      this.run(`uncordon ${node}`, this.evacuation());
    };
    const addNode = () => {
      this.run(createNode("node-4", pick("zone-a", "zone-c")));
      moveTo("node-4");
    };
    const taint = `taint node node-1 repair=yes:${pick("NoSchedule", "NoExecute")}`;
    return [
      this.once("quota", 1, true, () => this.run(`create quota few --hard=pods=${pick(2, 3, 4)}`, "delete quota few")),
      this.once("node", 1, true, () => this.run("cordon node-1", "uncordon node-1")),
      this.once("node", 2, true, () => this.run(this.drain(), `uncordon node-${pick(1, 2)}`)),
      this.once("node", this.hasZones ? 5 : 1, true, () => moveTo("node-2")),
      this.once("node", this.hasZones ? 4 : 1, true, addNode),
      this.once("node", 2, true, () => this.run(taint, "taint node node-1 repair-")),
      this.once("pinned", 2, this.hasObstacles, () => this.run(createPinnedPod(pick("node-3", "node-9")))),
      [this.hasObstacles ? 12 : 5, this.repairs.length > 0, () => this.run(this.repairs.shift() ?? "")],
    ];
  }
}

/** A script in the format of tests/scripts, which reads the state of the cluster after each command. */
export function commandSequence(seed: string): string {
  const { lines } = new Sequence(new Random(`commands/${seed}`));
  return lines.map((line) => `$ ${line}\n`).join("");
}
