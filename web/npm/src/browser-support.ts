/** Every colour uses `light-dark()`, so a live picture is black without it. Still images do not need it. */
export const isBrowserSupported = (): boolean => CSS.supports("color", "light-dark(red,red)");
