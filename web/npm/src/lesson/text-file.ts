const ENCODING_BY_MARK: Readonly<Record<string, string>> = { "255,254": "utf-16le", "254,255": "utf-16be" };

/** Decodes UTF-8, or UTF-16 that starts with a byte order mark. `undefined` if the bytes are not such a text. */
export function decodeText(content: ArrayBuffer | Uint8Array): string | undefined {
  const encoding = ENCODING_BY_MARK[new Uint8Array(content.slice(0, 2)).join()];
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(content);
    return text.includes("\0") ? undefined : text;
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}
