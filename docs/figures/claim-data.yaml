kubeloupe: v2
title: Deleting a claim deletes its volume
objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: shop, uid: data }
    spec: { volumeName: disk }
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk }
    spec:
      persistentVolumeReclaimPolicy: Delete
      claimRef: { namespace: shop, name: data, uid: data }
    status: { phase: Bound }
actions:
  - { at: 1s, delete: { kind: PersistentVolumeClaim, namespace: shop, name: data } }
expect:
  objects:
    - { ref: PersistentVolumeClaim shop/data, fate: deleted }
    - { ref: PersistentVolume disk, fate: deleted }
lesson:
  steps:
    - say: The claim `data` is bound to the volume `disk`, whose reclaim policy is `Delete`.
    - at: removed PersistentVolumeClaim shop/data
      say: You delete only the claim.
      assert: [{ keeps: [PersistentVolume disk] }]
    - { at: removed PersistentVolume disk, say: "The reclaim policy is `Delete`, so the volume **and its data** are deleted too." }
