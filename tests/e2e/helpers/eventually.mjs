import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";

/** The same as Playwright's default timeout. */
const TIMEOUT_MS = 30_000;

/** Polls `read` until it returns `expected`. On timeout, fails with the difference. */
export async function eventuallyEqual(read, expected) {
  const deadline = Date.now() + TIMEOUT_MS;
  let actual = await read();
  while (!isDeepStrictEqual(actual, expected) && Date.now() < deadline) {
    await setTimeout(50);
    actual = await read();
  }
  assert.deepEqual(actual, expected);
}
