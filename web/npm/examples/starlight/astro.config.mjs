import { unified } from "@astrojs/markdown-remark";
import starlight from "@astrojs/starlight";
import kubeloupe from "kubeloupe/remark";

export default {
  base: process.env.BASE_PATH,
  markdown: { processor: unified({ remarkPlugins: [kubeloupe] }) },
  vite: { optimizeDeps: { exclude: ["kubeloupe"] } },
  integrations: [
    starlight({
      title: "Handbook",
      pagefind: false,
      customCss: ["kubeloupe/style.css"],
      routeMiddleware: "./src/require-rendered.mjs",
    }),
    {
      name: "kubeloupe",
      hooks: { "astro:config:setup": ({ injectScript }) => injectScript("page", 'import "kubeloupe/define-slim";') },
    },
  ],
};
