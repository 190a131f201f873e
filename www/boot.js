// Generated from web/npm/src/site by `node web/npm/app-script.mjs`. Do not edit.

// dist/locales/messages.js
var crash_title = (lang2, variables) => lang2.startsWith("zh") ? "kubeloupe 因内部错误而停止。" : "kubeloupe stopped because of an internal error.";
var crash_recovered = (lang2, variables) => lang2.startsWith("zh") ? "你的工作内容已保留，可以恢复，也可以保存为场景文件。" : "Your work was recovered. You can restore it, or save it as a scenario file.";
var crash_not_recovered = (lang2, variables) => lang2.startsWith("zh") ? "无法恢复你的工作内容。你的文件没有被修改。" : "Your work could not be recovered. Your files are unchanged.";
var crash_restore = (lang2, variables) => lang2.startsWith("zh") ? "重启并恢复" : "Restart and restore";
var crash_restart = (lang2, variables) => lang2.startsWith("zh") ? "重启" : "Restart";
var crash_save_scenario = (lang2, variables) => lang2.startsWith("zh") ? "保存场景" : "Save scenario";
var crash_save_report = (lang2, variables) => lang2.startsWith("zh") ? "保存错误报告" : "Save error report";
var crash_report = (lang2, variables) => lang2.startsWith("zh") ? "错误报告" : "Error report";
var crash_privacy = (lang2, variables) => lang2.startsWith("zh") ? "报告记录了错误以及当时打开的内容，不会发送到任何地方。" : "The report describes the error and what was open. It is not sent anywhere.";
var crash_too_large = (lang2, variables) => lang2.startsWith("zh") ? "场景太大，无法自动恢复。请先保存场景，刷新页面后再打开保存的文件。" : "The scenario is too large to restore automatically. Save it, reload the page, and open the saved file.";
var crash_start_failed = (lang2, variables) => lang2.startsWith("zh") ? "kubeloupe 无法启动" : "kubeloupe could not start";

// src/element/dom.ts
function create(tag, attributes, ...children) {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  element.append(...children);
  return element;
}
function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(value));
  }
}

// src/stage/blend.ts
var NUMBER = /-?\d+(?:\.\d+)?/g;
var COUNT = /(?<![\w.-])\d+(?![\w.])/g;
var mix = (from, to, t) => from + (to - from) * t;
var ease = (t) => (1 - Math.cos(Math.PI * t)) / 2;
var atRest = (group) => ({ group, x: group.x, y: group.y, opacity: 1 });
function bounds(group) {
  const boxes = [
    ...group.shapes.filter((shape) => shape.type === "rect"),
    ...(group.dials ?? []).map(({ x: x2, y: y2, radius: r }) => ({ x: x2 - r, y: y2 - r, width: 2 * r, height: 2 * r }))
  ];
  if (boxes.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}
function centre(group) {
  const { x, y, width, height } = bounds(group);
  return { x: group.x + x + width / 2, y: group.y + y + height / 2 };
}
function centredOn(group, point) {
  const own = centre(group);
  return { x: group.x + point.x - own.x, y: group.y + point.y - own.y };
}
function mixNumbers(from, to, t, pattern, digits) {
  if (from === to || from.replace(pattern, "#") !== to.replace(pattern, "#")) return void 0;
  const starts = from.match(pattern) ?? [];
  return to.replace(pattern, (end) => mix(Number(starts.shift()), Number(end), t).toFixed(digits));
}
function mixShape(from, to, shown, t, elapses) {
  if (from?.type === "rect" && to?.type === "rect" && shown.type === "rect") {
    const [x, y] = [mix(from.x, to.x, t), mix(from.y, to.y, t)];
    return { ...shown, x, y, width: mix(from.width, to.width, t), height: mix(from.height, to.height, t) };
  }
  if (from?.type === "path" && to?.type === "path" && shown.type === "path") {
    return { ...shown, d: mixNumbers(from.d, to.d, t, NUMBER, 1) ?? shown.d };
  }
  if (from?.type === "text" && to?.type === "text" && shown.type === "text" && elapses) {
    return { ...shown, text: mixNumbers(from.text, to.text, t, COUNT, 0) ?? shown.text };
  }
  return shown;
}
function mixGroup(from, to, t, elapses) {
  const shown = elapses ? from : to;
  const mixDial = (dial, index) => {
    const [start, end] = [from.dials?.[index] ?? dial, to.dials?.[index] ?? dial];
    return { ...dial, fraction: mix(start.fraction, end.fraction, t) };
  };
  const shapes = from.shapes.length === to.shapes.length ? shown.shapes.map((shape, index) => mixShape(from.shapes[index], to.shapes[index], shape, t, elapses)) : shown.shapes;
  return { ...shown, shapes, dials: shown.dials?.map(mixDial) };
}
function route(start, group) {
  const isMoved = start.x !== group.x || start.y !== group.y;
  if (!group.via || !isMoved) return (t) => ({ x: mix(start.x, group.x, t), y: mix(start.y, group.y, t) });
  const via = centredOn(group, { x: group.via[0], y: group.via[1] });
  const along = (axis, t) => mix(mix(start[axis], via[axis], t), mix(via[axis], group[axis], t), t);
  return (t) => ({ x: along("x", t), y: along("y", t) });
}
function blend(from, to, elapses) {
  const [before, after] = [from, to].map(({ groups }) => new Map(groups.map((group) => [group.key, group])));
  const placeOn = (group, key = "") => {
    const other = before?.get(key) ?? after?.get(key);
    return other && centredOn(group, centre(other));
  };
  const stay = (old, group) => {
    if (old === group || JSON.stringify(old) === JSON.stringify(group)) return () => atRest(group);
    const way = route(old, group);
    return (t) => ({ group: mixGroup(old, group, t, elapses), ...way(t), opacity: 1 });
  };
  const enter = (group) => {
    const start = placeOn(group, group.from);
    if (!start) return (t) => ({ ...atRest(group), opacity: elapses ? 0 : t });
    const way = route(start, group);
    return (t) => ({ group, ...way(t), opacity: Math.min(1, 12 * t) });
  };
  const leave = (group) => {
    const end = placeOn(group, group.to);
    if (!end) return (t) => ({ ...atRest(group), opacity: elapses ? 1 : Math.max(0, 1 - 2 * t) });
    return (t) => {
      return { group, x: mix(group.x, end.x, t), y: mix(group.y, end.y, t), opacity: Math.min(1, 8 * (1 - t)) };
    };
  };
  const tracks = [
    ...to.groups.map((group) => {
      const old = before?.get(group.key);
      return old ? stay(old, group) : enter(group);
    }),
    ...from.groups.filter(({ key }) => !after?.has(key)).map(leave)
  ];
  return (progress) => tracks.map((track) => track(elapses ? progress : ease(progress)));
}

// src/stage/svg.ts
function createSvg(tag, attributes = {}) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  update(element, attributes);
  return element;
}
function update(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === void 0) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}
function shapeMarkup(shape) {
  const { type: tag, fill, opacity } = shape;
  if (shape.type === "text") {
    const styles = ["bold", "mono", "struck"].filter((style) => shape[style]);
    const font = { "font-size": shape.size, "text-anchor": shape.anchor, class: styles.join(" ") || void 0 };
    return { tag, fill, text: shape.text, attributes: { x: shape.x, y: shape.y, opacity, ...font } };
  }
  const outline = shape.type === "path" ? { d: shape.d } : { x: shape.x, y: shape.y, width: shape.width, height: shape.height, rx: shape.radius };
  const { ink, width, dash } = shape.stroke ?? {};
  return {
    tag,
    fill,
    stroke: ink,
    attributes: { ...outline, opacity, "stroke-width": width, "stroke-dasharray": dash }
  };
}
function dialMarkup({ x, y, radius, fraction, stroke }) {
  const arc = { "stroke-width": stroke.width, "stroke-dasharray": `${2 * Math.PI * radius * fraction} 9999` };
  const attributes = { cx: x, cy: y, r: radius, transform: `rotate(-90 ${x} ${y})`, ...arc };
  return { tag: "circle", stroke: stroke.ink, attributes };
}
var colour = (ink) => ink ? `var(--${ink})` : "none";
function drawGroup(parent, group) {
  const children = [...group.shapes.map(shapeMarkup), ...(group.dials ?? []).map(dialMarkup)];
  children.forEach(({ tag, attributes, fill, stroke, text }, index) => {
    let element = parent.children[index];
    if (element?.tagName !== tag) {
      const created = createSvg(tag);
      if (element) element.replaceWith(created);
      else parent.append(created, " ");
      element = created;
    }
    update(element, attributes);
    element.style.fill = colour(fill);
    element.style.stroke = colour(stroke);
    if (text !== void 0 && element.textContent !== text) element.textContent = text;
  });
  while (parent.children.length > children.length) parent.lastChild?.remove();
}

// src/stage/connect.ts
var THRESHOLD = 8;
function listenForConnections(picture, connect) {
  const line = createSvg("path", { class: "connection" });
  let drag;
  const handleAt = ({ clientX, clientY }) => picture.getRootNode().elementFromPoint(clientX, clientY)?.closest("[data-handle]") ?? void 0;
  const coordinates = ({ clientX, clientY }) => {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(
      picture.getScreenCTM()?.inverse()
    );
    return `${x} ${y}`;
  };
  const end = () => {
    drag?.target?.classList.remove("drop-target");
    line.remove();
    drag = void 0;
  };
  picture.addEventListener("pointerdown", (start) => {
    const source = handleAt(start);
    const canStart = start.button === 0 && (start.pointerType !== "touch" || source?.hasAttribute("aria-pressed"));
    drag = source && canStart ? { source, start } : void 0;
  });
  picture.addEventListener("touchmove", (event) => drag && event.preventDefault(), { passive: false });
  picture.addEventListener("pointermove", (event) => {
    if (!drag || event.buttons === 0) return end();
    if (Math.hypot(event.clientX - drag.start.clientX, event.clientY - drag.start.clientY) < THRESHOLD) return;
    picture.setPointerCapture(event.pointerId);
    update(line, { d: `M${coordinates(drag.start)}L${coordinates(event)}` });
    picture.append(line);
    drag.target?.classList.remove("drop-target");
    drag.target = handleAt(event);
    if (drag.target === drag.source) drag.target = void 0;
    drag.target?.classList.add("drop-target");
  });
  picture.addEventListener("pointerup", () => {
    const [from, to] = [drag?.source, drag?.target].map((element) => element?.getAttribute("data-control"));
    end();
    if (from && to) connect(from, to);
  });
  picture.addEventListener("pointercancel", end);
}

// src/stage/picture.ts
var prefersReducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;
var drawingOf = (clip, { width, height, groups }) => ({
  width,
  height,
  groups: groups.flatMap((index) => clip.groups[index] ?? [])
});
var Picture = class {
  /** It starts without a size, because growing from the default size would count as a layout shift. */
  element = createSvg("svg", { class: "picture", part: "picture", width: 0, height: 0 });
  layers = /* @__PURE__ */ new Map();
  /** The drawing at which the picture rests, or will rest. */
  #drawing;
  #frame = 0;
  /** Jumps to the end of the motion. */
  stop() {
    cancelAnimationFrame(this.#frame);
    this.element.removeAttribute("data-moving");
    if (this.#drawing) this.#render(this.#drawing, this.#drawing.groups.map(atRest));
  }
  /**
   * Plays a clip from the end of the previous one, which is cut short. `start` is where that one ended on the timeline.
   * `onProgress` is called in every frame, and with `undefined` at the end.
   */
  play(clip, start, onProgress = () => {
  }) {
    const [initial, last] = [this.#drawing, clip.beats.at(-1)];
    if (!last) return;
    const final = drawingOf(clip, last);
    this.#drawing = final;
    const finish = () => {
      this.stop();
      onProgress(void 0);
    };
    if (initial?.width !== final.width || prefersReducedMotion() || clip.beats.every(({ millis }) => millis === 0)) {
      finish();
      return;
    }
    cancelAnimationFrame(this.#frame);
    this.element.setAttribute("data-moving", "");
    let index = 0;
    let since = performance.now();
    let sprites;
    const tick = () => {
      const now = performance.now();
      let beat = clip.beats[index];
      while (beat && now - since >= beat.millis) {
        since += beat.millis;
        sprites = void 0;
        beat = clip.beats[++index];
      }
      if (!beat) return finish();
      const previous = clip.beats[index - 1];
      sprites ??= blend(previous ? drawingOf(clip, previous) : initial, drawingOf(clip, beat), beat.elapses);
      const t = (now - since) / beat.millis;
      this.#render(beat, sprites(t));
      const { position, seconds } = previous ?? start ?? beat;
      onProgress({
        position: position + (beat.position - position) * t,
        seconds: seconds + (beat.seconds - seconds) * t
      });
      this.#frame = requestAnimationFrame(tick);
    };
    tick();
  }
  /** Sets the role and the accessible name of a group's element. */
  describe(element, { label, subject }) {
    update(element, { role: label && "img", "aria-label": label, "data-subject": subject });
  }
  /** Called after the picture has changed. */
  rendered() {
  }
  #render({ width, height }, sprites) {
    update(this.element, { width, height, viewBox: `0 0 ${width} ${height}` });
    const keys = new Set(sprites.map(({ group }) => group.key));
    for (const [key, { element }] of this.layers) {
      if (!keys.has(key) && this.layers.delete(key)) element.remove();
    }
    let next = this.element.firstChild;
    for (const sprite of sprites) {
      const { group, x, y, opacity } = sprite;
      const layer = this.layers.get(group.key) ?? { element: createSvg("g", { "data-key": group.key }) };
      const { element, sprite: old } = layer;
      if (old?.group !== group) {
        drawGroup(element, group);
        this.describe(element, group);
      }
      if (old?.x !== x || old.y !== y) element.setAttribute("transform", `translate(${x} ${y})`);
      if (old?.opacity !== opacity) update(element, { opacity: opacity < 1 ? opacity : void 0 });
      layer.sprite = sprite;
      this.layers.set(group.key, layer);
      if (element === next) next = element.nextSibling;
      else this.element.insertBefore(element, next);
    }
    this.rendered();
  }
};

// src/stage/stage.ts
var PROGRESS_MS = 50;
var DIRECTIONS = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1]
};
var Stage = class extends Picture {
  #host;
  #emit;
  #resized;
  #rings = createSvg("g", { class: "rings" });
  #selected = [];
  #tabStop;
  #end;
  #closed = false;
  /** `listener` receives each event as JSON, in a microtask of its own. */
  constructor(host, listener) {
    super();
    this.#host = host;
    this.#emit = (event) => queueMicrotask(() => this.#closed || listener(JSON.stringify(event)));
    this.#resized = new ResizeObserver(() => {
      const [width, height] = [host.offsetWidth, host.offsetHeight];
      this.#updateScrolling();
      if (width > 0) this.#emit({ type: "resize", width, height });
    });
    this.#resized.observe(host);
    host.append(this.element);
    listenForConnections(this.element, (from, to) => this.#emit({ type: "connect", from, to }));
    host.addEventListener("click", ({ target }) => this.#activate(target));
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("focusin", ({ target }) => this.#moveTabStop(target));
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#drawRings());
  }
  /** Plays a clip that is given as JSON. `position` and `seconds` are those of its end. */
  load(json, position, seconds) {
    let reported = -PROGRESS_MS;
    this.play(JSON.parse(json), this.#end, (progress) => {
      if (progress && performance.now() - reported < PROGRESS_MS) return;
      reported = performance.now();
      this.#emit({ type: "progress", progress: progress ?? null });
    });
    this.#end = { position, seconds };
    this.#updateScrolling();
  }
  /** Marks the controls with these ids. */
  select(controls) {
    this.#selected = controls;
    for (const { element, sprite } of this.layers.values()) if (sprite) this.describe(element, sprite.group);
    this.#drawRings();
  }
  close() {
    this.#closed = true;
    this.#resized.disconnect();
    this.stop();
    this.element.remove();
  }
  describe(element, group) {
    const { control, label, subject, handle } = group;
    const visible = control && subject ? unspokenText(group) : void 0;
    update(element, {
      role: control ? "button" : label && "img",
      tabindex: control && (element === this.#tabStop ? 0 : -1),
      "aria-label": visible ?? label ?? (control && subject),
      "aria-description": visible && label,
      "aria-hidden": control || label ? void 0 : "true",
      "aria-pressed": control && this.#selected.includes(control) ? "true" : void 0,
      "data-subject": subject,
      "data-control": control,
      "data-handle": handle ? "" : void 0
    });
  }
  rendered() {
    if (!this.#tabStop?.isConnected) this.#moveTabStop(this.element.querySelector("[data-control]") ?? void 0);
    this.#drawRings();
  }
  /** A picture that overflows needs a tab stop, so that it can be scrolled by keyboard. */
  #updateScrolling() {
    update(this.#host, { tabindex: this.#host.scrollHeight > this.#host.clientHeight ? 0 : void 0 });
  }
  #controls() {
    return [...this.layers.values()].flatMap(
      ({ element, sprite }) => sprite?.group.control ? { element, group: { ...sprite.group, x: sprite.x, y: sprite.y } } : []
    );
  }
  #moveTabStop(element) {
    if (this.#tabStop?.hasAttribute("data-control")) this.#tabStop.setAttribute("tabindex", "-1");
    this.#tabStop = element;
    element?.setAttribute("tabindex", "0");
  }
  #drawRings() {
    const focused = this.element.querySelector("[data-control]:focus-visible");
    const rings = [...this.layers.values()].flatMap(({ element, sprite }) => {
      if (!sprite || element !== focused && !this.#selected.includes(sprite.group.control ?? "")) return [];
      const { x, y, width, height } = bounds(sprite.group);
      const box = { x: sprite.x + x - 4, y: sprite.y + y - 4, width: width + 8, height: height + 8, rx: 12 };
      const ring = createSvg("rect", { ...box, class: element === focused ? "focused" : void 0 });
      const handle = createSvg("circle", { cx: box.x + box.width / 2, cy: box.y, r: 5 });
      return sprite.group.handle ? [ring, handle] : [ring];
    });
    this.#rings.replaceChildren(...rings);
    if (this.element.lastChild !== this.#rings) this.element.append(this.#rings);
  }
  #activate(target) {
    const element = target.closest("[data-control]");
    const control = element?.getAttribute("data-control");
    if (!element || !control) {
      this.#emit({ type: "dismiss" });
      return;
    }
    const [box, origin] = [element.getBoundingClientRect(), this.#host.getBoundingClientRect()];
    const [x, y] = [box.x - origin.x, box.y - origin.y];
    this.#emit({ type: "activate", control, x, y, width: box.width, height: box.height });
  }
  #onKey(event) {
    const target = event.target;
    const direction = DIRECTIONS[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "Enter" || event.key === " ") this.#activate(target);
    else if (direction && this.#rings.querySelector(".focused")) this.#nearest(target, direction)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
  /** The closest control in a direction. A distance across that direction counts double. */
  #nearest(from, [dx, dy]) {
    const controls = this.#controls().map(({ element, group }) => ({ element, ...centre(group) }));
    const origin = controls.find(({ element }) => element === from) ?? { x: 0, y: 0 };
    const candidates = controls.flatMap(({ element, x, y }) => {
      const along = (x - origin.x) * dx + (y - origin.y) * dy;
      const across = Math.abs((x - origin.x) * dy + (y - origin.y) * dx);
      return along > 1 ? { element, distance: along + 2 * across } : [];
    });
    return candidates.sort((one, other) => one.distance - other.distance)[0]?.element;
  }
};
function unspokenText({ shapes, label = "" }) {
  const text = shapes.flatMap((shape) => shape.type === "text" ? shape.text : []).join(" ");
  const letters = (words) => words.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  return letters(label).includes(letters(text)) ? void 0 : text;
}

// src/site/assets.ts
var list = document.getElementById("assets");
var entries = new Map(Object.entries(JSON.parse(list?.textContent ?? "{}")));
var packed = (name) => document.getElementById(`asset-${name}`);
var url = (name) => new URL(entries.get(name)?.[0] ?? name, document.baseURI);
var failedImports = /* @__PURE__ */ new Map();
var worksOffline = list?.hasAttribute("data-offline") ?? false;
var assetBytes = (name) => entries.get(name)?.[1];
async function fetchAsset(name, priority = "auto") {
  const element = packed(name);
  if (element !== null) {
    const gzip = Uint8Array.from(atob(element.textContent ?? ""), (byte) => byte.charCodeAt(0));
    const body = new Blob([gzip]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(body, { headers: name.endsWith(".wasm") ? { "Content-Type": "application/wasm" } : {} });
  }
  const response = await fetch(url(name), { priority });
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  return response;
}
async function importAsset(name) {
  const element = packed(name);
  if (element?.exports !== void 0) return element.exports;
  const [address, failures] = [url(name), failedImports.get(name) ?? 0];
  if (failures > 0) address.search = String(failures);
  try {
    return await import(address.href);
  } catch (error) {
    failedImports.set(name, failures + 1);
    throw error;
  }
}

// src/crash.ts
function crashDetails({ lang: lang2, rescued: rescued2, error }, again, ...notes) {
  const { content } = rescued2;
  const report = `${rescued2.report}
${error instanceof Error ? error.stack ?? error.message : String(error)}
`;
  const actions = document.createElement("p");
  actions.className = "crash-actions";
  const start = button(content === null ? crash_restart(lang2) : crash_restore(lang2), again);
  start.className = "primary";
  actions.append(start);
  if (content !== null) {
    actions.append(
      button(
        crash_save_scenario(lang2),
        () => save("kubeloupe-scenario.json", JSON.stringify(content.scenario, null, 2))
      )
    );
  }
  actions.append(button(crash_save_report(lang2), () => save("kubeloupe-report.txt", report)));
  const text = document.createElement("textarea");
  text.readOnly = true;
  text.value = report;
  text.setAttribute("aria-label", crash_report(lang2));
  return [
    paragraph(content === null ? crash_not_recovered(lang2) : crash_recovered(lang2)),
    actions,
    ...notes.map(paragraph),
    paragraph(crash_privacy(lang2)),
    text
  ];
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

// src/site/crash.ts
var CARRIED_KEY = "kubeloupe.carried";
function watchForCrashes(rescue) {
  const watch = (error) => {
    if (isCrash(error) && document.getElementById("crash") === null) show(error, rescued(rescue));
  };
  addEventListener("error", ({ error }) => watch(error));
  addEventListener("unhandledrejection", ({ reason }) => watch(reason));
}
function isCrash(error) {
  const passedThrough = error instanceof Error && error.cause === void 0 && /wasm[-:]/.test(error.stack ?? "");
  return error instanceof WebAssembly.RuntimeError || passedThrough;
}
function rescued(rescue) {
  try {
    return JSON.parse(rescue(0));
  } catch {
    return { report: "", content: null };
  }
}
function show(error, rescued2) {
  const { lang: lang2 } = document.documentElement;
  const restart = () => {
    try {
      if (rescued2.content !== null) sessionStorage.setItem(CARRIED_KEY, JSON.stringify(rescued2.content));
    } catch {
      notice.append(create("p", {}, crash_too_large(lang2)));
      return;
    }
    history.replaceState(null, "", location.pathname + location.search);
    location.reload();
  };
  const notice = create(
    "section",
    { role: "alertdialog", "aria-labelledby": "crash-title", tabindex: "-1" },
    create("h1", { id: "crash-title" }, crash_title(lang2)),
    ...crashDetails({ lang: lang2, rescued: rescued2, error }, restart)
  );
  for (const child of document.body.children) child.setAttribute("inert", "");
  document.body.append(create("main", { id: "crash" }, notice));
  notice.focus();
}

// src/site/module.ts
var MODULE = "kubeloupe-www_bg.wasm";
var loading;
var received = 0;
var listeners = /* @__PURE__ */ new Set();
async function prepare(_lang, onProgress = () => {
}) {
  loading ??= load().catch((error) => {
    [loading, received] = [void 0, 0];
    throw error;
  });
  listeners.add(onProgress);
  onProgress(received);
  return loading.finally(() => listeners.delete(onProgress));
}
async function loadYaml() {
  const [yaml, response] = await Promise.all([
    importAsset("kubeloupe-yaml.js"),
    fetchAsset("kubeloupe-yaml_bg.wasm")
  ]);
  await yaml.default({ module_or_path: response });
  return yaml;
}
async function load() {
  const [module, response] = await Promise.all([importAsset("kubeloupe-www.js"), fetchAsset(MODULE, "low")]);
  reportProgress(response.clone()).catch(() => {
  });
  await module.default({ module_or_path: response });
  module.setStageClass(Stage);
  module.useYaml(loadYaml);
  watchForCrashes(module.rescue);
  if (worksOffline) navigator.serviceWorker?.register("./offline.js", { scope: "./" }).catch(() => {
  });
  return module;
}
async function reportProgress(response) {
  const total = assetBytes(MODULE) ?? Number(response.headers.get("Content-Length"));
  const write = (chunk) => {
    received = Math.min(1, received + chunk.length / total);
    for (const listener of listeners) listener(received);
  };
  await response.body?.pipeTo(new WritableStream({ write }));
}

// src/site/main.ts
var { lang } = document.documentElement;
prepare(lang).then(
  (module) => module.startPage(),
  (error) => document.body.append(create("p", { role: "alert" }, `${crash_start_failed(lang)}: ${error}`))
);
