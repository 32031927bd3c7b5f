/** Two cells keep their pools in one folder. */
import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { readdirSync, rmSync } from "node:fs"
import { join } from "node:path"
import { preparePostgres } from "../cluster/Templates.ts"
import { makeCommunity } from "../growth/Community.ts"
import { makeOperator } from "../growth/Operator.ts"

const stored = /wrote and checked (\S+):/

it.live.runIf(process.platform === "linux")(
  "each cell's backup can be rehearsed while the site runs, and the site comes back with its pictures",
  () =>
    Effect.gen(function*() {
      const { folder, run, siteFiles, start, url } = yield* makeOperator
      const BACKUP_TO = join(folder, "backups")
      const env = { BACKUP_TO, BACKUP_MEDIA_POOL: "true" }
      const startB = start("DATA_DIR=.data/site/b npx rookery start")
      yield* preparePostgres(join(folder, ".data/postgres"))
      let a = yield* start("npx rookery start", env)
      const community = yield* makeCommunity(url)
      yield* a.says(stored, 180_000)
      yield* run("npx rookery datacenters grow b", 0, env)
      yield* a.stop
      yield* preparePostgres(join(folder, ".data/site/b/postgres"))
      a = yield* start("npx rookery start", env)
      let b = yield* startB
      yield* Effect.forEach([a, b], ({ says }) => says(stored, 180_000))
      yield* b.says(/this cell has caught up/, 180_000)
      const { machines } = JSON.parse(siteFiles()[".data/site/topology.json"]!).datacenters[1]
      for (let i = 1; Snowflake.machineOf(BigInt((yield* community.join(`bob${i}`)).id)) < machines.first; i++) {
        assert.isBelow(i, 5, "b gets no sign-ups")
      }
      yield* community.goOn("Two cells")

      for (const [rookery, more] of [["npx rookery", env], ["DATA_DIR=.data/site/b npx rookery", {}]] as const) {
        const [, file] = stored.exec(yield* run(`${rookery} backups now`, 0, more))!
        const said = yield* run(`${rookery} backups rehearse`, 0, more)
        assert.include(said, file!)
        assert.match(said, /and ([1-9]\d*) of \1 media files[^]*has succeeded/)
      }
      assert.lengthOf(readdirSync(BACKUP_TO).filter((name) => name.endsWith(".pool")), 2)
      yield* Effect.forEach([url, b.url], community.requireAllAt)

      yield* Effect.all([a.stop, b.stop], { concurrency: 2 })
      rmSync(join(folder, ".data"), { recursive: true })
      assert.include(yield* run(`npx rookery site restore ${BACKUP_TO}`), "all cells agree")
      a = yield* start("npx rookery start")
      b = yield* startB
      yield* Effect.forEach([url, b.url], community.requireAllAt)
      yield* Effect.all([a.stop, b.stop], { concurrency: 2 })
    }),
  1_200_000
)
