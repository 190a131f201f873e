import kubeloupe from "kubeloupe/markdown-it";

export default {
  title: "Our cluster",
  markdown: { config: (md) => md.use(kubeloupe) },
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === "kube-loupe" } } },
  // The development server must leave the package next to its WebAssembly files.
  vite: { optimizeDeps: { exclude: ["kubeloupe"] } },
};
