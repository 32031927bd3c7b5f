/** Watches the heap of a server, through `heapProbe.ts`. */
import { Effect } from "effect"
import { join } from "node:path"
import { peakMegabytes } from "../harness/PeakMemory.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Control from "./Control.ts"

/** Sizes are in bytes. */
export interface HeapState {
  /** Major collections since the start. */
  readonly majors: number
  /** What the old generation has gained since the start. */
  readonly promoted: number
  readonly heapUsed: number
  readonly external: number
  readonly rss: number
  readonly pid: number
}

/** V8's limit on a machine with 4 GB. */
const oldSpaceMegabytes = 2_048

/** The server that gets `environment` joins the control group of `processesFile`. */
export const make = Effect.fnUntraced(function*(processesFile: string | undefined) {
  const socketPath = join(yield* temporaryFolder, "heap.sock")
  const send = (command: string) => Control.send<HeapState>({ socketPath }, command)
  const probe = new URL("heapProbe.ts", import.meta.url).href
  return {
    environment: {
      NODE_OPTIONS: `--import=${probe} --max-old-space-size=${oldSpaceMegabytes} ${process.env["NODE_OPTIONS"] ?? ""}`,
      ROOKERY_BENCH_HEAP: socketPath,
      ...processesFile !== undefined && { ROOKERY_BENCH_CGROUP: processesFile }
    },
    /** `rssMax` is the highest RSS since the start, which includes the warm-up and earlier parts. */
    state: Effect.map(send("state"), (state) => ({ ...state, rssMax: 1e6 * (peakMegabytes(state.pid) ?? Number.NaN) })),
    /** Starts a major collection, and does not wait for it. */
    collect: send("collect"),
    snapshot: (file: string) => send(`snapshot?${encodeURIComponent(file)}`)
  }
})
