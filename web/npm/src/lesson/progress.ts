// A reader's progress, in `localStorage`. Each lesson has its own key, so tabs do not overwrite each other.
import { button, create } from "../dom.js";
import type { PuzzleState } from "../puzzle-state.js";
import { between, flag, list, object, oneOf, optional, string } from "./check.js";
import { type Strings, Wording } from "./strings.js";

const FILE_NAME = "kubeloupe-progress.json";
const MAX_FILE_BYTES = 1_000_000;

export interface LessonProgress {
  /** The current step of the main line, from 0. */
  page: number;
  completed: boolean;
  /** The learner's work on a puzzle. The player validates it. */
  puzzle?: PuzzleState | undefined;
}

interface Identity {
  id: string;
  /** The name of a file that the reader opened. Its id is a checksum. */
  file?: string | undefined;
}

export interface ProgressOptions {
  lessons: readonly (Identity & { title: string })[];
  lang: string;
  strings?: Strings | undefined;
  onImport(): void;
}

const key = (id: string) => `kubeloupe.lesson.${id}`;
const progressFile = object({
  kubeloupeProgress: oneOf(1),
  lessons: list(object({ id: string, file: optional(string), page: between(0, 1000), completed: flag })),
});

/** The records that the browser refused to store. They last for this visit. */
const unsaved = new Map<string, string>();

/** A missing or damaged record counts as no progress. */
export function loadProgress(id: string): LessonProgress {
  try {
    const { page, completed, puzzle } = JSON.parse(unsaved.get(id) ?? localStorage.getItem(key(id)) ?? "{}");
    return { page: Number.isInteger(page) && page > 0 ? page : 0, completed: completed === true, puzzle };
  } catch {
    return { page: 0, completed: false };
  }
}

/** A completed lesson stays completed. */
export function saveProgress(id: string, { page, completed, puzzle }: LessonProgress): void {
  const record = JSON.stringify({ page, completed: completed || loadProgress(id).completed, puzzle });
  try {
    localStorage.setItem(key(id), record);
    unsaved.delete(id);
  } catch {
    unsaved.set(id, record);
  }
}

/** The id of a lesson that has no name: the CRC-32 of its text. */
export function fileId(text: string): string {
  let crc = -1;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return `file-${(~crc >>> 0).toString(16).padStart(8, "0")}`;
}

/** The buttons that export and import progress as a file. An import never loses progress. */
export function progressButtons({ lessons, lang, strings, onImport }: ProgressOptions): HTMLElement {
  const wording = new Wording(lang, strings);
  const status = create("span", { role: "status" });
  const input = create("input", { type: "file", accept: ".json,application/json", hidden: "" });
  const download = () => {
    const records = lessons.map(({ id, file, title }) => ({ id, file, title, ...loadProgress(id) }));
    const json = JSON.stringify({ kubeloupeProgress: 1, lessons: records }, undefined, 2);
    const href = URL.createObjectURL(new Blob([json], { type: "application/json" }));
    create("a", { href, download: FILE_NAME }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  };
  input.addEventListener("change", async () => {
    const file = input.files?.[0];
    if (!file) return;
    const records = await readRecords(file);
    input.value = "";
    if (!records) return status.replaceChildren(wording.span("importInvalid", { name: file.name }));
    const known = records.flatMap((record) => {
      const lesson = findLesson(lessons, record);
      return lesson ? { ...record, id: lesson.id } : [];
    });
    for (const { id, page, completed, puzzle } of known) {
      const own = loadProgress(id);
      saveProgress(id, { page: Math.max(page, own.page), completed, puzzle: own.puzzle ?? puzzle });
    }
    status.replaceChildren(wording.span("imported", { count: known.length, total: records.length }));
    onImport();
  });
  const buttons = [
    button("export", wording.span("export"), download),
    button("import", wording.span("import"), () => input.click()),
  ];
  return create("div", { class: "loupe-progress" }, ...buttons, input, status);
}

/** A page identifies a lesson by its URL, and an opened file by its content. Between the two, the file name decides. */
function findLesson(lessons: readonly Identity[], record: Identity): Identity | undefined {
  const stem = ({ id, file = id }: Identity) =>
    (file.startsWith("/") ? decodePath(file) : file).replace(/^.*\/|(\.[a-z]{2}(-\w+)?)?\.(json|ya?ml)$/g, "");
  const isPair = (hosted: Identity, opened: Identity) => hosted.id.startsWith("/") && opened.file !== undefined;
  const alike = lessons.filter((one) => (isPair(one, record) || isPair(record, one)) && stem(one) === stem(record));
  return lessons.find(({ id }) => id === record.id) ?? (alike.length === 1 ? alike[0] : undefined);
}

function decodePath(url: string): string {
  try {
    return decodeURIComponent(url.replace(/\?.*/, ""));
  } catch {
    return url;
  }
}

async function readRecords(file: File): Promise<(LessonProgress & Identity)[] | undefined> {
  try {
    const content = file.size <= MAX_FILE_BYTES && JSON.parse(await file.text());
    return progressFile(content) === undefined ? content.lessons : undefined;
  } catch {
    return undefined;
  }
}
