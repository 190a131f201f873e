import { readFileSync } from "node:fs";

/** The peak resident memory of a process. Only Linux reports it. */
export function peakMegabytes(pid) {
  try {
    return (Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1]) * 1024) / 1e6;
  } catch {
    return Number.NaN;
  }
}
