/**
 * Measures how long influence and communities of a whole follow graph take, how much memory they need, and how long an
 * export takes.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { work } from "@rookery/graph/jobs/GraphJob"
import * as AllStores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import { int4s } from "@rookery/store/db/Statement"
import { exportFollows } from "@rookery/store/graph/FollowExport"
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect, Layer, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { say } from "../cluster/BenchCluster.ts"
import * as Embedded from "../Embedded.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"

const rowsTogether = 50_000
/** Ids of accounts begin here, so that exported files are as long as those of a real server. */
const idsFrom = Snowflake.floorAt(Date.UTC(2026, 0, 1))
const secondsMax = 60
const megabytesMax = 1_000

/** Inserts a graph with a few large accounts and about `follows` follows. Each account follows 50 others on average. */
const fill = (follows: number, seed: number) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const graph = GraphGenerator.socialGraph({
      accounts: Math.max(500, Math.round(follows / 50)),
      followsMin: 10,
      followsMax: 90,
      seed
    })
    yield* sql`INSERT INTO accounts (id, shard, username, username_key) SELECT ${idsFrom}::bigint + n, 1, 'b' || n, 'b' || n FROM generate_series(1, ${graph.accounts}::int) n`
    // The job reads only the table.
    yield* sql`DROP INDEX follows_of_followee, follows_of_follower`
    let follower = 0
    for (let from = 0; from < graph.followees.length; from += rowsTogether) {
      const followees = [...graph.followees.subarray(from, from + rowsTogether)]
      const followers = followees.map((_, i) => {
        while (graph.starts[follower + 1]! <= from + i) follower++
        return follower + 1
      })
      yield* sql`
        INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
        SELECT ${idsFrom}::bigint + a, ${idsFrom}::bigint + b, a, b, 1, true FROM unnest(${int4s(followers)}, ${
          int4s(followees.map((followee) => followee + 1))
        }) AS f (a, b)`
    }
    yield* sql.unsafe("VACUUM (ANALYZE) follows")
  })

/** Runs `effect` and returns by how many megabytes the memory of this process grew meanwhile, at most. */
const grownBy = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.suspend(() => {
    const before = process.memoryUsage.rss()
    let most = before
    const look = Effect.sync(() => void (most = Math.max(most, process.memoryUsage.rss())))
    return Effect.map(
      Effect.raceFirst(effect, Effect.andThen(Effect.repeat(look, Schedule.spaced("50 millis")), Effect.never)),
      () => (most - before) / 1_000_000
    )
  })

const measure = (follows: number): Effect.Effect<Report, unknown, GraphRunStore | SqlClient.SqlClient> =>
  Effect.gen(function*() {
    const store = yield* GraphRunStore
    yield* store.request
    yield* say("computing influence and communities")
    const grown = yield* grownBy(work({ runAt: "off", followsMax: 2 * follows }))
    const { open, published } = yield* store.status
    if (published === undefined) return yield* Effect.fail(new Error(`the job failed: ${open?.problem}`))
    const { result } = published
    yield* say("exporting")
    const begun = performance.now()
    let bytes = 0
    const add = (lines: string) => Effect.sync(() => void (bytes += lines.length))
    yield* exportFollows(add, add)
    const exportSeconds = (performance.now() - begun) / 1_000
    const millions = result.edges / 1_000_000
    const row = (what: string, value: number, unit: string) => [what, value, value / millions, unit]
    return {
      tables: [{
        title: `${result.edges} follows of ${result.accounts} accounts; ${result.communities} communities, modularity ${
          result.modularity.toFixed(3)
        }`,
        columns: ["what", "all", "for each million follows", "unit"],
        rows: [
          row("influence and communities, from the database and back", result.seconds, "s"),
          row("memory that the process grew by", grown, "MB"),
          row("memory that the thread held", result.memoryBytes / 1_000_000, "MB"),
          row("export", exportSeconds, "s"),
          row("exported files", bytes / 1_000_000, "MB")
        ]
      }],
      charts: [],
      goals: [
        {
          what: "influence and communities of 5 million follows",
          goal: `< ${secondsMax} s`,
          measured: `${result.seconds.toFixed(1)} s`,
          isMet: result.seconds < secondsMax
        },
        {
          what: "memory for it",
          goal: `< ${megabytesMax} MB`,
          measured: `${Math.round(grown)} MB`,
          isMet: grown < megabytesMax
        }
      ],
      data: { result, grown, exportSeconds, bytes }
    }
  })

export const graphJobs: Bench = {
  name: "graph-jobs",
  about: "influence and communities of a whole follow graph: time and memory",
  options: { follows: "follows in the graph (5,000,000 × scale)" },
  run: (options: BenchOptions) =>
    Effect.gen(function*() {
      const follows = whole(options, "follows", Math.round(5_000_000 * options.scale))
      const server = { url: Redacted.make((yield* Embedded.postgres).url), applicationName: "bench" }
      yield* say(`writing ${follows} follows`)
      // The pool of a runner ends transactions after 10 s.
      yield* Effect.provide(fill(follows, options.seed), Client.operatorLayer(server))
      return yield* Effect.provide(
        measure(follows),
        Layer.provideMerge(AllStores.layer, Client.layer({ ...server, maxConnections: 4 }))
      )
    })
}
