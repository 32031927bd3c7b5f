/** One phase of the bench: the reader reads while the other client runs. */
import { Effect } from "effect"
import * as ChildTask from "../harness/ChildTask.ts"
import { coresOf, processCpu } from "../harness/ProcessCpu.ts"
import { clientChild, type ClientPlan, type ClientResult } from "./Client.ts"
import { read, type Reading } from "./Reader.ts"
import type { Server } from "./Server.ts"
import type { TestData } from "./TestData.ts"
import { withPeakMemory } from "./Watch.ts"

export interface Phase {
  readonly reading: Reading
  readonly client: ClientResult
  /** Peak resident memory of the server, in bytes. */
  readonly bytes: number
  /** Used cores. */
  readonly cpu: { readonly server: number; readonly postgres: number }
  /** False if the server crashed, or was killed because it used too much memory. */
  readonly isAlive: boolean
}

/** How long the other client runs before the reader starts. */
const leadSeconds = 1
/** Memory limit in bytes. A server above it is killed. */
const bytesMax = 6 * 2 ** 30

export const run = (testData: TestData, server: Server, seconds: number, plan: ClientPlan) => {
  const watched = [{ name: "server", pid: server.pid }, { name: "postgres", pid: testData.postgres.pid }]
  const measure = Effect.gen(function*() {
    const before = yield* processCpu(watched)
    const started = performance.now()
    const result = yield* ChildTask.start<ClientResult>(
      clientChild,
      { ...plan, seconds: seconds + leadSeconds } satisfies ClientPlan
    )
    yield* Effect.sleep(leadSeconds * 1_000)
    const reading = yield* read({ port: server.port, token: testData.people[0]!.token, seconds })
    const client = yield* result
    const cores = coresOf(before, yield* processCpu(watched), (performance.now() - started) / 1_000)
    // The CPU time of an ended process is no longer available.
    return { reading, client, cpu: { server: Math.max(0, cores["server"]!), postgres: cores["postgres"]! } }
  })
  return Effect.map(withPeakMemory(server.pid, bytesMax, Effect.scoped(measure)), ({ bytes, result }): Phase => ({
    ...result,
    bytes,
    isAlive: server.isRunning()
  }))
}
