// A stand-in for a CSI external-provisioner.
import type { ApiClient } from "./api-client.ts";
import { ATTACHMENTS, attaches, VOLUMES } from "./attacher.ts";
import { ATTACHING_DRIVER, DRIVER } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";

const FINALIZER = "external-provisioner.volume.kubernetes.io/finalizer";

/**
 * Confines a volume to one of the topologies that its class allows: that of the node which the scheduler has selected,
 * or else the first. A real driver may choose any of them in the second case.
 */
function nodeAffinity({ allowedTopologies = [] }: KubeObject, node?: KubeObject): object | undefined {
  const fits = (key: string, value: string) => !node || node.metadata.labels?.[key] === value;
  const terms = allowedTopologies.map(({ matchLabelExpressions }) =>
    matchLabelExpressions.map(({ key, values }) => ({
      key,
      operator: "In",
      values: values.filter((value) => fits(key, value)).slice(0, 1),
    })),
  );
  const matchExpressions = terms.find((term) => term.every(({ values }) => values.length > 0));
  return matchExpressions && { required: { nodeSelectorTerms: [{ matchExpressions }] } };
}

/** Returns the sync function of the provisioner. */
export async function provisioner(api: ApiClient): Promise<() => Promise<void>> {
  const claims = await api.watch("/api/v1/persistentvolumeclaims");
  const volumes = await api.watch(VOLUMES);
  const attachments = await api.watch(ATTACHMENTS);
  const nodes = await api.watch("/api/v1/nodes");
  const classes = await api.watch("/apis/storage.k8s.io/v1/storageclasses");

  async function provision({ apiVersion, kind, metadata, spec }: KubeObject): Promise<void> {
    const { namespace, name, uid, annotations } = metadata;
    const driver = annotations?.["volume.kubernetes.io/storage-provisioner"];
    if (!spec || spec.volumeName || (driver !== DRIVER && driver !== ATTACHING_DRIVER)) return;
    const storageClass = classes().find((each) => each.metadata.name === spec.storageClassName);
    if (!storageClass || volumes().some((volume) => volume.metadata.name === `pvc-${uid}`)) return;
    const policy = storageClass.reclaimPolicy;
    const node = nodes().find((each) => each.metadata.name === annotations?.["volume.kubernetes.io/selected-node"]);
    await api.write("POST", VOLUMES, {
      metadata: {
        name: `pvc-${uid}`,
        annotations: { "pv.kubernetes.io/provisioned-by": driver },
        finalizers: policy === "Delete" ? [FINALIZER] : [],
      },
      spec: {
        capacity: spec.resources?.requests,
        accessModes: spec.accessModes,
        storageClassName: spec.storageClassName,
        persistentVolumeReclaimPolicy: policy,
        csi: { driver, volumeHandle: uid },
        nodeAffinity: nodeAffinity(storageClass, node),
        claimRef: { apiVersion, kind, namespace, name, uid },
      },
    });
  }

  async function reclaim(volume: KubeObject): Promise<void> {
    const { metadata, spec, status } = volume;
    if (status?.phase !== "Released" || spec?.persistentVolumeReclaimPolicy !== "Delete") return;
    if (!metadata.finalizers?.includes(FINALIZER)) return;
    if (attachments().some((attachment) => attaches(attachment, volume))) return;
    const path = `${VOLUMES}/${metadata.name}`;
    await api.write("DELETE", path);
    await api.write("PATCH", path, { metadata: { "$deleteFromPrimitiveList/finalizers": [FINALIZER] } });
  }

  return async () => {
    for (const claim of claims()) await provision(claim);
    for (const volume of volumes()) await reclaim(volume);
  };
}
