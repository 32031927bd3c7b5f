/** A server on its embedded Postgres is split with the commands of the manual. */
import { assert, it } from "@effect/vitest"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import { Effect } from "effect"
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { until } from "../datacenters/People.ts"
import { commandsIn } from "../docs/Manual.ts"
import * as Steps from "../docs/Steps.ts"
import { makeCommunity } from "./Community.ts"
import { makeOperator } from "./Operator.ts"

const [plan, split, startB, status] = commandsIn("docs/operations/growing.md", "Split a cell")

it.live.runIf(process.platform === "linux")(
  "a server is split by the manual, and its members notice nothing",
  () =>
    Effect.gen(function*() {
      const { folder, run, siteFiles, start, type, url } = yield* makeOperator
      const inData = (...path) => join(folder, ".data", ...path)
      let a = yield* start(Steps.startInstalled)
      const community = yield* makeCommunity(url)
      assert.include(yield* run(`${split} --database postgres://127.0.0.1/copy`, 1), "leave out --database")
      const people = yield* Effect.forEach(["bob", "cat", "dan"], community.join)
      yield* community.goOn("One server")
      yield* run("npx rookery backups now", 0, { BACKUP_TO: join(folder, "backups") })
      assert.match(yield* run(plan!), /b gets [1-9] accounts? with/)
      assert.isEmpty(siteFiles())

      writeFileSync(inData("push-token-secret"), "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0\n")
      const cancelled = yield* type(split!)
      yield* Effect.andThen(cancelled.says(/Stop all processes of a/, 120_000), a.stop)
      yield* cancelled.says(/the copy has all writes/, 120_000)
      cancelled.kill("SIGKILL")
      yield* cancelled.ended
      assert.include(yield* run(Steps.startInstalled, 1), "this database is sealed")
      yield* run(`${split} --cancel`)
      assert.isFalse(existsSync(inData("site/b/postgres")))
      a = yield* start(Steps.startInstalled)
      yield* community.goOn("Still one server")

      const splitting = yield* type(split!)
      yield* Effect.andThen(splitting.says(/Stop all processes of a/, 120_000), a.stop)
      const { code, output } = yield* splitting.ended
      assert.strictEqual(code, 0, output)
      assert.include(output.replaceAll(`${folder}/`, ""), startB)
      const [again, b] = yield* Effect.all([start(Steps.startInstalled), start(startB!)], { concurrency: 2 })
      const datacenters = Datacenters.make(JSON.parse(siteFiles()[".data/site/topology.json"]!).datacenters, "a")
      assert.sameMembers(
        [...new Set([community.ann, ...people].map(({ id }) => Datacenters.ownerOf(datacenters, BigInt(id))))],
        [0, 1]
      )
      const secrets = ["", "site/b"].map((cell) => readFileSync(inData(cell, "push-token-secret"), "utf8"))
      assert.strictEqual(secrets[0], secrets[1])
      yield* Effect.forEach([url, b.url], community.requireAllAt)

      for (const prefix of ["", "DATA_DIR=.data/site/b "]) {
        yield* until(
          "the sweep has ended",
          run(prefix + status),
          (text) => text.includes("b was split from a; this cell's sweep has ended"),
          240
        )
        yield* run(`${prefix}npx rookery backups now`, 0, { BACKUP_TO: join(folder, "backups") })
      }
      const backups = readdirSync(join(folder, "backups")).filter((name) => name.includes(".backup"))
      assert.lengthOf(
        new Set(backups.map((name) => name.split(".")[1])),
        2,
        "each half has its own id"
      )
      yield* community.join("gus")
      yield* community.goOn("Two cells")
      yield* Effect.forEach([url, b.url], community.requireAllAt)
      yield* Effect.all([again.stop, b.stop], { concurrency: 2 })
    }),
  900_000
)
