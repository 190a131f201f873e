// Uses the API server's audit log to check what a live reader requested and received.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { ControlPlane } from "./control-plane.ts";
import { SECRET_DATA } from "./manifests.ts";

interface AuditEvent {
  verb: string;
  requestURI: string;
  responseObject?: object;
}

/** The requests of the user `audited` during `action`. */
export async function eventsDuring(plane: ControlPlane, action: () => Promise<unknown>): Promise<AuditEvent[]> {
  const lines = () => readFileSync(plane.path("audit.log"), "utf8").split("\n").slice(0, -1);
  const start = lines().length;
  await action();
  // An event is logged after its response is sent.
  await plane.settle(1);
  return lines()
    .slice(start)
    .map((line) => JSON.parse(line));
}

/** Asserts that the user `audited` only reads during `action`, and receives no Secret data. */
export async function assertReadOnly(plane: ControlPlane, action: () => Promise<void>): Promise<void> {
  const hasSecretData = (event: AuditEvent) => JSON.stringify(event).includes(SECRET_DATA);
  const control = await eventsDuring(plane, () =>
    plane.kubectl(["get", "secrets", "-A", "-o", "json"], { user: "audited" }),
  );
  assert.ok(control.some(hasSecretData), "The audit log must show the Secret data that kubectl reads.");

  const events = await eventsDuring(plane, action);
  assert.ok(
    events.some((event) => event.responseObject),
    "The audit log shows no list of Secrets.",
  );
  for (const event of events) {
    assert.ok(["get", "list"].includes(event.verb), `Unexpected request: ${event.verb} ${event.requestURI}`);
    assert.ok(!hasSecretData(event), `${event.requestURI} returned Secret data.`);
  }
}
