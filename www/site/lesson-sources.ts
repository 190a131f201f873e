// The built-in lessons. They are a script of their own, because only a page without precomputed lessons needs them.
export { default as sources } from "kubeloupe-lessons";
