import * as messages from "../dist/locales/messages.js";

const EMPTY_MODULE = [0, 97, 115, 109, 1, 0, 0, 0];

/**
 * The message for a page whose Content Security Policy forbids WebAssembly, or `undefined` if it is allowed. Browsers
 * word their own errors differently, and Chromium's names the broader `'unsafe-eval'`.
 */
export async function policyProblem(lang: string): Promise<string | undefined> {
  const compiling = globalThis.WebAssembly?.compile(new Uint8Array(EMPTY_MODULE));
  return compiling?.then(
    () => undefined,
    () => messages.module_blocked(lang),
  );
}
