/**
 * Runs a cluster for one bench in its own folder. Data is durable as in a real cluster, and every process contains the
 * probe.
 */
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { Effect } from "effect"
import { appendFileSync } from "node:fs"
import { mkdir } from "node:fs/promises"
import { join } from "node:path"
import type { BenchOptions } from "../harness/Bench.ts"
import type { Watched } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Probing from "../memory/Probing.ts"

export interface BenchCluster extends LocalCluster.LocalCluster {
  /** Folder through which the probes answer. */
  readonly probeFolder: string
}

/** File for the log output of all members, so that the terminal shows only the table. */
const logName = "members.log"

/** Locks must survive while the bench itself keeps the machine busy. The fault tests measure the cost of lost locks. */
export const lockMillis = { refresh: 10_000, expiration: 60_000 }

const settings: Readonly<Record<string, string>> = {
  RESIDENT_TIMELINES_MAX: "2000000",
  RESIDENT_ENTITIES_MAX: "1000000",
  // All requests come from one address.
  RATE_LIMITS: "off",
  LINK_PREVIEWS: "false",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  SHARD_LOCK_REFRESH_MILLIS: String(lockMillis.refresh),
  SHARD_LOCK_EXPIRATION_MILLIS: String(lockMillis.expiration),
  LOG_LEVEL: "Warn"
}

/** Returns a function that adds a line of a member to the log file. */
export const openLog = ({ out }: BenchOptions) =>
  Effect.as(
    Effect.promise(() => mkdir(out, { recursive: true })),
    (member: string, line: string) =>
      appendFileSync(join(out, logName), `${new Date().toISOString()} ${member}: ${line}\n`)
  )

/**
 * Prepares the cluster without members, so that the bench can load its data first. `env` has settings for all members.
 * `folder` may have data already.
 */
export const make = Effect.fnUntraced(
  function*(options: BenchOptions, env: Readonly<Record<string, string>> = {}, folder?: string) {
    const path = yield* temporaryFolder
    const probeFolder = join(path, "probe")
    const cluster = yield* LocalCluster.make({
      folder: folder ?? join(path, "servers"),
      env: { ...settings, ...env, ...Probing.environment(probeFolder) },
      onLine: yield* openLog(options)
    })
    return { ...cluster, probeFolder } satisfies BenchCluster
  }
)

export const startRunners = (
  cluster: LocalCluster.LocalCluster,
  count: number,
  env: Readonly<Record<string, string>> = {}
) => Effect.forEach(Array.from({ length: count }), () => cluster.startRunner({ env }), { concurrency: "unbounded" })

/** All processes whose CPU time counts: the given members and the servers. */
export const watched = (cluster: LocalCluster.LocalCluster, members: ReadonlyArray<Watched>): Array<Watched> => [
  ...members.map(({ name, pid }) => ({ name, pid })),
  ...Object.entries(cluster.servers ?? {}).map(([name, { pid }]) => ({ name, pid }))
]

/** Prints progress to standard error, since standard output is only for the report. */
export const say = (text: string): Effect.Effect<void> => Effect.sync(() => console.error(`· ${text}`))
