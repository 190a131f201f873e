// A web server for tests: pages that a test writes, and the built package at `/kubeloupe/`.
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { extname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { listen } from "../../../../tests/e2e/helpers/listen.mjs";

const DIST = fileURLToPath(new URL("../../dist/", import.meta.url));

const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".mjs": "text/javascript",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".xml": "application/xml",
  ".yaml": "application/yaml",
};

/** What a page with a strict policy allows. */
export const STRICT = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";

/**
 * Serves `pages`, texts by their paths, and the package, until the process ends. `folders` are further folders by the
 * path at which they are served; `policy: false` is none. Returns the address and what was asked for.
 */
export async function serveSite(t, pages, { policy = STRICT, folders = {}, gzip = false } = {}) {
  const places = Object.entries({ "/kubeloupe/": DIST, ...folders });
  const requests = [];
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, "http://site").pathname;
    requests.push(path);
    const headers = { "content-type": TYPES[extname(path)] ?? "text/html; charset=utf-8" };
    if (policy) {
      headers["content-security-policy"] = policy;
    }
    if (pages[path] !== undefined) {
      return response.writeHead(200, headers).end(pages[path]);
    }
    const place = places.find(([prefix]) => path.startsWith(prefix));
    const file = place && join(place[1], normalize(path.slice(place[0].length)), path.endsWith("/") ? "index.html" : "");
    const bytes = file?.startsWith(place[1]) ? await readFile(file).catch(() => undefined) : undefined;
    if (gzip && bytes !== undefined) {
      return response.writeHead(200, { ...headers, "content-encoding": "gzip" }).end(gzipSync(bytes));
    }
    return bytes === undefined ? response.writeHead(path === "/favicon.ico" ? 204 : 404).end() : response.writeHead(200, headers).end(bytes);
  });
  await listen(t, server);
  return { url: `http://127.0.0.1:${server.address().port}`, requests };
}
