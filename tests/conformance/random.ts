import { createHash } from "node:crypto";

/** Reproducible choices: the n-th choice is derived from SHA-256 of the seed and n. */
export class Random {
  #count = 0;

  constructor(private readonly seed: string) {}

  /** An integer from `min` to `max`, inclusive. */
  integer(min: number, max: number): number {
    const digest = createHash("sha256")
      .update(`${this.seed}/${this.#count++}`)
      .digest();
    return min + (digest.readUInt32BE() % (max - min + 1));
  }

  percent(probability: number): boolean {
    return this.integer(1, 100) <= probability;
  }

  pick<T>(values: readonly T[]): T {
    if (values.length === 0) throw new Error("Cannot pick from an empty list.");
    return values[this.integer(0, values.length - 1)] as T;
  }

  shuffled<T>(values: readonly T[]): T[] {
    const remaining = [...values];
    return values.flatMap(() => remaining.splice(this.integer(0, remaining.length - 1), 1));
  }
}
