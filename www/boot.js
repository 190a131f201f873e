// Starts the visualizer, and stays when it fails. A file of its own, because the page's content security policy refuses
// inline scripts; in JavaScript, because it has to work when the program no longer does.
import init, { rescue, startPage, useYaml } from "./kubeloupe-www.js";
import initYaml, * as yaml from "./kubeloupe-yaml.js";

const WORDS = {
  en: {
    title: "kubeloupe stopped because of an internal error.",
    kept: "Your objects are not lost. Save them as a scenario, or restart and restore them.",
    lost: "The loaded objects could not be recovered. Your files are unchanged.",
    again: "Restart and restore",
    anew: "Restart",
    save: "Save the scenario",
    report: "Save the report",
    text: "Report",
    about: "The report describes the error and the simulation, for use in a bug report. It is not uploaded.",
    large: "The cluster is too large to restore automatically. Save the scenario, restart, then open the file.",
    start: "kubeloupe could not start",
  },
  zh: {
    title: "kubeloupe 因内部错误而停止。",
    kept: "对象没有丢失。可将其保存为场景，或重启并恢复。",
    lost: "无法恢复已加载的对象。你的文件未被更改。",
    again: "重启并恢复",
    anew: "重启",
    save: "保存场景",
    report: "保存报告",
    text: "报告",
    about: "报告描述了错误和模拟的状态，可用于反馈问题。报告不会被上传。",
    large: "集群过大，无法自动恢复。请保存场景，重启后再打开该文件。",
    start: "kubeloupe 无法启动",
  },
};

/** Where what was open is put for the next start; www/src/hooks/settings.rs takes it from there. */
const CARRIED = "kubeloupe.carried";

const words = () => (document.documentElement.lang.startsWith("zh") ? WORDS.zh : WORDS.en);

addEventListener("error", ({ error }) => watch(error));
addEventListener("unhandledrejection", ({ reason }) => watch(reason));

try {
  await init({ module_or_path: new URL("./kubeloupe-www_bg.wasm", import.meta.url) });
  // Its module is loaded when there is YAML to read, and once.
  useYaml(async () => {
    await initYaml({ module_or_path: new URL("./kubeloupe-yaml_bg.wasm", import.meta.url) });
    return yaml;
  });
  startPage();
} catch (error) {
  const notice = document.createElement("p");
  notice.setAttribute("role", "alert");
  notice.textContent = `${words().start}: ${error instanceof Error ? error.message : error}`;
  document.body.append(notice);
  throw error;
}

/** After a trap, or an exception that went through the program, its state is not to be trusted. */
function watch(error) {
  const trapped = error instanceof WebAssembly.RuntimeError;
  if (trapped || (error instanceof Error && /wasm[-:]/.test(error.stack ?? ""))) {
    show(error);
  }
}

function show(error) {
  if (document.getElementById("crash") !== null) {
    return;
  }
  const said = words();
  let saved;
  try {
    saved = JSON.parse(rescue(0));
  } catch {
    // The failure may have left nothing that could answer.
    saved = { report: "", content: null };
  }
  const report = `${saved.report}\n${error.stack ?? error}\n`;
  const app = document.querySelector(".app");
  if (app !== null) {
    app.inert = true;
  }
  const place = document.createElement("main");
  place.id = "crash";
  const notice = document.createElement("section");
  notice.setAttribute("role", "alertdialog");
  notice.setAttribute("aria-labelledby", "crash-title");
  notice.tabIndex = -1;
  const again = button(saved.content === null ? said.anew : said.again, () => carry(saved.content, notice));
  again.className = "primary";
  const deeds = document.createElement("p");
  deeds.className = "deeds";
  deeds.append(again);
  if (saved.content !== null) {
    deeds.append(button(said.save, () => save("kubeloupe-scenario.json", JSON.stringify(saved.content.scenario, null, 2))));
  }
  deeds.append(button(said.report, () => save("kubeloupe-report.txt", report)));
  const text = document.createElement("textarea");
  text.readOnly = true;
  text.value = report;
  text.setAttribute("aria-label", said.text);
  const title = document.createElement("h1");
  title.id = "crash-title";
  title.textContent = said.title;
  notice.append(title, paragraph(saved.content === null ? said.lost : said.kept), deeds, paragraph(said.about), text);
  place.append(notice);
  document.body.append(place);
  notice.focus();
}

function carry(content, notice) {
  try {
    if (content !== null) {
      sessionStorage.setItem(CARRIED, JSON.stringify(content));
    }
  } catch {
    notice.append(paragraph(words().large));
    return;
  }
  // What the address said is part of what is carried over.
  history.replaceState(null, "", location.pathname + location.search);
  location.reload();
}

function paragraph(text) {
  const element = document.createElement("p");
  element.textContent = text;
  return element;
}

function button(text, deed) {
  const element = document.createElement("button");
  element.type = "button";
  element.className = "ghost";
  element.textContent = text;
  element.addEventListener("click", deed);
  return element;
}

function save(name, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
