/**
 * Measures the same memory without Rookery: timelines and follower sets in Redis, and idle sockets on a plain `ws`
 * server.
 */
import { Effect } from "effect"
import * as BareServer from "../baselines/BareServer.ts"
import * as BareSockets from "../baselines/BareSockets.ts"
import { fillTimelines, idAt } from "../baselines/FillTimelines.ts"
import * as OwnRedis from "../baselines/OwnRedis.ts"
import { addedBytes } from "../baselines/RedisMemory.ts"
import * as RespClient from "../baselines/RespClient.ts"
import { listScript, zaddPipelined } from "../baselines/TimelinesInRedis.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Probing from "./Probing.ts"
import { reported, type Unit } from "./Unit.ts"

export interface Wanted {
  /** Entries in each timeline. */
  readonly entries: number
  readonly timelines: number
  /** Number of measured sockets. `warmSockets` open before them. */
  readonly sockets: number
  readonly warmSockets: number
  /** Number of followers of each author. */
  readonly followers: ReadonlyArray<number>
}

/** Each takes up to 100 kB. More timelines would give the same result for each. */
const timelinesMax = 2_000

const kinds = [{ name: "sorted set", way: zaddPipelined }, { name: "list", way: listScript }]

const timelinesIn = (port: number, { name, way }: (typeof kinds)[number], { entries, timelines }: Wanted) => {
  const count = Math.min(timelinesMax, timelines)
  return Effect.map(
    addedBytes(port, (client) => fillTimelines(client, way(entries), count)),
    (bytes) =>
      reported(`timeline of ${entries}, Redis ${name} of post ids`, `timeline: Redis ${name}`, count, bytes / count)
  )
}

/** Stores ids in the format of the client API. Each set contains the first ids, as many as the author has followers. */
const followersIn = Effect.fnUntraced(function*(port: number, followers: ReadonlyArray<number>) {
  const start = Date.now()
  const ids = Array.from({ length: Math.max(...followers) }, (_, i) => idAt(start, i))
  const count = followers.reduce((sum, number) => sum + number, 0)
  const bytes = yield* addedBytes(port, async (client) => {
    for (const [author, number] of followers.entries()) {
      if (number > 0) {
        await client.send(RespClient.command("SADD", `followers:${idAt(start, author)}`, ...ids.slice(0, number)), 1)
      }
    }
  })
  const mean = Math.round(count / followers.length)
  return reported(
    `follower in a Redis set (${followers.length} of ${mean} each)`,
    "follower: Redis set",
    count,
    bytes / count
  )
})

const socketsOn = Effect.fnUntraced(function*(redisPort: number, { sockets, warmSockets }: Wanted) {
  const probeFolder = yield* temporaryFolder
  const server = yield* BareServer.start(redisPort, Probing.environment(probeFolder))
  const added = yield* BareSockets.open(server, probeFolder, {
    path: BareSockets.timelinePath,
    onText: () => {},
    warm: warmSockets,
    count: sockets
  })
  return {
    what: "idle WebSocket on a bare ws server",
    label: "WebSocket: bare ws",
    count: sockets,
    goal: undefined,
    ...added
  } satisfies Unit
})

/** Runs each baseline on a new server, one after the other. */
export const measureBaselines = Effect.fnUntraced(function*(wanted: Wanted) {
  const baseline = <E, R>(measure: (port: number) => Effect.Effect<Unit, E, R>) =>
    Effect.scoped(
      Effect.flatMap(
        OwnRedis.start(),
        ({ port }) => Effect.map(measure(port), (unit): Unit => ({ ...unit, isBaseline: true }))
      )
    )
  return {
    timelines: yield* Effect.forEach(kinds, (kind) => baseline((port) => timelinesIn(port, kind, wanted))),
    socket: yield* baseline((port) => socketsOn(port, wanted)),
    follower: yield* baseline((port) => followersIn(port, wanted.followers))
  }
})
