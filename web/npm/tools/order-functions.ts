// Reorders the functions of a WebAssembly module so that it compresses better. gzip finds only what repeats within
// 32 kB, so each function is placed after those with which it shares the most byte sequences.
import { readFileSync, writeFileSync } from "node:fs";
import binaryen from "binaryen";

const CODE_SECTION = 10;
const SEQUENCE_BYTES = 6;
/** A function is compared with this many bytes of the functions before it. */
const WINDOW_BYTES = 26_000;
/** A sequence that more functions share is in the window anyway. */
const MAX_SHARERS = 200;

/** The code of each function that the module defines. */
function functionBodies(bytes: Uint8Array): Uint8Array[] {
  let offset = 8;
  const readLeb128 = (): number => {
    const byte = bytes[offset++] ?? 0;
    return byte < 128 ? byte : byte - 128 + 128 * readLeb128();
  };
  const readSized = (): Uint8Array => {
    const size = readLeb128();
    offset += size;
    return bytes.subarray(offset - size, offset);
  };
  while (offset < bytes.length && readLeb128() !== CODE_SECTION) readSized();
  readLeb128();
  return Array.from({ length: readLeb128() }, readSized);
}

/** The hashes of a function's byte sequences. */
function hashSequences(body: Uint8Array): Set<number> {
  const hashes = new Set<number>();
  for (let end = SEQUENCE_BYTES; end <= body.length; end++) {
    let hash = 0;
    for (let at = end - SEQUENCE_BYTES; at < end; at++) hash = Math.imul(hash, 0x01000193) ^ (body[at] ?? 0);
    hashes.add(hash);
  }
  return hashes;
}

interface Code {
  readonly index: number;
  readonly size: number;
  readonly sequences: Sequence[];
  /** How many of its sequences are in the window. */
  shared: number;
  isPlaced: boolean;
}

interface Sequence {
  readonly sharers: Code[];
  countInWindow: number;
}

/** The indexes of `bodies`, in an order that is chosen greedily. */
function orderBySimilarity(bodies: Uint8Array[]): number[] {
  const sequences = new Map<number, Sequence>();
  const functions = bodies.map((body, index) => {
    const code: Code = { index, size: body.length, sequences: [], shared: 0, isPlaced: false };
    for (const hash of hashSequences(body)) {
      const sequence = sequences.get(hash) ?? { sharers: [], countInWindow: 0 };
      sequences.set(hash, sequence);
      sequence.sharers.push(code);
      code.sequences.push(sequence);
    }
    return code;
  });
  const candidates = new Set<Code>();
  const changeWindow = (code: Code, change: 1 | -1): void => {
    for (const sequence of code.sequences) {
      const wasInWindow = sequence.countInWindow > 0;
      sequence.countInWindow += change;
      if (wasInWindow === sequence.countInWindow > 0 || sequence.sharers.length > MAX_SHARERS) continue;
      for (const sharer of sequence.sharers) {
        sharer.shared += change;
        if (sharer.shared > 0 && !sharer.isPlaced) candidates.add(sharer);
        else candidates.delete(sharer);
      }
    }
  };
  // The constant keeps a tiny function from winning with one sequence.
  const similarity = (code: Code): number => code.shared / (code.sequences.length + 32);
  const order: number[] = [];
  const window: Code[] = [];
  let windowBytes = 0;
  for (const fallback of functions) {
    while (!fallback.isPlaced) {
      let best = fallback;
      for (const candidate of candidates) if (similarity(candidate) > similarity(best)) best = candidate;
      best.isPlaced = true;
      candidates.delete(best);
      order.push(best.index);
      while (windowBytes + best.size > WINDOW_BYTES && window[0] !== undefined) {
        changeWindow(window[0], -1);
        windowBytes -= window[0].size;
        window.shift();
      }
      window.push(best);
      changeWindow(best, 1);
      windowBytes += best.size;
    }
  }
  return order;
}

// Otherwise, writing a module would undo the last pass of wasm-opt.
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);

for (const file of process.argv.slice(2)) {
  const bytes = readFileSync(file);
  const module = binaryen.readBinary(bytes);
  const functions = Array.from({ length: module.getNumFunctions() }, (_, index) =>
    binaryen.getFunctionInfo(module.getFunctionByIndex(index)),
  ).filter(({ body }) => body !== 0);
  const ordered = orderBySimilarity(functionBodies(bytes)).flatMap((index) => functions[index] ?? []);
  // A function that is added again moves to the end.
  for (const { name, params, results, vars, body } of ordered) {
    module.removeFunction(name);
    module.addFunction(name, params, results, vars, body);
  }
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
