/** The code of the thread that `GraphThread.ts` starts. It collects follows, then computes once. */
import { getPriority, setPriority } from "node:os"
import { parentPort } from "node:worker_threads"
import { compute } from "./Compute.ts"
import type { FromThread, ToThread } from "./GraphThread.ts"

/**
 * Threads with this priority get a third of the CPU time of normal ones. With much less, the job would not end on a
 * busy machine.
 */
const priority = 5
const reportMillis = 200

// On Linux this changes only the current thread. Elsewhere it would slow down the whole server.
if (process.platform === "linux") setPriority(Math.max(priority, getPriority()))

const chunks: Array<Int32Array> = []
let reported = 0

const send = (message: FromThread, transfer: ReadonlyArray<ArrayBufferLike> = []): void =>
  parentPort!.postMessage(message, transfer.filter((buffer) => buffer instanceof ArrayBuffer))

parentPort!.on("message", (message: ToThread) => {
  if ("edges" in message) return void chunks.push(message.edges)
  if ("discard" in message) return void (chunks.length = 0)
  const computed = compute(chunks, message.suspended, (phase, share) => {
    if (performance.now() - reported < reportMillis) return
    reported = performance.now()
    send({ phase, share })
  })
  const { accounts, community, influence } = computed.scores
  send({ computed }, [accounts.buffer, community.buffer, influence.buffer])
})
