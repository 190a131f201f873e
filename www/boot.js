// Starts the visualizer, and stays when it fails. A file of its own, because the page's content security policy refuses
// inline scripts; in JavaScript, because it has to work when the program no longer does.
import init, { rescue, startPage, useYaml } from "./kubeloupe-www.js";
import initYaml, * as yaml from "./kubeloupe-yaml.js";

// Generated from locales/*/npm/crash.ftl by web/npm/build.mjs, so that the app builds without Node. Do not edit.
const MESSAGES = {
  crash_title: ["kubeloupe stopped because of an internal error.", "kubeloupe 因内部错误而停止。"],
  crash_recovered: ["Your work was recovered. You can restore it, or save it as a scenario file.", "你的工作内容已保留，可以恢复，也可以保存为场景文件。"],
  crash_not_recovered: ["Your work could not be recovered. Your files are unchanged.", "无法恢复你的工作内容。你的文件没有被修改。"],
  crash_restore: ["Restart and restore", "重启并恢复"],
  crash_restart: ["Restart", "重启"],
  crash_save_scenario: ["Save scenario", "保存场景"],
  crash_save_report: ["Save error report", "保存错误报告"],
  crash_report: ["Error report", "错误报告"],
  crash_privacy: ["The report describes the error and what was open. It is not sent anywhere.", "报告记录了错误以及当时打开的内容，不会发送到任何地方。"],
  crash_too_large: ["The scenario is too large to restore automatically. Save it, reload the page, and open the saved file.", "场景太大，无法自动恢复。请先保存场景，刷新页面后再打开保存的文件。"],
  crash_start_failed: ["kubeloupe could not start", "kubeloupe 无法启动"],
};

/** Where what was open is put for the next start; www/src/hooks/settings.rs takes it from there. */
const CARRIED = "kubeloupe.carried";

const tr = (id) => MESSAGES[id][document.documentElement.lang.startsWith("zh") ? 1 : 0];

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
  notice.textContent = `${tr("crash_start_failed")}: ${error instanceof Error ? error.message : error}`;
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
  const again = button(saved.content === null ? tr("crash_restart") : tr("crash_restore"), () => carry(saved.content, notice));
  again.className = "primary";
  const actions = document.createElement("p");
  actions.className = "crash-actions";
  actions.append(again);
  if (saved.content !== null) {
    actions.append(button(tr("crash_save_scenario"), () => save("kubeloupe-scenario.json", JSON.stringify(saved.content.scenario, null, 2))));
  }
  actions.append(button(tr("crash_save_report"), () => save("kubeloupe-report.txt", report)));
  const text = document.createElement("textarea");
  text.readOnly = true;
  text.value = report;
  text.setAttribute("aria-label", tr("crash_report"));
  const title = document.createElement("h1");
  title.id = "crash-title";
  title.textContent = tr("crash_title");
  notice.append(title, paragraph(saved.content === null ? tr("crash_not_recovered") : tr("crash_recovered")), actions, paragraph(tr("crash_privacy")), text);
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
    notice.append(paragraph(tr("crash_too_large")));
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

function button(text, action) {
  const element = document.createElement("button");
  element.type = "button";
  element.className = "ghost";
  element.textContent = text;
  element.addEventListener("click", action);
  return element;
}

function save(name, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
