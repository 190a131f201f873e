/** A Kubernetes object's `apiVersion`, `kind` and `metadata`. */
export interface KubernetesObject {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: ObjectMeta;
    /** The simulated fields of a pod, claim or volume, such as `nodeName`. Only `Simulation.object` sets it. */
    readonly spec?: Readonly<Record<string, unknown>>;
    /** Like `spec`. */
    readonly status?: {
        readonly phase?: string;
    };
}
/** Object metadata, without annotations and managedFields. */
export interface ObjectMeta {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
    readonly finalizers?: readonly string[];
    readonly ownerReferences?: readonly OwnerReference[];
    readonly labels?: Readonly<Record<string, string>>;
}
/** One entry of `metadata.ownerReferences`. */
export interface OwnerReference {
    readonly apiVersion?: string;
    readonly kind?: string;
    readonly name?: string;
    readonly uid?: string;
    readonly controller?: boolean;
    readonly blockOwnerDeletion?: boolean;
}
/** The outcome for one object. */
export type Fate = "deleted" | "orphaned" | "kept" | "stuck" | "uncollectable" | "deleting" | "created" | "changed" | "untouched";
/** A cascading deletion policy. `default` lets the API server choose. */
export type Cascade = "background" | "foreground" | "orphan" | "default";
