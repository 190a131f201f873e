import type { KubernetesObject, Scenario } from "./types.js";
/** Text or bytes, perhaps compressed with gzip. */
export type Data = string | Uint8Array | ArrayBuffer;
/** An input with a name, by which messages call it. */
export interface NamedData {
    readonly name: string;
    readonly data: Data;
    /** It was found in a folder or an archive: where it holds no Kubernetes objects it is left out. */
    readonly found?: boolean | undefined;
}
/** Any object of the API as a client writes it. What no controller reads is passed over. */
export interface AnyObject {
    readonly apiVersion?: string | undefined;
    readonly kind?: string | undefined;
    readonly metadata?: object | undefined;
    readonly [member: string]: unknown;
}
/** What a dump comes as: what kubectl prints, as text or bytes; objects and lists of them; files with names. */
export type DumpInput = Data | AnyObject | KubernetesObject | readonly (AnyObject | KubernetesObject)[] | NamedData | readonly NamedData[];
/** What a scenario comes as: a scenario file, as text, bytes or an object. */
export type ScenarioInput = Data | Scenario | NamedData;
