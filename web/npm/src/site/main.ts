// The app's entry point. `app-script.mjs` bundles it into `www/boot.js`.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../element/dom.js";
import { prepare } from "./module.js";

const { lang } = document.documentElement;
prepare(lang).then(
  (module) => module.startPage(),
  (error) => document.body.append(create("p", { role: "alert" }, `${messages.crash_start_failed(lang)}: ${error}`)),
);
