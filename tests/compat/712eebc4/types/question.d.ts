/** The language of messages. */
export type Language = "en" | "zh";
/** The simulated Kubernetes version and the language of messages. */
export interface Version {
    /** The minor version, such as `1.37`. By default it is inferred from a dump, or else 1.37. */
    readonly kubernetes?: string | undefined;
    /** Overrides of the behaviours that `kubeloupe versions` lists, as an object or as `NAME=on` strings. */
    readonly switches?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
    /** Feature gates, as an object or as `NAME=true` strings. */
    readonly featureGates?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
    /** English by default. */
    readonly lang?: Language | undefined;
}
/** The order in which concurrent controller steps run. */
export interface Order {
    /** `fair` by default. */
    readonly schedule?: "fair" | "random" | undefined;
    /** The seed of random schedules. */
    readonly seed?: number | bigint | undefined;
}
