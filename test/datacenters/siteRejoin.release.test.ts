/** All cells come back from backups of different moments: east's is the oldest, and south's the newest. */
import { assert, it } from "@effect/vitest"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as Rejoin from "@rookery/datacenters/rejoin/Rejoin"
import * as Restored from "@rookery/datacenters/rejoin/Restored"
import * as SiteRejoin from "@rookery/datacenters/rejoin/SiteRejoin"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { markRestored } from "@rookery/store/backup/Restored"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Agree from "./inProcess/Agree.ts"
import { type Datacenter, make } from "./inProcess/Deployment.ts"
import { named, postAt, query, rejoin, serveUsernames, signUp as withAddress } from "./inProcess/People.ts"
import { soon, until } from "./People.ts"

/** Without an email address, since no front runs that could lock one. */
const signUp = (cell: Datacenter, name: string) => withAddress(cell, name, null!)

/** Lets a test read a stopped cell as it reads a running one. */
const stopped = (cell: Datacenter) => ({ ...cell, run: (effect) => cell.command(() => effect) }) as Datacenter

/** Hardly any repair runs, so what agrees comes from the rejoin. */
const quiet = { searchAgeMillis: 0, fastFullScanMillis: 60_000, fullScanMillis: 60_000, repairMillis: 60_000 }

const untilLoss = Effect.fnUntraced(function*(rowMillis: number) {
  const deployment = yield* make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 3,
    site: "main",
    gossip: { ...quiet, rowMillis }
  })
  const [east, west, south] = deployment.all as [Datacenter, Datacenter, Datacenter]
  yield* Effect.forEach(deployment.all, serveUsernames)
  const settled = soon("the cells agree", Agree.check(deployment))
  const backUp = (cell: Datacenter) => Effect.tap(Effect.andThen(settled, cell.backUp), () => serveUsernames(cell))
  const hasRow = (cell: Datacenter, row: string) =>
    until(`${cell.name} has ${row}`, query(cell, `SELECT FROM ${row}`), (rows) => rows.length > 0)
  const nameDecidedBy = (cell: Datacenter, start: string) =>
    Array.from({ length: 50 }, (_, i) => `${start}${i}`).find((name) =>
      Datacenters.usernameOwnerOf(cell.running()!.replication.datacenters, name) === cell.number
    )!
  if (deployment.isSparse) {
    for (const cell of deployment.all) yield* hasRow(cell, "datacenter_levels HAVING count(*) = 2")
  }

  const { ann, bob, leaver, sue } = yield* Effect.all({
    ann: signUp(east, "ann"),
    leaver: signUp(east, "leaver"),
    bob: signUp(west, "bob"),
    sue: signUp(south, "sue")
  })
  yield* settled
  yield* Effect.all([ann.follow(bob), bob.follow(ann), sue.follow(ann), ann.follow(sue)])
  yield* settled
  const [kept, deleted, edited, ofBob] = yield* Effect.all([
    ann.post("kept"),
    ann.post("deleted"),
    ann.post("first"),
    bob.post("of bob")
  ])
  yield* Effect.all([hasRow(west, `posts WHERE id = ${edited}`), hasRow(east, `posts WHERE id = ${ofBob}`)])
  const repost = yield* bob.post("", { repostOf: deleted })
  const losses = [yield* backUp(east)]

  const names = [nameDecidedBy(east, "early"), nameDecidedBy(east, "late"), nameDecidedBy(south, "newcomer")] as const
  const [ofWest, newcomer] = yield* Effect.all([signUp(west, names[0]), signUp(east, names[2])])
  const [unsaved, newOfBob] = yield* Effect.all([ann.post("in no backup of east"), bob.post("new of bob")])
  yield* Effect.all([ann.edit(edited, "second"), ann.like(ofBob), bob.like(kept), ann.follow(sue, false), leaver.leave])
  yield* settled
  yield* Effect.all([newcomer.follow(bob), ofWest.follow(ann), hasRow(west, `posts WHERE id = ${unsaved}`)])
  yield* Effect.all([hasRow(west, `remote_likes WHERE post_id = ${ofBob}`), hasRow(west, "posts WHERE version = 2")])
  losses.push(yield* backUp(west))

  // Only the backup of south knows these.
  yield* Effect.all([ann.remove(deleted), signUp(west, names[1]), bob.block(sue), sue.like(kept)])
  yield* query(east, "INSERT INTO rules (text, hint, position) VALUES ('be kind', '', 0)")
  yield* hasRow(south, "rules")
  losses.push(yield* backUp(south))
  const posts = { kept, deleted, edited, ofBob, repost, unsaved, newOfBob }
  return { deployment, east, west, south, losses, settled, names, ann, bob, sue, ofWest, newcomer, ...posts }
})

/** The command `site rejoin`. Datacenters that are not among `site` count as those of another site. */
const rejoinSite = (site: ReadonlyArray<Datacenter>, more: Partial<SiteRejoin.Options> = {}) => {
  const options = { without: [], waitMillis: 20_000, acceptOldBackup: false, report: () => Effect.void, ...more }
  const open = (cells: ReadonlyArray<SiteRejoin.Cell<never>>): Effect.Effect<SiteRejoin.Result, unknown> =>
    site[cells.length]?.command(Effect.fnUntraced(function*(context) {
      const datacenters = { ...context.datacenters, cells: site.map(({ number }) => number) }
      const { shardOf } = yield* ShardDirectory.make
      const stores = yield* Effect.context<never>() as Effect.Effect<SiteRejoin.Cell<never>["stores"]>
      const cell = { context: { ...context, datacenters }, stores, shardOf, outside: context.links }
      return yield* open([...cells, { ...cell, forgetLostTime: Effect.void }])
    })) ?? SiteRejoin.run(cells, options)
  return open([])
}

const mayStart = (cell: Datacenter) => Effect.isSuccess(cell.command(() => Restored.requireRejoined))

it.live(`sparse cells agree before a server starts (I3, I5)`, () =>
  Effect.gen(function*() {
    const lost = yield* untilLoss(7 * 86_400_000)
    const { ann, bob, deployment, east, kept, names, newcomer, ofBob, ofWest, south, sue, west } = lost
    yield* Effect.all(lost.losses)
    const report = (line: string) => line === "west: recovering posts" ? Effect.die("killed") : Effect.void
    assert.isTrue(
      yield* Effect.map(Effect.exit(rejoinSite(deployment.all, { report })), ({ _tag }) => _tag === "Failure")
    )
    assert.deepEqual(yield* Effect.forEach(deployment.all, mayStart), [false, false, false])

    assert.deepEqual((yield* rejoinSite(deployment.all)).differences, [])
    assert.deepEqual(yield* Effect.forEach(deployment.all, mayStart), [true, true, true])
    const all = deployment.all.map(stopped)
    yield* Agree.check({ ...deployment, all })
    for (const cell of all) {
      for (const id of [lost.deleted, lost.repost, lost.unsaved]) assert.isUndefined(yield* postAt(cell, id))
      assert.isUndefined(yield* named(cell, "leaver"))
      for (const name of names) assert.deepInclude(yield* named(cell, name), { disabledAt: null })
      assert.deepEqual(yield* query(cell, "SELECT text FROM rules"), [{ text: "be kind" }])
      assert.deepInclude(yield* postAt(cell, lost.edited), { version: 3 })
    }
    assert.isDefined(yield* postAt(all[0]!, lost.newOfBob))
    assert.deepInclude(yield* postAt(all[0]!, kept), { likes: 2 })
    assert.deepInclude(yield* postAt(all[1]!, ofBob), { likes: 1 })
    assert.lengthOf(yield* query(all[0]!, `SELECT FROM username_claims WHERE key IN ('${names[0]}', '${names[1]}')`), 2)

    for (const cell of deployment.all) yield* Effect.andThen(cell.start, Effect.suspend(() => serveUsernames(cell)))
    assert.isFalse((yield* ann.relation(sue)).following)
    assert.isTrue((yield* bob.relation(sue)).blocking)
    assert.isTrue((yield* newcomer.relation(bob)).following)
    assert.isTrue((yield* ann.relation(ofWest)).followedBy)
    for (const name of names) assert.equal(yield* Effect.flip(signUp(south, name)), "username")
    yield* Effect.all([ann.follow(sue), bob.block(sue, false), ann.like(ofBob, false)])
    const fresh = yield* ann.post("back again")
    yield* until("bob gets the new post", bob.home, (home) => home.includes(String(fresh)))
    yield* until("the like has ended", Effect.map(postAt(west, ofBob), (post) => post!.likes), (likes) => likes === 0)
    yield* lost.settled
    assert.isUndefined(yield* postAt(east, lost.deleted))
  }), 200_000)

it.live("cells with all rows also recover what only a datacenter of another site knows", () =>
  Effect.gen(function*() {
    const { deleted, deployment, east, losses, south, west } = yield* untilLoss(0)
    yield* Effect.all(losses.slice(0, 2))
    deployment.network.cut("west", "south")
    assert.include(String(yield* Effect.flip(rejoinSite([east, west], { waitMillis: 0 }))), "south is not ready")
    deployment.network.heal("west", "south")
    assert.deepEqual((yield* rejoinSite([east, west])).differences, [])
    for (const cell of [stopped(east), stopped(west), south]) assert.isUndefined(yield* postAt(cell, deleted))
    yield* Agree.check({ ...deployment, all: [stopped(east), stopped(west)] })
    yield* Effect.all([east.start, west.start])
    yield* soon("all three agree", Agree.check(deployment))
  }), 200_000)

it.live("datacenters that rejoin one by one know who must rejoin again", () =>
  Effect.gen(function*() {
    const deployment = yield* make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2, gossip: quiet })
    const [east, west] = deployment.all as [Datacenter, Datacenter]
    yield* Effect.forEach(deployment.all, serveUsernames)
    const ann = yield* signUp(east, "ann")
    const deleted = yield* ann.post("deleted")
    const loseEast = yield* east.backUp
    yield* ann.remove(deleted)
    yield* soon("west knows the deletion", Agree.check(deployment))
    yield* Effect.all([west.stop, loseEast])
    const turn = (cell: Datacenter, others: ReadonlyArray<number>) =>
      cell.stop.pipe(
        Effect.andThen(cell.command(Effect.fnUntraced(function*(context) {
          yield* rejoin(context, { others })
          const unasked = yield* Restored.unasked(yield* SqlClient.SqlClient)
          return { unasked, behind: yield* Rejoin.behind(context, others) }
        }))),
        Effect.tap(cell.start)
      )
    for (const cell of deployment.all) yield* cell.command(() => markRestored)
    assert.deepEqual(yield* turn(east, []), { unasked: [1], behind: [] })
    assert.deepEqual(yield* turn(west, [0]), { unasked: [], behind: [0] })
    assert.isDefined(yield* postAt(east, deleted))
    assert.deepEqual(yield* turn(east, [1]), { unasked: [], behind: [] })
    assert.isUndefined(yield* postAt(east, deleted))
  }), 200_000)
