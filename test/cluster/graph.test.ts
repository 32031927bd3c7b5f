/**
 * Tests `rookery graph` with real processes: a killed run, and the way of the follow graph to other programs and back.
 */
import { PgClient } from "@effect/sql-pg"
import { assert, describe, it } from "@effect/vitest"
import { exportGraph } from "@rookery/cluster/admin/graph/ExportGraph"
import { importScores } from "@rookery/cluster/admin/graph/ImportScores"
import * as AllStores from "@rookery/store/db/AllStores"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, Redacted, Schedule } from "effect"
import { Reactivity } from "effect/reactivity"
import { readFile, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { gunzipSync } from "node:zlib"
import { inject } from "vitest"
import * as Program from "./Program.ts"

const client = (url: string) =>
  PgClient.layerFrom(PgClient.make({ url: Redacted.make(url), maxConnections: 1 })).pipe(
    Layer.provide(Reactivity.layer)
  )

const accounts = 12_000

/** Everybody follows the next three accounts. */
const fill = Effect.gen(function*() {
  const sql = yield* PgClient.PgClient
  yield* sql`INSERT INTO accounts (id, shard, username, username_key) SELECT n, 1, 'u' || n, 'u' || n FROM generate_series(1, ${accounts}::int) n`
  yield* sql`
    INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
    SELECT a.id, b.id, a.no, b.no, 1, true FROM accounts a CROSS JOIN generate_series(1, 3) step JOIN accounts b ON b.id = (a.id + step - 1) % ${accounts}::int + 1`
})

const state = Effect.gen(function*() {
  const sql = yield* PgClient.PgClient
  const runs = yield* sql<{ id: bigint; isPublished: boolean; attempts: number }>`
    SELECT id, published_at IS NOT NULL AS "isPublished", attempts FROM graph_runs`
  const saved = yield* sql<
    { run: bigint; accounts: number }
  >`SELECT run, count(*)::int4 AS accounts FROM graph_scores GROUP BY run`
  return { runs, saved }
})

type State = Effect.Success<typeof state>

const until = (isTrue: (now: State) => boolean) =>
  Effect.filterOrFail(
    state,
    isTrue,
    (now) => new Error(`still ${JSON.stringify(now, (_, value) => typeof value === "bigint" ? String(value) : value)}`)
  ).pipe(
    Effect.retry({ times: 600, schedule: Schedule.spaced("50 millis") })
  )

const setUp = Effect.gen(function*() {
  const url = yield* TestCluster.database(inject("postgresUrl"))
  yield* Effect.provide(fill, client(url))
  return { url, folder: yield* Program.folder }
})

describe("rookery graph", () => {
  it.live(
    "starts again after kill -9 in the middle of the result, and publishes once",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { folder, url } = yield* setUp
        const env = { DATABASE_URL: url, DATA_DIR: folder, PORT: "0", OPS_PORT: "0" }
        yield* Effect.gen(function*() {
          const sql = yield* PgClient.PgClient
          // Saving then takes seconds, so that the process dies between two parts of the result.
          yield* sql`CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); RETURN NULL; END'`
          yield* sql`CREATE TRIGGER wait AFTER INSERT ON graph_scores FOR EACH STATEMENT EXECUTE FUNCTION wait()`
          const first = yield* Program.start("rookery", ["graph", "run"], env)
          yield* until(({ saved }) => saved.length > 0)
          first.kill("SIGKILL")
          yield* first.ended
          const killed = yield* state
          assert.deepStrictEqual(killed.runs.map(({ isPublished }) => isPublished), [false])
          assert.isBelow(killed.saved[0]!.accounts, accounts)
          yield* sql`DROP TRIGGER wait ON graph_scores`

          // Nobody asks again: the server finds the run.
          yield* Program.start("one", [], env)
          const done = yield* until(({ runs, saved }) => runs[0]?.isPublished === true && saved.length === 1)
          const { id } = done.runs[0]!
          assert.deepStrictEqual(done, {
            runs: [{ id, isPublished: true, attempts: 2 }],
            saved: [{ run: id, accounts }]
          })
          assert.notStrictEqual(id, killed.runs[0]!.id)
          const again = yield* Program.run("rookery", ["graph", "run"], env)
          assert.match(
            again.stdout,
            /last result: .* 12,000 accounts in \d+ communities, modularity 0\.9\d+, 36,000 follows/,
            again.output
          )
        }).pipe(Effect.provide(client(url)))
      })),
    180_000
  )

  it.live("exports the graph, and imports scores whole or not at all", () =>
    Effect.scoped(Effect.gen(function*() {
      const { folder, url } = yield* setUp
      yield* Effect.gen(function*() {
        const sql = yield* PgClient.PgClient
        const paths = yield* exportGraph({ folder: join(folder, "export"), format: "spark", gzip: false })
        const [nodes, edges] = yield* Effect.promise(() =>
          Promise.all([paths.nodes, paths.edges].map((path) => readFile(path, "utf8")))
        )
        assert.match(nodes!, /^id,username\n1,u1\n2,u2\n/)
        assert.strictEqual(nodes!.split("\n").length, accounts + 2)
        assert.match(edges!, /^src,dst\n\d+,\d+\n/)
        assert.strictEqual(new Set(edges!.split("\n")).size, 3 * accounts + 2)
        const packed = yield* exportGraph({ folder, format: "neo4j", gzip: true })
        assert.strictEqual(
          gunzipSync(yield* Effect.promise(() => readFile(packed.edges))).toString(),
          edges!.replace("src,dst", ":START_ID,:END_ID")
        )

        const file = join(folder, "scores.csv")
        const importing = (text: string) =>
          Effect.andThen(Effect.promise(() => writeFile(file, text)), importScores(file))
        const good = '"community","id","other","influence"\n"a","1","","3e-5"\n"b","2","","1e-5"\nb,99999999,,2e-5\n'
        assert.deepStrictEqual(yield* importing(good), { accounts: 2, communities: 2, unknown: 1 })
        const scores =
          sql`SELECT account_no AS no, influence::float8 AS influence, community FROM graph_scores ORDER BY 1`
        const imported = [{ no: 1, influence: 1.5, community: 0 }, { no: 2, influence: 0.5, community: 1 }]
        assert.deepStrictEqual(yield* scores, imported)
        const refusals = {
          "id,influence\n1,1\n": /must name the columns id, influence, community; missing: community/,
          "id,influence,community\n1,3,a\n2,-1,a\n3,1\n":
            /nothing was imported:\n {2}line 3: the influence "-1" is not .*\n {2}line 4: the community is missing/,
          "id,influence,community\n1,3,a\n1,2,a\n": /an account comes twice in .*: 1, in lines 2 and 3/,
          "id,influence,community\n99999999,3,a\n": /no account of .* exists here/,
          "id,influence,community\n": /has no scores/
        }
        for (const [text, message] of Object.entries(refusals)) {
          const error = yield* Effect.flip(importing(text))
          assert.match(error.message, message)
        }
        assert.deepStrictEqual(yield* scores, imported)
      }).pipe(Effect.provide(Layer.provideMerge(AllStores.layer, client(url))))
    })), 60_000)
})
