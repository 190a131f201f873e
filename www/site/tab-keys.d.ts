/** www/tab-keys.json: the keys of `sessionStorage` that hold unfinished work. The workbench reads the same file. */
declare module "kubeloupe-tab-keys" {
  const keys: Readonly<Record<"crashed" | "openDrawing" | "legacyDrawing", string>>;
  export default keys;
}
