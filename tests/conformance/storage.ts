// The storage of a random cluster that is not simply provisioned: attached, pre-created and local volumes.
import { ATTACHING_DRIVER, DRIVER, manifest, storageClass } from "./manifests.ts";
import type { Random } from "./random.ts";

const NO_PROVISIONER = "kubernetes.io/no-provisioner";

function volume(name: string, storageClassName: string, storage: string, fields: object = {}, labels = {}): object {
  const spec = {
    capacity: { storage },
    accessModes: ["ReadWriteOnce"],
    storageClassName,
    persistentVolumeReclaimPolicy: "Retain",
    csi: { driver: DRIVER, volumeHandle: name },
    ...fields,
  };
  return manifest("v1", "PersistentVolume", { name, labels }, { spec });
}

/** Capacities differ within a class, because Kubernetes breaks ties between volumes at random. */
export function storageManifests(random: Random, nodes: string[]): object[] {
  const sizes = random.shuffled(Array.from({ length: 24 }, (_, index) => 700 + 100 * index));
  const pool = sizes.map((size, index) => {
    const fields = random.pick([
      {},
      {},
      {},
      {},
      { volumeMode: "Block" },
      { accessModes: ["ReadWriteOnce", "ReadOnlyMany"] },
    ]);
    const storage = random.percent(50) ? `${size}Mi` : `${size * 1024}Ki`;
    return volume(`pool-${index}`, "pool", storage, fields, { tier: random.pick(["fast", "slow"]) });
  });
  const local = nodes.flatMap((node) =>
    [1, 2, 3, 4].map((size) => {
      const matchExpressions = [{ key: "kubernetes.io/hostname", operator: "In", values: [node] }];
      const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
      const fields = { csi: undefined, local: { path: `/mnt/${size}` }, nodeAffinity };
      return volume(`local-${node}-${size}`, "local", `${size}Gi`, fields);
    }),
  );
  return [
    manifest("storage.k8s.io/v1", "CSIDriver", { name: ATTACHING_DRIVER }, { spec: { attachRequired: true } }),
    storageClass("attached", "Delete", "Immediate", ATTACHING_DRIVER),
    storageClass("attached-retained", "Retain", "WaitForFirstConsumer", ATTACHING_DRIVER),
    storageClass("pool", "Retain", "Immediate", NO_PROVISIONER),
    storageClass("local", "Retain", "WaitForFirstConsumer", NO_PROVISIONER),
    ...pool,
    ...local,
  ];
}

/** Available volumes of classes that have a provisioner. A new claim takes one before another is provisioned. */
export function spareVolumes(): object[] {
  return [volume("spare-retained", "retained", "2Gi"), volume("spare-delayed", "delayed", "2Gi")];
}
