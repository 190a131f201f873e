import { existsSync } from "node:fs";
import { delimiter, resolve } from "node:path";

const NAMES = ["etcd", "etcdctl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"] as const;

export type Binaries = Record<(typeof NAMES)[number], string>;

/** Finds the Kubernetes binaries in `KUBE_BIN`, or on the `PATH` if that is not set. */
export function findBinaries(): Binaries {
  const { KUBE_BIN, PATH = "" } = process.env;
  const folders = KUBE_BIN ? [KUBE_BIN] : PATH.split(delimiter);
  const find = (name: string) => folders.map((folder) => resolve(folder, name)).find(existsSync);
  const missing = NAMES.filter((name) => !find(name));
  if (missing.length > 0) {
    throw new Error(`Not found ${KUBE_BIN ? `in KUBE_BIN (${KUBE_BIN})` : "on the PATH"}: ${missing.join(", ")}.
Install them and set KUBE_BIN to their directory, for example:

  micromamba create -y -p "$PWD/target/kube" -c conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd
  export KUBE_BIN="$PWD/target/kube/bin"`);
  }
  return Object.fromEntries(NAMES.map((name) => [name, find(name)])) as Binaries;
}
