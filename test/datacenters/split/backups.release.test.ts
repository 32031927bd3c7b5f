/** A server that was alone is split. Each half is restored from after the split, and then the server from before it. */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Notices from "@rookery/datacenters/split/Notices"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import { queryAt } from "../../postgres/PostgresGroup.ts"
import { until } from "../People.ts"
import { makeMembers, makeOutside } from "./Members.ts"
import * as Splitting from "./Splitting.ts"

it.live(
  "a backup from before the split runs only without the new half, and later ones rejoin",
  () =>
    Effect.gen(function*() {
      const [url, oldUrl] = yield* Effect.replicateEffect(TestCluster.database(inject("postgresUrl")), 2)
      const outside = yield* makeOutside
      const site = yield* Splitting.makeSite(url, outside.settings)
      yield* site.start("a")
      const members = yield* makeMembers(site, outside)
      yield* members.join(8)
      const writeSome = Effect.replicateEffect(members.writeOnce, members.people.length)
      const backupOf = (name: string) => join(site.folder, `${name}.backup`)
      yield* site.run("a", ["backup", backupOf("old")])
      yield* site.split("a", "b", yield* Splitting.besides(url))
      assert.sameMembers([...new Set(members.people.map(({ id }) => site.ownerOf(id)))], ["a", "b"])
      yield* Effect.andThen(writeSome, members.requireAll(["a", "b"]))
      const [inA, inB] = ["a", "b"].map((cell) => members.people.find(({ id }) => site.ownerOf(id) === cell)!)
      for (const [cell, author, reader] of [["a", inA, inB], ["b", inB, inA]]) {
        yield* members.atHome(reader).follow(author.id)
        const followers = members.atHome(author).api(`/accounts/${author.id}/followers`)
        yield* until("the follow has arrived", followers, ({ length }) => length > 0)
        yield* site.run(cell, ["backup", backupOf(cell)])
        const { id } = yield* members.atHome(author).post("After the backup")
        yield* until(
          "the other half has a copy",
          members.atHome(reader).home,
          (all) => all.some((one) => one.id === id)
        )
        yield* site.stop(cell)
        yield* site.run(cell, ["restore", backupOf(cell), "--replace", "--exact"])
        yield* site.run(cell, ["datacenters", "rejoin"])
        yield* site.start(cell)
        assert.include((yield* members.atHome(author).status(id)).json.content, "After the backup")
        yield* Effect.andThen(writeSome, members.requireAll(["a", "b"]))
      }
      yield* Effect.forEach(["a", "b"], site.awaitSweep)

      // The topology's address of a now leads nowhere, as if a listened only on loopback. PUBLIC_URL still leads to it.
      const topologyFile = join(site.folder, "site/topology.json")
      const topology = readFileSync(topologyFile, "utf8")
      yield* site.stop("b")
      writeFileSync(topologyFile, topology.replace(site.fronts.get("a")!, `http://127.0.0.1:${yield* findFreePort}`))
      assert.notInclude(readFileSync(topologyFile, "utf8"), site.fronts.get("a")!)
      yield* site.start("b")

      // At the address of a, in an empty folder, and so without a topology
      yield* site.stop("a")
      const old = { ...site.envOf("a"), DATA_DIR: yield* Program.folder, DATABASE_URL: oldUrl }
      const onOld = Effect.fnUntraced(function*(args: ReadonlyArray<string>, code: number) {
        const ended = yield* Program.run("rookery", args, old)
        assert.strictEqual(ended.code, code, ended.output)
        return ended.output
      })
      const refusal = "this database is from before b was split from a"
      yield* onOld(["restore", backupOf("old")], 0)
      const beside = yield* Program.start("rookery", ["start"], old)
      assert.include((yield* Effect.timeout(beside.ended, "60 seconds")).output, refusal)
      for (const args of [["start"], ["accounts", "token", "member0"], ["datacenters", "split", "b", "--plan"]]) {
        assert.include(yield* onOld(args, 1), refusal)
      }

      // The whole site goes back. Nobody can stop it with a forged notice, or with a recorded one.
      yield* site.stop("b")
      yield* onOld(["datacenters", "split", "b", "--cancel"], 0)
      const alone = yield* Program.start("rookery", ["start"], old)
      yield* alone.says(/is running at/, 240_000)
      const keys = (yield* queryAt(oldUrl, "SELECT value FROM server_secrets")).map(({ value }) => value)
      const notify = (notice: string) =>
        Effect.promise(() => fetch(`${site.fronts.get("a")}/health`, { headers: { [Notices.header]: notice } }))
      yield* notify(Notices.noticeOf(["guessed"], "a", "forged", Date.now()))
      yield* notify(Notices.noticeOf(keys, "a", "recorded", Date.now() - 3_600_000))
      for (const person of members.people) yield* members.through(person, "a").post("Alone again")
      yield* notify(Notices.noticeOf(keys, "a", "fresh", Date.now()))
      assert.include((yield* Effect.timeout(alone.ended, "60 seconds")).output, "before fresh was split")

      // The new half has lost nothing.
      writeFileSync(topologyFile, topology)
      yield* site.start("a", "b")
      yield* members.requireAll(["a", "b"])
      for (const cell of ["a", "b"]) yield* site.stop(cell)
    }),
  1_500_000
)
