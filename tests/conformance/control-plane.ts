import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createWriteStream, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { ApiClient } from "./api-client.ts";
import type { Binaries } from "./binaries.ts";
import type { CollectorGate } from "./collector-gate.ts";
import { type KubeObject, listJson } from "./objects.ts";
import { kill, run, track, waitFor } from "./processes.ts";

const AUDIT_POLICY = {
  apiVersion: "audit.k8s.io/v1",
  kind: "Policy",
  omitStages: ["RequestReceived"],
  rules: [
    { level: "RequestResponse", users: ["audited"], resources: [{ group: "", resources: ["secrets"] }] },
    { level: "Metadata", users: ["audited"] },
  ],
};

/** Name, uid and group of each user. `audited` may do everything, so RBAC cannot hide an unwanted request. */
const USERS = {
  admin: "admin,1,system:masters",
  controllers: "system:kube-controller-manager,2",
  scheduler: "system:kube-scheduler,3",
  audited: "audited,4,system:masters",
  restricted: "restricted,5",
};
export type User = keyof typeof USERS;

/** The etcd keys that are written even when the cluster is at rest. A stuck CRD's status is written every minute. */
const PERIODIC_KEYS = /^\/registry\/(events|leases|masterleases|ranges|apiextensions\.k8s\.io)\//;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

/** etcd, the API server, the scheduler and all default controllers, on 127.0.0.1. */
export class ControlPlane {
  /** The nodes whose kubelet stand-in does nothing. */
  readonly stoppedNodes = new Set<string>();
  /** Whether the kubelet stand-in takes the status of Pods from `containers.ts`. */
  runsScripts = false;
  readonly #children: ChildProcess[] = [];
  #failure: Error | undefined;
  #lastWrite = 0;

  /** `folder` holds keys, kubeconfigs, data and logs. `start` empties it. */
  constructor(
    readonly binaries: Binaries,
    private readonly folder: string,
  ) {}

  path(name: string): string {
    return join(this.folder, name);
  }

  /**
   * Starts all components and returns the administrator's client. With a gate, the controller manager connects through
   * it, and no scheduler runs, because its writes to Pods would not pass the gate.
   */
  async start(gate?: CollectorGate): Promise<ApiClient> {
    rmSync(this.folder, { recursive: true, force: true });
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
    const [port, gatePort, etcdPort, peerPort] = await Promise.all([freePort(), freePort(), freePort(), freePort()]);
    const etcd = `http://127.0.0.1:${etcdPort}`;
    const peer = `http://127.0.0.1:${peerPort}`;
    const token = this.#writeCredentials(port, gate ? gatePort : port);
    writeFileSync(this.path("audit-policy.json"), JSON.stringify(AUDIT_POLICY));
    this.#spawn("etcd", [
      `--data-dir=${this.path("etcd")}`,
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
      "--unsafe-no-fsync",
    ]);
    this.#spawn("kube-apiserver", [
      `--etcd-servers=${etcd}`,
      `--secure-port=${port}`,
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      "--endpoint-reconciler-type=none",
      `--cert-dir=${this.folder}`,
      "--service-account-issuer=https://kubernetes.default.svc",
      `--service-account-signing-key-file=${this.path("signing.key")}`,
      `--service-account-key-file=${this.path("signing.key")}`,
      "--authorization-mode=Node,RBAC",
      "--allow-privileged",
      `--token-auth-file=${this.path("tokens.csv")}`,
      "--service-cluster-ip-range=10.96.0.0/16",
      `--audit-policy-file=${this.path("audit-policy.json")}`,
      `--audit-log-path=${this.path("audit.log")}`,
    ]);
    // The API server writes its self-signed certificate first, then the key.
    await this.#waitFor("the certificate", () => existsSync(this.path("apiserver.key")));
    const certificate = readFileSync(this.path("apiserver.crt"));
    const client = new ApiClient(port, certificate, token);
    await this.#waitFor("the API server", () => client.isReady());
    const common = ["--secure-port=0", "--bind-address=127.0.0.1", "--leader-elect=false"];
    if (gate) await gate.listen(gatePort, port, certificate, readFileSync(this.path("apiserver.key")));
    else this.#spawn("kube-scheduler", [...common, `--kubeconfig=${this.path("scheduler.kubeconfig")}`]);
    this.#spawn("kube-controller-manager", [
      ...common,
      `--kubeconfig=${this.path("controllers.kubeconfig")}`,
      "--use-service-account-credentials",
      `--service-account-private-key-file=${this.path("signing.key")}`,
      `--root-ca-file=${this.path("apiserver.crt")}`,
      `--flex-volume-plugin-dir=${this.path("flex")}`,
    ]);
    this.#watchWrites(etcd);
    return client;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#children.map(kill));
    rmSync(this.path("etcd"), { recursive: true, force: true });
  }

  /** Makes every later wait fail, because a cluster with a broken component only appears to be at rest. */
  fail(error: Error): void {
    this.#failure ??= error;
  }

  /** The time since the last write, or since `since` if that is later. */
  quietSeconds(since: number): number {
    return (Date.now() - Math.max(since, this.#lastWrite)) / 1000;
  }

  /** Waits until nothing has been written for `seconds`. */
  async settle(seconds: number, since = Date.now()): Promise<void> {
    await this.#waitFor("writes to stop", () => this.quietSeconds(since) >= seconds);
  }

  /** An environment that inherits nothing, so the developer's kubeconfig and proxy settings are never used. */
  environment(user: User): NodeJS.ProcessEnv {
    const PATH = [this.path("plugins"), dirname(this.binaries.kubectl), dirname(process.execPath)].join(delimiter);
    return { PATH, HOME: this.folder, KUBECONFIG: this.path(`${user}.kubeconfig`) };
  }

  kubectl(
    args: string[],
    { user = "admin", ...options }: { user?: User; input?: string; exitCodes?: number[] } = {},
  ): Promise<string> {
    return run(this.binaries.kubectl, args, { ...options, env: this.environment(user) });
  }

  /** Runs a command line as a user would paste it. */
  shell(command: string, user: User): Promise<string> {
    const env = this.environment(user);
    return run("/bin/sh", ["-c", command], { env: { ...env, PATH: `${env.PATH}:/usr/bin:/bin` } });
  }

  /** Creates the objects in order and returns them as stored. */
  async create(manifests: object[]): Promise<KubeObject[]> {
    const output = await this.kubectl(["create", "--validate=false", "-f", "-", "-o", 'jsonpath={@}{"\\n"}'], {
      input: listJson(manifests),
    });
    return output
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  }

  /** The server's minor version, such as `1.34`. */
  async version(): Promise<string> {
    const { major, minor } = JSON.parse(await this.kubectl(["get", "--raw", "/version"]));
    return `${major}.${Number.parseInt(minor, 10)}`;
  }

  /** All objects that can be listed and deleted, except Events and control plane Leases. Tokens are removed. */
  async dump(): Promise<KubeObject[]> {
    // With an unavailable APIService, kubectl lists the other resources and exits with code 1.
    const names = await this.kubectl(["api-resources", "--verbs=list,delete", "-o", "name"], { exitCodes: [1] });
    const resources = names.trim().split("\n");
    const wanted = resources.filter((name) => !name.startsWith("events")).join(",");
    const items: KubeObject[] = JSON.parse(await this.kubectl(["get", wanted, "-A", "-o", "json"])).items;
    for (const { kind, data } of items) {
      if (kind === "Secret") delete data?.token;
    }
    return items.filter(({ kind, metadata }) => kind !== "Lease" || metadata.namespace !== "kube-system");
  }

  /** Returns the administrator's token. */
  #writeCredentials(port: number, controllersPort: number): string {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
    writeFileSync(this.path("signing.key"), privateKey.export({ type: "sec1", format: "pem" }));
    const adminToken = randomUUID();
    for (const [user, identity] of Object.entries(USERS)) {
      const server = `https://127.0.0.1:${user === "controllers" ? controllersPort : port}`;
      const cluster = { server, "certificate-authority": this.path("apiserver.crt") };
      const token = user === "admin" ? adminToken : randomUUID();
      const kubeconfig = {
        apiVersion: "v1",
        kind: "Config",
        "current-context": "conformance",
        contexts: [{ name: "conformance", context: { cluster: "conformance", user } }],
        clusters: [{ name: "conformance", cluster }],
        users: [{ name: user, user: { token } }],
      };
      writeFileSync(this.path(`${user}.kubeconfig`), JSON.stringify(kubeconfig));
      writeFileSync(this.path("tokens.csv"), `${token},${identity}\n`, { flag: "a" });
    }
    return adminToken;
  }

  #watchWrites(etcd: string): void {
    const { stdout } = this.#spawn("etcdctl", [`--endpoints=${etcd}`, "watch", "--prefix", "/registry/", "-w", "json"]);
    createInterface(stdout).on("line", (line) => {
      const events: { kv: { key: string } }[] = JSON.parse(line).Events ?? [];
      if (events.some(({ kv }) => !PERIODIC_KEYS.test(atob(kv.key)))) this.#lastWrite = Date.now();
    });
  }

  #spawn(name: keyof Binaries, args: string[]) {
    const log = this.path(`${name}.log`);
    const child = track(spawn(this.binaries[name], args, { env: { HOME: this.folder } }));
    child.stderr.pipe(createWriteStream(log));
    child.on("error", (error) => this.fail(error));
    child.on("exit", () => this.fail(new Error(`${name} exited. See ${log}.`)));
    this.#children.push(child);
    return child;
  }

  #waitFor(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    return waitFor(`${description} (logs: ${this.folder})`, () => {
      if (this.#failure) throw this.#failure;
      return condition();
    });
  }
}
