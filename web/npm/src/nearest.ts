import leven from "leven";

const MAX_LENGTH = 64;

/**
 * The word of `known` that is most similar to `word`, if at most a third of it differs.
 * @internal
 */
export function nearest(word: string, known: readonly string[]): string | undefined {
  if (word.length > MAX_LENGTH) {
    return undefined;
  }
  let best: string | undefined;
  let least = Infinity;
  for (const candidate of known) {
    const edits = leven(word.toLowerCase(), candidate.toLowerCase());
    if (edits < least && edits <= Math.max(1, Math.floor(Math.max(word.length, candidate.length) / 3))) {
      [best, least] = [candidate, edits];
    }
  }
  return best;
}
