/** What a message costs its sender and its receiver, and when the receiver refuses to apply it. */
import { assert, it } from "@effect/vitest"
import { importEdges } from "@rookery/store/graph/BulkImport"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { expectFollowers } from "../../src/apps/ImportAnswers.ts"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import { positionsSql } from "../../src/restrictions/PositionStore.ts"
import * as Retention from "../../src/rows/Retention.ts"
import {
  account,
  accountAt,
  changeRelation,
  follow,
  idOf,
  makeDatacenters,
  post,
  replicateAll,
  takeOutgoing
} from "./GossipFixture.ts"

const daysAgo = (days) => idOf(0, Date.now() - days * 86_400_000)

/** The south is sparse, and has a follower of the northern author. */
const start = Effect.gen(function*() {
  const [north, south] = yield* makeDatacenters(2)
  const [ann, bob] = [yield* account(north, "ann", daysAgo(99)), yield* account(south, "bob")]
  yield* replicateAll([north, south])
  yield* follow(south, bob, yield* accountAt(south, ann))
  yield* replicateAll([north, south])
  const sql = yield* south.run(SqlClient.SqlClient)
  yield* Retention.raise(sql, 86_400_000)
  const gossip = yield* south.run(GossipStore)
  const announce = Effect.map(
    Effect.andThen(Effect.suspend(() => post(north, ann)), takeOutgoing(north)),
    (sent) => sent.map(({ change }) => change).filter(({ _tag }) => _tag === "Post")
  )
  return { ann, announce, gossip, sql }
})

it.live("a post takes five statements with a hashtag, and wakes the outbox only for a subscriber", () =>
  Effect.scoped(Effect.gen(function*() {
    const { ann, announce, gossip, sql } = yield* start
    const [changes, statements] = [yield* announce, []]
    const applied = yield* Effect.provideService(
      gossip.applyIfCaughtUp(0, changes.map((change) => ({ ...change, tags: ["herons"] })), false, [], {}),
      Statement.CurrentTransformer,
      (statement) => Effect.as(Effect.sync(() => statements.push(statement.compile()[0])), statement)
    )
    assert.lengthOf(statements, 5)
    assert.deepStrictEqual([applied.hasOutboxRows, applied.fanout.posts.length], [false, 1])
    assert.strictEqual(applied.sources.get(ann.id).followers, 1)

    yield* sql`UPDATE follows SET notify = true`
    const notifying = yield* announce
    assert.isTrue((yield* gossip.apply(0, notifying)).hasOutboxRows)
    assert.lengthOf(yield* sql`SELECT FROM notifications WHERE object = ${notifying[0].id}`, 1)
  })))

it.live("nothing is applied ahead of its sender's restrictions, also if a failover has taken them back (I23)", () =>
  Effect.scoped(Effect.gen(function*() {
    const { announce, gossip, sql } = yield* start
    const applyNext = Effect.flatMap(
      announce,
      (changes) => gossip.applyIfCaughtUp(0, changes, false, [], { sanctions: "7" })
    )
    yield* sql`INSERT INTO replicated_cursors VALUES (0, 'sanctions', 7, 7)`
    assert.notProperty(yield* applyNext, "behind")
    yield* sql`UPDATE replicated_cursors SET complete_to = 6`
    assert.deepStrictEqual(yield* applyNext, { behind: ["sanctions"] })
    assert.lengthOf(yield* sql`SELECT FROM posts`, 1)
  })))

it.live("an imported post whose row would expire at once costs no row, no fan-out and no request", () =>
  Effect.scoped(Effect.gen(function*() {
    const { announce, gossip, sql } = yield* start
    const [change] = yield* announce
    const [ancient, old, recent, delayed] = [50, 5, 0.5, 5].map(daysAgo)
    const imported = [ancient, old, recent].map((id) => ({ ...change, id, imported: true }))
    const applied = yield* gossip.apply(0, [...imported, { ...change, id: delayed }])
    assert.isEmpty(applied.unknownOldPosts)
    assert.sameMembers(applied.fanout.posts.map(({ id }) => id), [delayed, recent])
    assert.deepStrictEqual(yield* sql`SELECT id FROM posts ORDER BY id`.values, [[delayed], [recent]])
  })))

it.live("an import's follows begin together, and only those with a block or an end are settled one by one", () =>
  Effect.scoped(Effect.gen(function*() {
    const [north, south] = yield* makeDatacenters(2)
    const ann = yield* account(north, "ann")
    const fans = yield* Effect.forEach(Array(12).keys(), (i) => account(south, `fan${i}`))
    const [blocked, gone, ...staying] = fans
    yield* replicateAll([north, south])
    const [sql, gossip] = yield* north.run(Effect.all([SqlClient.SqlClient, GossipStore]))
    const edges = fans.map(({ id }) => ({ follower: id, followee: ann.id }))
    yield* expectFollowers(sql, edges)
    yield* changeRelation(north, ann, blocked, { _tag: "Block", blocked: true })
    yield* south.run(importEdges(edges))
    yield* follow(south, gone, ann, false)
    yield* sql`DELETE FROM gossip_marks`

    const changes = (yield* takeOutgoing(south)).map(({ change }) => change)
    const [applied, [settled]] = yield* sql.withTransaction(Effect.andThen(
      sql`SET LOCAL track_functions = 'pl'`,
      Effect.all([
        gossip.apply(1, changes),
        sql`SELECT calls::int FROM pg_stat_xact_user_functions WHERE funcname = 'gossip_settle'`
      ])
    ))
    assert.strictEqual(settled.calls, 2)
    const ids = staying.map(({ id }) => id)
    assert.sameMembers((yield* sql`SELECT follower FROM follows WHERE active`.values).flat(), ids)
    assert.sameMembers(applied.relationsChanged, [ann.id, ...ids])
    assert.deepStrictEqual(yield* sql`SELECT sum(followers_elsewhere)::int FROM authors`.values, [[ids.length]])
    assert.deepStrictEqual(yield* sql`SELECT key FROM gossip_marks`.values, [[ann.id]])
    assert.isEmpty(yield* sql`SELECT FROM notifications WHERE NOT dismissed`)
  })))

it.live("reading the positions does not look at each replicated table", () =>
  Effect.scoped(Effect.gen(function*() {
    const { sql } = yield* start
    const buffersOf = (expression) =>
      Effect.map(
        sql.unsafe(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) SELECT ${expression}`).values,
        ([[[{ Plan }]]]) => Plan["Shared Hit Blocks"] + Plan["Shared Read Blocks"]
      )
    yield* sql`INSERT INTO server_options SELECT 'option ' || n, 'true' FROM generate_series(1, 500) n`
    yield* sql`SELECT FROM replicated_positions()`
    yield* sql`VACUUM ANALYZE replicated_rows, replicated_tables`
    for (const read of [positionsSql, PendingWork.replicatedTables.sql, "count(*) FROM replicated_positions()"]) {
      // The first call plans the function's statements, on this connection.
      assert.isAtMost(yield* sql.withTransaction(Effect.andThen(buffersOf(read), buffersOf(read))), 12, read)
    }

    yield* sql`DROP INDEX replicated_rows_unnumbered`
    const hasUnnumbered = sql`SELECT replicated_has_unnumbered()`.values
    assert.deepStrictEqual(yield* hasUnnumbered, [[false]])
    yield* sql`INSERT INTO server_options VALUES ('another', 'true')`
    assert.deepStrictEqual(yield* hasUnnumbered, [[true]])
  })))
