/** Whether the build includes a built-in lesson. The quick journeys name a sample of them in `KUBELOUPE_SAMPLE`. */
export const isBuilt = (id: string): boolean =>
  !process.env.KUBELOUPE_SAMPLE || process.env.KUBELOUPE_SAMPLE.split(" ").includes(id);
