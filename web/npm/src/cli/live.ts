import { setTimeout as sleep } from "node:timers/promises";
import type { LiveHandle, LiveRequest } from "../../dist/wasm/engine.js";
import { read } from "../api.js";
import { host } from "../engines.js";
import { askedOfSnapshot } from "../question.js";
import type { Arguments, Option, Options } from "./arguments.js";
import { Failure } from "./failure.js";
import { type ApiGet, contextNamespace, withProxy } from "./kubectl.js";
import { tr } from "./language.js";
import { followed } from "./progress.js";
import { loadOptions, type SnapshotSource } from "./snapshot.js";
import type { Terminal } from "./terminal.js";

const CONCURRENT_REQUESTS = 4;

const passed = (value?: string): Option => ({ value, help: tr("option_passed_to_kubectl") });

/** The options that are passed to kubectl. */
export const KUBECTL_OPTIONS: Options = {
  context: { value: "NAME", help: tr("option_context") },
  kubeconfig: { value: "FILE", help: tr("option_kubeconfig") },
  as: { value: "USER", help: tr("option_as") },
  "as-group": { value: "GROUP", help: tr("option_as_group") },
  "as-uid": passed("UID"),
  cluster: passed("NAME"),
  user: passed("NAME"),
  server: { ...passed("URL"), short: "s" },
  token: passed("TOKEN"),
  "certificate-authority": passed("FILE"),
  "client-certificate": passed("FILE"),
  "client-key": passed("FILE"),
  "tls-server-name": passed("NAME"),
  "insecure-skip-tls-verify": passed(),
  "request-timeout": passed("DURATION"),
};

/** The cluster that kubectl is configured for. */
export const LIVE_CLUSTER: SnapshotSource = {
  takesFiles: false,
  details: tr("live_details"),
  options: { "skip-secrets": { help: tr("option_skip_secrets") }, ...KUBECTL_OPTIONS },
  async open(paths, given, terminal) {
    const flags = kubectlFlags(paths, given);
    const options = loadOptions(given);
    const engine = await host.engine();
    const question = askedOfSnapshot(engine, options);
    const namespace = given.value("namespace") ?? (await contextNamespace(flags));
    const reader = new engine.LiveHandle(namespace, given.has("skip-secrets"), Date.now(), question);
    await withProxy(flags, (get) => readAll(reader, get, terminal)).finally(() => terminal.progress(undefined));
    const dump = await followed(terminal, (call) =>
      read(host, { sources: [] }, { ...options, ...call }, () => reader.finish(question)),
    );
    question.free();
    return { dump, namespace };
  },
};

/** The given options that are passed to kubectl. The plugin reads no files, so it refuses any `paths`. */
export function kubectlFlags(paths: readonly string[], given: Arguments): string[] {
  if (paths[0] !== undefined) {
    throw new Failure(
      tr("cli_unexpected_argument", { argument: paths[0] }),
      tr("cli_use_kubeloupe", { command: given.command }),
    );
  }
  return given.list.flatMap((argument) =>
    argument.kind === "option" && Object.hasOwn(KUBECTL_OPTIONS, argument.name)
      ? `--${argument.name}=${argument.value ?? true}`
      : [],
  );
}

/** Sends the reader's requests until it has no more. */
async function readAll(reader: LiveHandle, get: ApiGet, terminal: Terminal): Promise<void> {
  async function send(request: LiveRequest) {
    await sleep(request.delay);
    return { request, ...(await get(request.path, request.accept)) };
  }
  const pending = new Map<LiveRequest, ReturnType<typeof send>>();
  for (;;) {
    const next = pending.size < CONCURRENT_REQUESTS ? reader.request() : undefined;
    if (next !== undefined) {
      pending.set(next, send(next));
      continue;
    }
    if (pending.size === 0) {
      return;
    }
    const { request, status, retryAfter, body } = await Promise.race(pending.values());
    pending.delete(request);
    reader.answer(request, status, retryAfter, body);
    if (terminal.showsProgress) {
      const [done = 0, total = 0, objects = 0] = reader.progress();
      terminal.progress(total ? tr("progress_listing", { done, total, objects }) : tr("progress_discovery"));
    }
  }
}
