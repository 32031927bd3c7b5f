/** The command is killed in every step of a split, and then repeated or cancelled. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import { queryAt } from "../../postgres/PostgresGroup.ts"
import { makeMembers, makeOutside } from "./Members.ts"
import * as Splitting from "./Splitting.ts"

it.live("no acknowledged write is lost, and nothing is sent twice", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const outside = yield* makeOutside
    const site = yield* Splitting.makeSite(url, outside.settings)
    yield* site.start("a")
    const members = yield* makeMembers(site, outside)
    yield* members.join(8)
    yield* site.grow("b")
    yield* members.join(3)
    const queued = yield* members.queueMails("a")
    const topologyFile = join(site.folder, "site/topology.json")
    const before = readFileSync(topologyFile, "utf8")
    const writeSome = Effect.replicateEffect(members.writeOnce, members.people.length)
    const cancel = (code = 0) => site.run("a", ["datacenters", "split", "c", "--cancel"], code)
    const refusesServer = Effect.fnUntraced(function*(env, reason: string) {
      const { code, output } = yield* Program.run("one", [], env)
      assert.include(output, reason, output)
      assert.notStrictEqual(code, 0)
    })
    const killAt = Effect.fnUntraced(function*(copy: string, line: RegExp, signal = "SIGKILL") {
      const command = yield* site.startSplit("a", "c", copy)
      yield* command.says(line, 240_000)
      command.kill(signal)
      const { code, output } = yield* command.ended
      assert.notStrictEqual(code, 0, output)
      return output
    })
    const [discarded, copy] = [yield* Splitting.besides(url), yield* Splitting.besides(url)]
    assert.include((yield* site.run("a", ["datacenters", "split", "c", "--database", url], 1)).output, "exists already")
    const stopWriting = yield* members.keepWriting

    // Before the seal
    yield* killAt(copy, /c gets \d+ account/)
    assert.include(yield* killAt(copy, /Stop all processes/, "SIGINT"), "the site goes on as before")
    yield* Effect.andThen(writeSome, members.requireAll(["a", "b"]))
    yield* killAt(copy, /Stop all processes/)
    yield* writeSome
    assert.include(
      (yield* site.run("b", ["datacenters", "split", "d", "--database", copy], 1)).output,
      "takes part in the split of a"
    )
    assert.include(
      (yield* site.run("b", ["datacenters", "split", "c", "--cancel"], 1)).output,
      "is that of a into a and c"
    )
    yield* Effect.andThen(cancel(), members.requireAll(["a", "b"]))

    const oldBackup = join(site.folder, "old.backup")
    yield* site.run("a", ["backup", oldBackup])

    // After the copy has become c, but before the decision
    yield* killAt(discarded, /Stop all processes/)
    yield* Effect.andThen(writeSome, site.stop("a"))
    yield* killAt(discarded, /a is sealed/)
    yield* refusesServer(site.envOf("a"), "this database is sealed")
    assert.include((yield* site.run("a", ["accounts", "token", "member0"], 1)).output, "this database is sealed")
    yield* killAt(discarded, /the copy has all writes/)
    yield* cancel()
    assert.strictEqual(readFileSync(topologyFile, "utf8"), before)
    yield* refusesServer({ ...site.envOf("a"), DATABASE_URL: discarded }, "this database is sealed")
    yield* site.start("a")
    yield* Effect.andThen(writeSome, members.requireAll(["a", "b"]))

    // To the end
    yield* killAt(copy, /Stop all processes/)
    yield* Effect.andThen(writeSome, site.stop("a"))
    yield* killAt(copy, /a has made its last write/)
    for (const [wrong, reason] of [[discarded, "lacks the last writes"], [url, "uses this database"]]) {
      assert.include((yield* site.run("a", ["datacenters", "split", "c", "--database", wrong], 1)).output, reason)
    }
    yield* killAt(copy, /the copy has all writes/)
    yield* killAt(copy, /gives its numbers away/)
    yield* killAt(copy, /the split is decided/)
    assert.include((yield* cancel(1)).output, "cannot be cancelled")
    assert.include(
      (yield* site.run("a", ["datacenters", "split", "c", "--database", discarded], 1)).output,
      "not the database of c"
    )
    yield* refusesServer(site.envOf("a"), "this database is sealed")
    yield* killAt(copy, /all processes have the new topology/)
    const repeat = site.run("a", ["datacenters", "split", "c", "--database", copy])
    yield* repeat
    assert.include((yield* repeat).output, "this split is done")

    // Neither half starts with the topology from before, or without its data.
    const old = join(site.folder, "old.json")
    writeFileSync(old, before)
    const asBefore = {
      DATA_DIR: join(site.folder, "other"),
      DATACENTER: "a",
      LINK_CREDENTIALS: join(site.folder, "site/a/links.json")
    }
    yield* refusesServer({ ...site.envOf("a"), ...asBefore, TOPOLOGY: old }, "takes back machine numbers")
    yield* refusesServer({ ...site.envOf("a"), DATA_DIR: asBefore.DATA_DIR }, "a site that was split")
    const restore = ["restore", oldBackup, "--replace", "--exact"]
    assert.include((yield* site.run("a", restore, 1)).output, "from before c was split from a")
    // With the earlier topology, only the third cell can refuse the backup.
    const restored = {
      ...site.envOf("a"),
      ...asBefore,
      TOPOLOGY: old,
      DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
      LINK_NATS_CONFIG: join(site.folder, "site/a/nats.conf")
    }
    assert.strictEqual((yield* Program.run("rookery", restore, restored)).code, 0)
    const empty = yield* TestCluster.database(inject("postgresUrl"))
    yield* refusesServer(
      { ...site.envOf("c"), DATABASE_URL: empty },
      "this database is empty, or from before the split"
    )
    assert.isEmpty(yield* queryAt(empty, "SELECT FROM gossip_datacenters"))

    yield* site.startHalves("a", "c", copy)
    yield* Effect.andThen(stopWriting, writeSome)
    assert.sameMembers([...new Set(members.people.map(({ id }) => site.ownerOf(id)))], ["a", "b", "c"])
    yield* members.requireAll(["a", "b", "c"])
    yield* members.requireSentOnce(["a", "b", "c"], queued)
    yield* site.stop("a")
    assert.include(
      (yield* Program.run("rookery", ["datacenters", "rejoin"], restored)).output,
      "a does not know that c was split from a: restore a backup from after the split"
    )
    // An operator who overrules that gets a cell that stops as soon as the others reach it.
    const overruled = yield* Program.run("rookery", ["datacenters", "rejoin", "--without", "b"], restored)
    assert.strictEqual(overruled.code, 0, overruled.output)
    yield* refusesServer(restored, "this database is from before c was split from a")
    for (const cell of ["b", "c"]) yield* site.stop(cell)
  }), 1_500_000)
