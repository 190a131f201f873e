// Finds the pictures of a slider's values: in the frame file, in a second file, or by simulating them.
import type { Clip } from "../figure-types.js";
import { type FigureHandle, type LoadEngine, openFigure } from "./engine.js";
import type { DrawnValue, FrameFile, Layout, Width } from "./types.js";

/** Downloads the same frame file with the values of its sliders. */
export type LoadValues = () => Promise<FrameFile | undefined>;

export class Values {
  readonly #file: FrameFile;
  readonly #loadValues: LoadValues | undefined;
  readonly #engine: LoadEngine | undefined;
  #download: Promise<FrameFile | undefined> | undefined;
  #figure: Promise<FigureHandle | undefined> | undefined;

  constructor(file: FrameFile, loadValues: LoadValues | undefined, engine: LoadEngine | undefined) {
    this.#file = file;
    this.#loadValues = loadValues;
    this.#engine = engine;
  }

  /** The file that has the precomputed values. Without it the engine draws them, so a failure is no error. */
  download(): Promise<FrameFile | undefined> {
    const { valuesFile, source } = this.#file;
    if (valuesFile === undefined) return Promise.resolve(this.#file);
    // After a new version is published, the two files can be of different lessons.
    const ifSame = (file: FrameFile | undefined) => (file?.source.text === source.text ? file : undefined);
    this.#download ??= this.#loadValues?.().then(ifSame, () => undefined) ?? Promise.resolve(undefined);
    return this.#download;
  }

  startEngine(): Promise<FigureHandle | undefined> {
    this.#figure ??= this.#engine?.(() => {}).then((engine) => openFigure(engine, this.#file));
    this.#figure?.catch(() => {
      this.#figure = undefined;
    });
    return this.#figure ?? Promise.resolve(undefined);
  }

  /** `undefined` if the value is not precomputed and the page has no engine. */
  async get(scene: number, name: string, width: Width, layout: Layout): Promise<DrawnValue | undefined> {
    const listed = this.#file.lesson?.scenes[scene]?.slider?.values ?? [];
    const index = listed.findIndex((value) => value.name === name);
    const value = listed[index];
    const sheet = value && (await this.download())?.[width]?.values;
    const keyframes = sheet?.scenes[scene]?.[index];
    if (value && sheet && keyframes) return { value, clip: { groups: sheet.groups, keyframes } satisfies Clip };
    const json = (await this.startEngine())?.value(scene, name, JSON.stringify(layout));
    return json === undefined ? undefined : JSON.parse(json);
  }

  close(): void {
    this.#figure?.then((figure) => figure?.free()).catch(() => {});
    this.#figure = undefined;
  }
}

/** A frame file without the values of its sliders, which refers to the whole file. `undefined` if it has none. */
export function withoutValues(json: string, valuesFile: string): string | undefined {
  const file: FrameFile = JSON.parse(json);
  const sheets = [file.narrow, file.wide].filter((sheet) => sheet?.values !== undefined);
  if (sheets.length === 0) return undefined;
  for (const sheet of sheets) Object.assign(sheet ?? {}, { values: undefined });
  // A frame file can be the content of a script element.
  return JSON.stringify({ ...file, valuesFile }).replaceAll("<", "\\u003c");
}
