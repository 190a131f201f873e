/** The language of sentences. */
export type Language = "en" | "zh";
/** Which version of Kubernetes is simulated, and in which language sentences are. */
export interface Version {
    /** The minor version, such as `1.37`, the newest by default. */
    readonly kubernetes?: string | undefined;
    /** Behaviours of other versions, by name or as `NAME=on`; `kubeloupe versions` lists them. */
    readonly switches?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
    /** Feature gates of that version, by name or as `NAME=true`. */
    readonly featureGates?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
    /** English by default. */
    readonly lang?: Language | undefined;
}
/** In which order steps are taken where the controllers leave it open. */
export interface Order {
    /** `fair` by default. */
    readonly schedule?: "fair" | "random" | undefined;
    /** The seed of random schedules. */
    readonly seed?: number | bigint | undefined;
}
