import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { createInterface } from "node:readline";
import { json, text } from "node:stream/consumers";
import type { KubeObject } from "./objects.ts";

export interface ApiResponse {
  code: number;
  body: unknown;
}

/** A client for an API server on 127.0.0.1. Starting kubectl for each request of a stand-in would be too slow. */
export class ApiClient {
  constructor(
    private readonly port: number,
    private readonly ca: Buffer,
    private readonly token: string,
  ) {}

  async isReady(): Promise<boolean> {
    const response = await this.#send("GET", "/readyz").catch(() => undefined);
    return response?.resume().statusCode === 200;
  }

  /** Ignores NotFound and Conflict: the caller's cache was stale, and its next sync retries. */
  async write(method: "POST" | "PATCH" | "DELETE", path: string, body: object = {}): Promise<void> {
    const response = await this.#send(method, path, JSON.stringify(body));
    const message = await text(response);
    if (![200, 201, 202, 404, 409].includes(response.statusCode ?? 0)) throw new Error(`${method} ${path}: ${message}`);
  }

  /** Returns the response, whatever its code. A patch is a JSON merge patch. */
  async request(method: string, path: string, body?: object): Promise<ApiResponse> {
    const response = await this.#send(method, path, JSON.stringify(body), "merge-patch");
    return { code: response.statusCode ?? 0, body: await json(response) };
  }

  /** Returns a function that lists the collection from a cache. It throws once the watch has closed. */
  async watch(path: string): Promise<() => KubeObject[]> {
    const cache = new Map<string, KubeObject>();
    const response = await this.#send("GET", `${path}?watch=1&resourceVersion=0&timeoutSeconds=86400`);
    if (response.statusCode !== 200) throw new Error(`Cannot watch ${path}: ${await text(response)}`);
    createInterface(response)
      .on("error", () => response.destroy())
      .on("line", (line) => {
        const { type, object } = JSON.parse(line) as { type: string; object: KubeObject };
        if (type === "ERROR") response.destroy();
        else if (type === "DELETED") cache.delete(object.metadata.uid);
        else cache.set(object.metadata.uid, object);
      });
    return () => {
      if (response.destroyed) throw new Error(`The watch of ${path} has closed.`);
      return [...cache.values()];
    };
  }

  #send(method: string, path: string, body = "", patchType = "strategic-merge-patch"): Promise<IncomingMessage> {
    const headers = {
      authorization: `Bearer ${this.token}`,
      "content-type": method === "PATCH" ? `application/${patchType}+json` : "application/json",
      "content-length": Buffer.byteLength(body),
    };
    return new Promise((resolve, reject) => {
      request({ host: "127.0.0.1", port: this.port, ca: this.ca, method, path, headers }, resolve)
        .on("error", reject)
        .end(body);
    });
  }
}
