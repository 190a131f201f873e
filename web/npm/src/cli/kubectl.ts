import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { get, type IncomingMessage } from "node:http";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { Failure } from "./failure.js";
import { tr } from "./language.js";

/** Longer than the API server's default request timeout of 60 s, and long enough for an interactive login. */
const IDLE_TIMEOUT_MS = 120_000;

/** Unix socket paths are limited to about 100 bytes. */
const MAX_TEMP_PATH_BYTES = 70;

const POD_NAMESPACE_FILE = "/var/run/secrets/kubernetes.io/serviceaccount/namespace";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export interface ApiResponse {
  readonly status: number;
  readonly retryAfter: number | undefined;
  readonly body: Uint8Array;
}

export type ApiGet = (path: string, accept: string) => Promise<ApiResponse>;

/** The namespace of the selected context. Without a context, kubectl uses that of the Pod in which it runs. */
export async function contextNamespace(flags: readonly string[]): Promise<string> {
  const view = async (...args: string[]) => (await output(start(["config", "view", ...args, ...flags]))).trim();
  if (flags.some((flag) => flag.startsWith("--context=")) || (await view("--output=jsonpath={.current-context}"))) {
    return (await view("--minify", "--output=jsonpath={.contexts[0].context.namespace}")) || "default";
  }
  const { KUBERNETES_SERVICE_HOST, POD_NAMESPACE } = process.env;
  if (!KUBERNETES_SERVICE_HOST) return "default";
  return POD_NAMESPACE || (await readFile(POD_NAMESPACE_FILE, "utf8").catch(() => "")).trim() || "default";
}

/**
 * Runs `kubectl proxy` for the duration of `work`. Unlike `kubectl get --raw`, the proxy forwards the Accept header,
 * which is the only way to request metadata without data.
 *
 * The proxy carries the user's credentials, so it rejects methods other than GET and listens on a socket in a private
 * folder. Node has no Unix sockets on Windows; there it listens on a loopback port under a random path.
 */
export async function withProxy<T>(flags: readonly string[], work: (get: ApiGet) => Promise<T>): Promise<T> {
  const parent = Buffer.byteLength(tmpdir()) > MAX_TEMP_PATH_BYTES ? "/tmp" : tmpdir();
  const folder = process.platform === "win32" ? undefined : mkdtempSync(join(parent, "kubeloupe-"));
  const socketPath = folder && join(folder, "api");
  const prefix = socketPath ? "" : `/${randomUUID()}`;
  const listen = socketPath ? [`--unix-socket=${socketPath}`] : ["--port=0", `--api-prefix=${prefix}/`];
  const child = start(["proxy", ...listen, "--reject-methods=^[^G]", "--append-server-path", ...flags]);
  const requests = new AbortController();
  setMaxListeners(0, requests.signal);
  const stop = () => {
    requests.abort();
    child.kill();
    // If kubectl is a wrapper script, its child may keep the pipe open.
    child.stdout?.destroy();
    if (folder) {
      rmSync(folder, { recursive: true, force: true });
    }
  };
  const exit = (signal: NodeJS.Signals) => process.exit(128 + constants.signals[signal]);
  process.on("exit", stop);
  for (const signal of SIGNALS) {
    process.on(signal, exit);
  }
  try {
    const banner = await output(child, /Starting to serve on .*\n/);
    const address = socketPath ? { socketPath } : { host: "127.0.0.1", port: Number(/:(\d+)\s*$/.exec(banner)?.[1]) };
    return await work(async (path, accept) => {
      try {
        const response = await new Promise<IncomingMessage>((resolve, reject) => {
          const options = { ...address, path: prefix + path, headers: { accept }, signal: requests.signal };
          const request = get(options, resolve).on("error", reject);
          request.setTimeout(IDLE_TIMEOUT_MS, () => request.destroy(new Error(tr("kubectl_timeout"))));
        });
        const retryAfter = Number(response.headers["retry-after"]);
        return {
          status: response.statusCode ?? 0,
          retryAfter: retryAfter >= 0 ? retryAfter : undefined,
          body: await buffer(response),
        };
      } catch (error) {
        const cause = error instanceof Error ? error.message : String(error);
        throw new Failure(tr("kubectl_get_failed", { path, cause }), tr("kubectl_check_connection"));
      }
    });
  } finally {
    stop();
    process.off("exit", stop);
    for (const signal of SIGNALS) {
      process.off(signal, exit);
    }
  }
}

/** The manifests that `kubectl kustomize` builds from a folder. */
export function kustomize(folder: string): Promise<string> {
  return output(start(["kustomize", "--", folder]), undefined, tr("kubectl_check_kustomization"));
}

/** Standard input and standard error are inherited so that credential plugins can prompt. */
function start(args: readonly string[]): ChildProcess {
  return spawn("kubectl", args, { stdio: ["inherit", "pipe", "inherit"] });
}

/** Collects standard output until it matches `until`, or without a pattern until kubectl exits. */
function output(child: ChildProcess, until?: RegExp, remedy = tr("kubectl_check_context")): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = "";
    child.stdout?.setEncoding("utf8").on("data", (chunk: string) => {
      text += chunk;
      if (until?.test(text)) {
        resolve(text);
      }
    });
    child.on("error", (error) => {
      reject(new Failure(tr("kubectl_not_started", { cause: error.message }), tr("kubectl_install")));
    });
    child.on("close", (code, signal) => {
      if (code === 0 && until === undefined) {
        resolve(text);
      } else {
        const command = child.spawnargs[1] ?? "";
        const message = signal
          ? tr("kubectl_killed", { command, signal })
          : tr("kubectl_exited", { command, code: `${code}` });
        reject(new Failure(message, remedy));
      }
    });
  });
}
