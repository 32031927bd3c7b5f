import { assert, describe, it } from "@effect/vitest"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as RecentIdIndex from "@rookery/entities/timelines/RecentIdIndex"
import * as Moments from "@rookery/store/db/Moments"
import * as PostChanges from "@rookery/store/posts/PostChanges"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Deferred, Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import { follow, people, write } from "./Network.ts"

const minute = 60_000

/** `clock.lag` sets the runner's time back, so that a test can let minutes pass by lowering it. */
const withIndex = (test, recentIdsBytesMax = 1_000_000) =>
  Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
    Effect.gen(function*() {
      const [sql, store] = [yield* SqlClient.SqlClient, yield* TimelineStore]
      const [reader, author, stranger] = yield* people(3)
      yield* follow(reader, [author])
      const clock = { lag: 0 }
      const settings = { recentIdsBytesMax, recentIdsDemandMin: 100 }
      const index = RecentIdIndex.make({ settings, store, now: () => Date.now() - clock.lag })
      const demand = (lookups = 100) =>
        Effect.andThen(
          Effect.sync(() => RecentIdIndex.noteLookups(index, lookups)),
          Effect.repeat(RecentIdIndex.maintain(index), { until: (pause) => pause === undefined })
        )
      const window = Effect.map(
        RecentIdIndex.windowsOf(index, [1n, reader.id].map((id) => ({ reader: id, entriesMin: 5, entriesMax: 10 }))),
        ([, rows]) => rows
      )
      const home = Effect.map(window, (rows) => rows && EntryBytes.entriesOf(rows.entries).map(({ id }) => id))
      yield* Effect.gen(() => test({ author, clock, demand, home, index, reader, sql, store, stranger, window }))
    }).pipe(Effect.provide(TestCluster.withoutActors(url))))

const times = (count: number, author) => Array.from({ length: count }, () => author)

describe("the index of recent ids", () => {
  it.live("builds the window that Postgres builds, with groups, direct posts and blocks (I8, I19)", () =>
    withIndex(function*({ author, demand, reader, sql, store, stranger, window }) {
      const [group, otherGroup, muted] = yield* people(3)
      yield* sql`INSERT INTO groups VALUES (${group.id}, true, 'open'), (${otherGroup.id}, true, 'open')`
      yield* follow(reader, [group, muted])
      yield* sql`INSERT INTO blocks (account, target, account_no, target_no)
        VALUES (${reader.id}, ${muted.id}, ${reader.no}, ${muted.no})`
      yield* write([author, reader, stranger, muted])
      for (const [by, to] of [[reader, group], [stranger, group], [author, otherGroup], [author], [reader]]) {
        const [id] = yield* write([by])
        const parts = to ? JSON.stringify({ group: String(to.id) }) : null
        yield* sql`UPDATE posts SET visibility = 3, parts = ${parts}::text::jsonb WHERE id = ${id}`
      }
      yield* demand()
      const plain = (rows) => ({ ...rows, entries: EntryBytes.entriesOf(rows.entries) })
      const [expected] = (yield* store.loadWindows([{ reader: reader.id, since: 0n }], 10, 100)).map(plain)
      assert.lengthOf(expected.entries, 5)
      assert.deepStrictEqual(plain(yield* window), expected)
    }))

  it.live("has other runners' new, late and deleted posts at once (I1, I3, I6)", () =>
    withIndex(function*({ author, demand, home, sql }) {
      const [deleted, old] = yield* write([author, author])
      yield* demand()
      assert.deepStrictEqual(yield* home, [deleted, old])
      const [[fresh], [slow], [late]] = yield* Effect.forEach([0, 5_000, 90 * minute], (ago) => write([author], ago))
      yield* sql`
        INSERT INTO post_changes (post_id, author, kind) VALUES (${late}, ${author.id}, ${PostChanges.changeKinds.late})`
      yield* PostChanges.remove(sql, deleted)
      assert.deepStrictEqual(yield* home, [fresh, slow, old, late])
    }))

  it.live("gets a post whose commit takes minutes", () =>
    withIndex(function*({ author, clock, demand, home, sql, stranger }) {
      clock.lag = 5 * minute
      yield* demand()
      const [written, mayCommit] = [yield* Deferred.make(), yield* Deferred.make()]
      const writer = yield* Effect.forkChild(sql.withTransaction(
        Effect.andThen(Deferred.complete(written, write([author], clock.lag)), Deferred.await(mayCommit))
      ))
      const ids = yield* Deferred.await(written)
      for (; clock.lag > 0; clock.lag -= minute) {
        assert.deepStrictEqual(yield* home, [])
        if (clock.lag === 2 * minute) yield* write([stranger], 0)
      }
      yield* Effect.andThen(Deferred.succeed(mayCommit, true), Fiber.join(writer))
      assert.deepStrictEqual(yield* home, ids)
    }))

  it.live("needs demand, and ends with an import, a clock that goes back, and its age", () =>
    withIndex(function*({ author, clock, demand, home, sql }) {
      clock.lag = 30 * minute
      yield* demand(99)
      assert.isUndefined(yield* home)
      yield* demand(1)
      assert.deepStrictEqual(yield* home, [])
      const imported = yield* write([author])
      yield* Moments.record(sql, "timelinesRebuiltAt")
      assert.isUndefined(yield* home)
      for (const jump of [5 * minute, -200 * minute]) {
        clock.lag -= 11 * minute
        yield* demand()
        assert.deepStrictEqual(yield* home, imported)
        clock.lag += jump
        yield* demand(0)
        assert.isUndefined(yield* home)
      }
    }))

  it.live("leaves to Postgres what is below its floor, and begins anew when it is full (I7, I12)", () =>
    withIndex(function*({ author, demand, home, stranger, window }) {
      const [old] = yield* write([author])
      yield* write(times(200, stranger))
      yield* demand()
      assert.isUndefined(yield* home)
      const fresh = yield* write(times(6, author), 0)
      assert.deepStrictEqual(yield* home, fresh)
      assert.isTrue((yield* window).floor > old)
      const many = yield* write(times(40, author), 0)
      assert.isUndefined(yield* home)
      yield* demand()
      assert.deepStrictEqual(yield* home, many.slice(0, 10))
    }, 1_200))

  it.live("steps aside for a while if strangers' posts cost more than it saves", () =>
    withIndex(function*({ clock, demand, home, index, stranger }) {
      clock.lag = minute
      yield* demand()
      index.budget.balance = 150
      assert.deepStrictEqual(yield* home, [])
      yield* write(times(1_000, stranger), 0)
      yield* home
      yield* demand()
      assert.isUndefined(yield* home)
    }))

  it.live("is not used in a sparse datacenter", () =>
    withIndex(function*({ demand, home, sql }) {
      yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes, rows_from) VALUES (0, 'east', true, '{}', 1)`
      yield* demand()
      assert.isUndefined(yield* home)
    }))
})
