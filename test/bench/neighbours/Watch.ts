/** Measures the memory of the server. */
import { Effect } from "effect"
import { readFile } from "node:fs/promises"

const everyMillis = 50
const pageBytes = 4_096

/** Resident memory in bytes. 0 if the process has ended, or if the system has no `/proc`. */
const residentOf = async (pid: number): Promise<number> => {
  const text = await readFile(`/proc/${pid}/statm`, "utf8").catch(() => "")
  return Number(text.split(" ")[1] ?? 0) * pageBytes
}

export const memoryOf = (pid: number): Effect.Effect<number> => Effect.promise(() => residentOf(pid))

/**
 * Runs `effect` and returns the peak memory of the process during that time. Kills the process if it uses more than
 * `bytesMax`, to protect the machine.
 */
export const withPeakMemory = <A, E, R>(pid: number, bytesMax: number, effect: Effect.Effect<A, E, R>) =>
  Effect.gen(function*() {
    let most = 0
    const look = Effect.map(memoryOf(pid), (bytes) => {
      most = Math.max(most, bytes)
      if (bytes > bytesMax) process.kill(pid, "SIGKILL")
    })
    const looking = Effect.forever(Effect.andThen(look, Effect.sleep(everyMillis)))
    const result = yield* Effect.raceFirst(effect, looking)
    return { result, bytes: most }
  })
