import kubeloupe from "kubeloupe/remark";

export default {
  title: "Our cluster",
  url: "https://example.com",
  baseUrl: process.env.BASE_PATH ?? "/",
  future: { v4: true, faster: true },
  clientModules: ["./src/kubeloupe.mjs"],
  presets: [["classic", { docs: { routeBasePath: "/", remarkPlugins: [kubeloupe] }, blog: false }]],
};
