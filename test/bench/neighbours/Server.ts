/** Runs the one-process program as `npm start` does, but with a separate Postgres that outlives it. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as MemberProcess from "@rookery/cluster/local/MemberProcess"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { appendFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { say } from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { runLoad } from "../load/Child.ts"
import type { TestData } from "./TestData.ts"
import { memoryOf } from "./Watch.ts"

const own = fileURLToPath(new URL("../../..", import.meta.url))
const logName = "server.log"

/**
 * Settings that exempt the reader from rate limits. The abuser has the normal limits. Other settings are the defaults,
 * or come from the environment of this process.
 */
const settingsFor = (
  reader: { readonly address: string; readonly accountId: string }
): Readonly<Record<string, string>> => ({
  RATE_LIMIT_EXEMPT: `${reader.address},${reader.accountId}`
})

/** Normal load before each measurement, so that code is compiled, caches are full, and the heap has its usual size. */
const warmUp = { rate: 500, seconds: 8, connections: 64 }
/** Number of people in the warm-up. It is small, so that all their timelines are soon in memory. */
const peopleMax = 50

export interface Server {
  readonly port: number
  readonly pid: number
  /** Bytes resident after the warm-up. */
  readonly restBytes: number
  readonly isRunning: () => boolean
}

/** Returns the absolute path of `--checkout`, if that option is given. */
export const otherCheckout = ({ more }: BenchOptions): string | undefined =>
  more.has("checkout") ? resolve(more.get("checkout")!) : undefined

/** Returns the V8 flags with which a checkout starts its programs. A program that it starts prints them and ends. */
const v8FlagsOf = (checkout: string): ReadonlyArray<string> => {
  const print = "if (process.env.ROOKERY_V8_FLAGS) { console.log(process.env.ROOKERY_V8_FLAGS); process.exit() }"
  const env = { PATH: process.env["PATH"], NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(print)}` }
  return execFileSync(process.execPath, [join(checkout, "scripts/bootstrap.mjs"), "rookery"], { env, encoding: "utf8" })
    .trim().split(" ")
}

/** Starts the program of `checkout` with these settings, and without `postgresUrl` its own Postgres. It stops when the scope closes. */
export const launch = (
  { dataDir, port, postgresUrl }: { readonly postgresUrl?: string; readonly dataDir: string; readonly port: number },
  options: BenchOptions,
  settings: Readonly<Record<string, string>>,
  checkout = own
) =>
  MemberProcess.start({
    name: "server",
    program: join(checkout, "cluster/src/singleProcess.ts"),
    args: [],
    v8Flags: checkout === own ? undefined : v8FlagsOf(checkout),
    env: {
      ...settings,
      DATABASE_URL: postgresUrl,
      REDIS_URL: undefined,
      NATS_URL: undefined,
      DATA_DIR: dataDir,
      HOST: "127.0.0.1",
      PORT: `${port}`
    },
    onLine: (line) => appendFileSync(join(options.out, logName), `${new Date().toISOString()} ${line}\n`)
  })

/** Starts and warms up a server, with the code of `checkout` and `more` settings. It ends when the scope closes. */
export const start = Effect.fnUntraced(
  function*({ people, postgres }: TestData, options: BenchOptions, checkout = own, more = {}) {
    const port = yield* findFreePort
    const place = { postgresUrl: postgres.socketUrl, dataDir: yield* temporaryFolder, port }
    const running = yield* launch(
      place,
      options,
      { ...settingsFor({ address: "127.0.0.1", accountId: people[0]!.accountId }), ...more },
      checkout
    )
    // Kill it at once: it may hang, and its state is not needed.
    yield* Effect.addFinalizer(() => running.kill("SIGKILL"))
    const mix = { home: 0.6, user: 0.3, post: 0.1 }
    const warm = yield* runLoad({
      ...warmUp,
      mix,
      port,
      people: people.slice(0, peopleMax),
      warmSeconds: 0,
      seed: options.seed
    })
    if (warm.goodPerSecond < warmUp.rate / 2) {
      yield* say(`the warm-up was slow: ${Math.round(warm.goodPerSecond)} requests/s`)
    }
    return {
      port,
      pid: running.pid,
      restBytes: yield* memoryOf(running.pid),
      isRunning: running.isRunning
    } satisfies Server
  }
)
