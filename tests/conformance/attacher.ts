// A stand-in for a CSI external-attacher.
import type { ApiClient } from "./api-client.ts";
import { ATTACHING_DRIVER } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";

const FINALIZER = `external-attacher/${ATTACHING_DRIVER.replaceAll(".", "-")}`;
export const ATTACHMENTS = "/apis/storage.k8s.io/v1/volumeattachments";
export const VOLUMES = "/api/v1/persistentvolumes";

export function attaches(attachment: KubeObject, volume: KubeObject): boolean {
  return attachment.spec?.source?.persistentVolumeName === volume.metadata.name;
}

/** Returns the sync function of the attacher. */
export async function attacher(api: ApiClient): Promise<() => Promise<void>> {
  const attachments = await api.watch(ATTACHMENTS);
  const volumes = await api.watch(VOLUMES);
  const isHeld = ({ metadata }: KubeObject) => metadata.finalizers?.includes(FINALIZER);
  const hold = (collection: string, { metadata: { name, resourceVersion } }: KubeObject) =>
    api.write("PATCH", `${collection}/${name}`, { metadata: { resourceVersion, finalizers: [FINALIZER] } });
  const release = (collection: string, { metadata }: KubeObject) =>
    api.write("PATCH", `${collection}/${metadata.name}`, {
      metadata: { "$deleteFromPrimitiveList/finalizers": [FINALIZER] },
    });

  async function syncAttachment(attachment: KubeObject): Promise<void> {
    const { metadata, status } = attachment;
    if (metadata.deletionTimestamp) return isHeld(attachment) ? release(ATTACHMENTS, attachment) : undefined;
    const volume = volumes().find((each) => attaches(attachment, each));
    // The external-attacher refuses to attach a volume that is marked for deletion.
    if (status?.attached || !volume || volume.metadata.deletionTimestamp) return;
    // It sets no finalizers for a driver that has nothing to do when a volume is detached.
    const needsFinalizers = attachment.spec?.attacher === ATTACHING_DRIVER;
    if (needsFinalizers && !isHeld(volume)) await hold(VOLUMES, volume);
    else if (needsFinalizers && !isHeld(attachment)) await hold(ATTACHMENTS, attachment);
    else await api.write("PATCH", `${ATTACHMENTS}/${metadata.name}/status`, { status: { attached: true } });
  }

  return async () => {
    for (const attachment of attachments()) await syncAttachment(attachment);
    for (const volume of volumes()) {
      if (!volume.metadata.deletionTimestamp || !isHeld(volume)) continue;
      if (!attachments().some((attachment) => attaches(attachment, volume))) await release(VOLUMES, volume);
    }
  };
}
