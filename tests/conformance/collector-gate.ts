// A proxy between the controller manager and the API server that decides when the garbage collector may write.
import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, request, type Server } from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { ApiResponse } from "./api-client.ts";

/** The time that the collector's watches get to deliver the latest writes. */
const CATCH_UP_MS = 300;
const WRITE_TIMEOUT_MS = 15_000;

interface HeldWrite {
  /** The method and the path, without the query. */
  line: string;
  incoming: IncomingMessage;
  outgoing: ServerResponse;
}

export class CollectorGate {
  #server: Server | undefined;
  #upstream: { port: number; ca: Buffer } | undefined;
  #holding = false;
  #held: HeldWrite[] = [];

  /** Serves with the API server's own certificate. Clients keep their credentials. */
  async listen(port: number, apiPort: number, cert: Buffer, key: Buffer): Promise<void> {
    this.#upstream = { port: apiPort, ca: cert };
    this.#server = createServer({ cert, key }, (incoming, outgoing) => {
      const line = `${incoming.method} ${incoming.url?.split("?")[0]}`;
      const isCollector = incoming.headers["user-agent"]?.endsWith(":generic-garbage-collector");
      if (this.#holding && isCollector && incoming.method !== "GET" && !line.includes("/events")) {
        this.#held.push({ line, incoming, outgoing });
        return;
      }
      this.#forward(incoming).then(
        (response) => {
          outgoing.writeHead(response.statusCode ?? 502, response.headers).flushHeaders();
          outgoing.on("close", () => response.destroy());
          response.on("error", () => outgoing.destroy()).pipe(outgoing);
        },
        () => outgoing.destroy(),
      );
    });
    await once(this.#server.listen(port, "127.0.0.1"), "listening");
  }

  close(): void {
    this.#server?.close().closeAllConnections();
  }

  /** Keeps the collector's writes from reaching the API server. */
  hold(): void {
    this.#holding = true;
  }

  /** Lets the collector work freely. */
  async release(): Promise<void> {
    await sleep(CATCH_UP_MS);
    this.#holding = false;
    this.#refuseHeld();
  }

  /** Waits until the collector sends this write for the current state, and lets only that write through. */
  async admit(method: string, path: string): Promise<ApiResponse> {
    await sleep(CATCH_UP_MS);
    this.#refuseHeld();
    for (const deadline = Date.now() + WRITE_TIMEOUT_MS; Date.now() < deadline; await sleep(20)) {
      const write = this.#held.find(({ line }) => line === `${method} ${path}`);
      if (!write) continue;
      this.#held = this.#held.filter((other) => other !== write);
      // The collector prefers metadata in Protobuf, but also accepts whole objects in JSON.
      const response = await this.#forward(write.incoming, { accept: "application/json" });
      const [code, body] = [response.statusCode ?? 502, await buffer(response)];
      write.outgoing.writeHead(code, response.headers).end(body);
      // Custom resources do not support strategic merge patches. The collector then sends a JSON merge patch.
      if (code !== 415) return { code, body: JSON.parse(body.toString()) };
    }
    const sent = this.#held.map(({ line }) => line).join(", ") || "nothing";
    throw new Error(`The garbage collector did not send ${method} ${path}. It sent ${sent}.`);
  }

  /** A held write was decided for an earlier state. After an error, the collector decides again. */
  #refuseHeld(): void {
    for (const { outgoing } of this.#held.splice(0)) outgoing.writeHead(503).end();
  }

  #forward(incoming: IncomingMessage, headers: object = {}): Promise<IncomingMessage> {
    const options = { method: incoming.method, path: incoming.url, headers: { ...incoming.headers, ...headers } };
    return new Promise((resolve, reject) => {
      incoming.pipe(request({ host: "127.0.0.1", ...this.#upstream, ...options }, resolve).on("error", reject));
    });
  }
}
