// Loaded into each measured process. Writes what the process used to file descriptor 3.
import { writeSync } from "node:fs";
import type { Usage } from "../measure.ts";

let longestTaskMs = 0;
let lastTurn: number | undefined;
const noteTurn = () => {
  const now = performance.now();
  longestTaskMs = Math.max(longestTaskMs, now - (lastTurn ?? now));
  lastTurn = now;
};
if (import.meta.url.endsWith("?tasks")) {
  setInterval(noteTurn, 2).unref();
}

process.on("exit", () => {
  noteTurn();
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const usage: Usage = {
    cpuSeconds: (userCPUTime + systemCPUTime) / 1e6,
    elapsedSeconds: process.uptime(),
    peakMegabytes: (maxRSS * 1024) / 1e6,
    longestTaskMs,
  };
  writeSync(3, JSON.stringify(usage));
});
