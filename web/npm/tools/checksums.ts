// Writes SHA256SUMS, in the format of sha256sum, beside the files that the arguments name.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const files = process.argv.slice(2);
const line = (file: string) => `${createHash("sha256").update(readFileSync(file)).digest("hex")}  ${basename(file)}\n`;
writeFileSync(join(dirname(files[0] ?? ""), "SHA256SUMS"), files.map(line).join(""));
