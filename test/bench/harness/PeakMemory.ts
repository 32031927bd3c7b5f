import { Effect } from "effect"
import { readFileSync } from "node:fs"

/** Returns the most resident memory that a process has had. Undefined if it has ended, or if this is not Linux. */
export const peakMegabytes = (pid: number): number | undefined => {
  try {
    const kibibytes = /VmHWM:\s{1,20}(\d{1,20})/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]
    return kibibytes === undefined ? undefined : Number(kibibytes) * 1_024 / 1e6
  } catch {
    return undefined
  }
}

/** Fails on a system that does not report peak memory. */
export const requirePeakMemory: Effect.Effect<void, Error> = Effect.suspend(() =>
  peakMegabytes(process.pid) === undefined
    ? Effect.fail(new Error("this bench needs Linux, since it reads the peak memory of processes from /proc"))
    : Effect.void
)
