/** The one-process program with load shedding, on a database that outlives its restarts. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { Array as Arrays, Effect } from "effect"
import { join } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { load } from "../hotDay/Site.ts"
import { usualSettings } from "../million/Server.ts"
import { launch } from "../neighbours/Server.ts"

/** Each run of `start` or `startWithoutShedding` starts a server on the same ports. */
export const on = Effect.fnUntraced(function*(postgresUrl: string, options: BenchOptions) {
  const [dataDir, port, opsPort] = [yield* temporaryFolder, yield* findFreePort, yield* findFreePort]
  const startWith = (more: Readonly<Record<string, string>>) =>
    launch({ postgresUrl, dataDir, port }, options, { ...usualSettings, OPS_PORT: `${opsPort}`, ...more })
  return {
    port,
    opsUrl: `http://127.0.0.1:${opsPort}`,
    start: startWith({}),
    startWithoutShedding: startWith({ REQUEST_WAIT_MILLIS_MAX: "0" })
  }
})

const followersMin = 200
const usualFollowers = 20_000

/** With the hot data set. Its people are the star's fans. */
export const hot = Effect.fnUntraced(function*(options: BenchOptions) {
  const followers = Math.max(followersMin, Math.round(usualFollowers * options.scale))
  yield* say(`loading ${followers} followers`)
  const folder = yield* temporaryFolder
  const names = yield* load(folder, { followers, statistics: "fresh" })
  const { socketUrl } = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres") })
  const people = Arrays.makeBy(followers, names.fan).map(({ id, token }) => ({ accountId: id, token }))
  return { ...yield* on(socketUrl, options), names, people }
})

export type HotSite = Effect.Success<ReturnType<typeof hot>>

/** A trial with a small `--scale` is shorter too. */
export const secondsOf = ({ scale }: BenchOptions, full: number): number =>
  Math.max(3, Math.round(full * Math.min(1, scale)))
