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
    const edits = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (edits < least && edits <= Math.max(1, Math.floor(Math.max(word.length, candidate.length) / 3))) {
      [best, least] = [candidate, edits];
    }
  }
  return best;
}

function editDistance(left: string, right: string): number {
  let row = Array.from(right, (_, j) => j + 1);
  for (const [i, from] of [...left].entries()) {
    let [diagonal, previous] = [i, i + 1];
    row = row.map((above, j) => {
      previous = Math.min(diagonal + (from === right[j] ? 0 : 1), above + 1, previous + 1);
      diagonal = above;
      return previous;
    });
  }
  return row.at(-1) ?? left.length;
}
