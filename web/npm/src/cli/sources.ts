// Finds and reads the files that are named on the command line.
import {
  accessSync,
  closeSync,
  constants,
  type Dirent,
  fstatSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  statSync,
} from "node:fs";
import { join, sep } from "node:path";
import { CHUNK_BYTES, type ChunkedSource, readWhole } from "../chunks.js";
import { host } from "../engines.js";
import type { PassedOver, Source } from "../input.js";
import { decodeText } from "../lesson/text-file.js";
import { Failure } from "./failure.js";
import { tr } from "./language.js";

export type { Source };

/** A file or standard input. It is opened when its first chunk is requested. */
export interface FileSource extends ChunkedSource {
  /** The first bytes, once they have been read. */
  head: Uint8Array;
}

/** The files to read, and the files of folders that are skipped. */
export interface Files {
  readonly sources: FileSource[];
  readonly passedOver: PassedOver[];
}

/** Selects the files of a folder. */
export interface FileFilter {
  matches(name: string): boolean;
  /** The remedy for a folder without such files. */
  readonly remedy: string;
}

/** What messages call the standard input. */
export const STANDARD_INPUT = "standard input";

/** How deep folders are searched; a must-gather has about ten levels. */
const MAX_DEPTH = 32;

const HEAD_BYTES = 4096;

const ZIP_SIGNATURE = [0x50, 0x4b, 3, 4];

/** All files are read through one buffer. */
let buffer: Buffer | undefined;

/** Lists files, the contents of folders and, for `-`, standard input. By default, folders are searched for dumps. */
export function findFiles(paths: readonly string[], filter?: FileFilter): Promise<Files> {
  return find(paths, filter, (name) => ({ name, why: "link" }));
}

/** Like `findFiles`, but a link to a file is read, as kubectl reads it. */
export function findManifests(paths: readonly string[]): Promise<Files> {
  return find(paths, undefined, (name, root) => {
    try {
      if (statSync(name).isFile()) {
        return "file";
      }
      return (realpathSync(name) + sep).startsWith(realpathSync(root) + sep) ? "searched" : { name, why: "link" };
    } catch {
      return { name, why: "link" };
    }
  });
}

/** Decides whether a link under `root` is read as a file, leads to a folder that is searched anyway, or is skipped. */
type LinkRule = (name: string, root: string) => "file" | "searched" | PassedOver;

async function find(paths: readonly string[], filter: FileFilter | undefined, linkRule: LinkRule): Promise<Files> {
  const engine = await host.engine();
  const { matches, remedy } = filter ?? { matches: engine.isDumpFile, remedy: tr("file_dump_names") };
  // Tests lower the limit.
  const maxFiles = Math.min(Number(process.env.KUBELOUPE_MOST_FILES) || Number.POSITIVE_INFINITY, engine.maxFiles());
  const files: Files = { sources: [], passedOver: [] };

  /** Links to folders are never followed, so that the search cannot enter a cycle. */
  function search(root: string, folder: string, depth: number): void {
    if (depth > MAX_DEPTH) {
      throw new Failure(tr("file_too_deep", { path: folder, max: MAX_DEPTH }), tr("file_use_subfolder"));
    }
    const list = (): Dirent[] => readdirSync(folder, { withFileTypes: true });
    const entries = depth === 0 ? attempt(folder, list) : (unlessDenied(folder, list) ?? []);
    for (const entry of entries.sort((left, right) => (left.name < right.name ? -1 : 1))) {
      const name = join(folder, entry.name);
      const link = entry.isSymbolicLink() ? linkRule(name, root) : undefined;
      if (link === "searched") {
        continue;
      }
      if (entry.isDirectory()) {
        search(root, name, depth + 1);
      } else if (!entry.isFile() && link !== "file") {
        files.passedOver.push(link ?? { name, why: "special" });
      } else if (!matches(entry.name)) {
        files.passedOver.push({ name, why: "name" });
      } else {
        unlessDenied(name, () => {
          accessSync(name, constants.R_OK);
          files.sources.push(fileSource(name, true));
        });
      }
      if (files.sources.length + files.passedOver.length > maxFiles) {
        throw new Failure(tr("file_too_many", { max: maxFiles }), tr("file_use_subfolder"));
      }
    }
  }

  function unlessDenied<T>(name: string, work: () => T): T | undefined {
    try {
      return work();
    } catch (error) {
      if (codeOf(error) !== "EACCES") {
        throw unreadable(name, error);
      }
      files.passedOver.push({ name, why: "unreadable" });
      return undefined;
    }
  }

  for (const path of paths) {
    const before = files.sources.length;
    if (path === "-" || !attempt(path, () => statSync(path)).isDirectory()) {
      files.sources.push(fileSource(path, false));
      continue;
    }
    search(path, path, 0);
    if (files.sources.length === before) {
      throw new Failure(tr("file_empty_folder", { path }), remedy);
    }
  }
  return files;
}

/** Reads a whole file, or standard input for `-`. */
export function readSource(path: string): Promise<Source> {
  return readFile(fileSource(path, false));
}

/** Reads a whole file that `findFiles` has listed. */
export async function readFile(source: ChunkedSource, maxBytes?: number): Promise<Source> {
  const max = maxBytes ?? (await host.engine()).maxFileBytes();
  const check = (bytes: number) => {
    if (bytes > max) {
      throw new Failure(tr("file_too_large", { path: source.name, max: max / 2 ** 30 }), tr("file_reduce_input"));
    }
  };
  check(source.size);
  async function* chunks() {
    let bytes = 0;
    let isZip: boolean | undefined;
    for (const chunk of source.chunks() as Generator<Uint8Array>) {
      bytes += chunk.length;
      check(bytes);
      isZip ??= ZIP_SIGNATURE.every((byte, index) => chunk[index] === byte);
      if (isZip) {
        await checkZipSize(source.name, Math.max(bytes, source.size));
      }
      yield chunk;
    }
  }
  return readWhole({ ...source, chunks });
}

/** The engine would refuse a larger archive too, but only after it has been copied into memory twice. */
async function checkZipSize(path: string, bytes: number): Promise<void> {
  const max = (await host.engine()).maxZipBytes();
  if (bytes > max) {
    throw new Failure(tr("file_zip_too_large", { path, max: max / 2 ** 20 }), tr("file_extract_archive"));
  }
}

/** The error of a file that cannot be read. */
export function unreadable(path: string, error: unknown): Failure {
  if (error instanceof Failure) {
    return error;
  }
  switch (codeOf(error)) {
    case "ENOENT":
      return new Failure(tr("file_not_found", { path }), tr("file_check_path"));
    case "EACCES":
      return new Failure(tr("file_denied", { path }), tr("file_check_permissions"));
    default:
      return new Failure(
        tr("file_unreadable", { path, cause: error instanceof Error ? error.message : String(error) }),
      );
  }
}

function fileSource(path: string, found: boolean): FileSource {
  const name = path === "-" ? STANDARD_INPUT : path;
  const stats = attempt(name, () => (path === "-" ? fstatSync(0) : statSync(path)));
  function* chunks() {
    const descriptor = path === "-" ? 0 : attempt(name, () => openSync(path, "r"));
    try {
      for (let chunk = read(descriptor); chunk.length > 0; chunk = read(descriptor)) {
        if (!found && source.head.length === 0) {
          source.head = new Uint8Array(chunk.subarray(0, HEAD_BYTES));
        }
        // A terminal would wait for a second end of input.
        const isLast = chunk.length < CHUNK_BYTES;
        yield chunk;
        if (isLast) {
          return;
        }
      }
    } catch (error) {
      throw unreadable(name, error);
    } finally {
      if (path !== "-") {
        closeSync(descriptor);
      }
    }
  }
  const size = stats.isFile() ? stats.size : 0;
  const repeatable = path !== "-" && stats.isFile();
  const source: FileSource = { name, found, size, repeatable, head: new Uint8Array(), chunks };
  return source;
}

/** Fills the buffer, unless the input ends first. Synchronous reads take the least CPU time. */
function read(descriptor: number): Uint8Array {
  buffer ??= Buffer.allocUnsafe(CHUNK_BYTES);
  let length = 0;
  while (length < buffer.length) {
    try {
      const count = readSync(descriptor, buffer, length, buffer.length - length, null);
      if (count === 0) {
        break;
      }
      length += count;
    } catch (error) {
      // On Windows, a pipe ends with an error.
      if (codeOf(error) === "EOF") {
        break;
      }
      if (codeOf(error) !== "EAGAIN") {
        throw error;
      }
      // The descriptor is non-blocking and has no data yet.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
  return buffer.subarray(0, length);
}

function attempt<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw unreadable(name, error);
  }
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && "code" in error ? error.code : undefined;
}

/** The text of a file that cannot be compressed. */
export function textOf({ name, bytes }: Pick<Source, "name" | "bytes">): string {
  const text = decodeText(bytes);
  if (text === undefined) throw new Failure(tr("cli_not_text", { name }));
  return text;
}
