import type { KubernetesObject, Scenario } from "./types.js";
/** Text or bytes. Bytes can be compressed with gzip, or be a tar or zip archive. */
export type Data = string | Uint8Array | ArrayBuffer;
/** Data that is read in chunks: a `File`, a response body, or a Node stream. A stream is closed after the call. */
export type StreamedData = Blob | ReadableStream<Uint8Array> | AsyncIterable<Uint8Array | string>;
/** A streamed input with a name for error messages. */
export interface NamedStream extends Omit<NamedData, "data"> {
    readonly data: StreamedData;
}
/** An input with a name for error messages. */
export interface NamedData {
    readonly name: string;
    readonly data: Data;
    /** Skips the input instead of failing if it has no Kubernetes objects, as for a file found in a folder. */
    readonly found?: boolean | undefined;
}
/** Any Kubernetes object. Fields that no simulated controller reads are ignored. */
export interface AnyObject {
    readonly apiVersion?: string | undefined;
    readonly kind?: string | undefined;
    readonly metadata?: object | undefined;
    readonly [member: string]: unknown;
}
/** An object or list whose type has no index signature, such as `V1Pod` or `V1PodList` of `@kubernetes/client-node`. */
export type TypedObject = Pick<AnyObject, "apiVersion" | "kind" | "metadata">;
/** A dump: kubectl output as text, bytes or a stream, objects, or several files. */
export type DumpInput = Data | StreamedData | AnyObject | KubernetesObject | TypedObject | readonly (AnyObject | KubernetesObject | TypedObject)[] | NamedData | NamedStream | readonly (NamedData | NamedStream | StreamedData | Data)[];
/** A scenario file, as text, bytes or an object. */
export type ScenarioInput = Data | Scenario | NamedData;
