import { assert, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as Seeded from "@rookery/testkit/Seeded"
import { Deferred, Effect, Fiber, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import * as PostErasure from "../../src/erasure/PostErasure.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import {
  type Position,
  type StreamEvent,
  streamEventKinds,
  StreamEventStore
} from "../../src/streaming/StreamEventStore.ts"
import { rowsPerLookup } from "../../src/timelines/SourcePages.ts"
import * as Database from "../Database.ts"

const { follow, people } = Database

let minted = 0
/** Ids need the current time here, since a stream looks back only for a limited time. */
const newId = () => Snowflake.make(Date.now(), 1, minted++ % 4_096) as PostId

const post = (author: AccountRow, draft: Partial<PostDraft> = {}) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const version = yield* Database.versionOf(author)
    const [result] = yield* posts.publish([{ ...Database.row(author, version, draft), id: newId() }])
    return result!._tag === "Published" ? result!.post : yield* Effect.die(new Error(result!._tag))
  })

const seed = Number(process.hrtime.bigint() & 0xffff_ffn)

/**
 * Waits until all current transactions have ended, at most 20 s. Transactions in other databases of the server delay
 * streams too.
 */
const settled = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [now] = yield* sql<{ xid: bigint }>`SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS xid`
  const xmin = Effect.map(
    sql<{ xid: bigint }>`SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint AS xid`,
    ([row]) => row!.xid
  )
  const waiting = Effect.repeat(xmin, { until: (xid) => xid >= now!.xid, schedule: Schedule.spaced(10) })
  yield* Effect.timeout(waiting, 20_000)
})

/** Reads pages of `limit` events until none are left. */
const readOn = (account: AccountRow, from: Position, limit = 100) =>
  Effect.gen(function*() {
    const store = yield* StreamEventStore
    const events: Array<StreamEvent> = []
    let position = from
    for (let more = true; more;) {
      const page = yield* store.after(account.id, position, limit)
      events.push(...page.events)
      ;({ more, position } = page)
    }
    return { events, position }
  })

const updates = (events: ReadonlyArray<StreamEvent>) =>
  events.filter((event) => event.kind === streamEventKinds.update).map((event) => event.id)

const like = (by: AccountRow, id: PostId) =>
  Effect.flatMap(PostStore, (posts) => posts.setLikes([{ postId: id, account: by.id, liked: true }]))

layer(Database.layer, { excludeTestServices: true })("StreamEventStore", (it) => {
  it.effect("returns posts of followees, their edits and deletions, and notifications", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const [ann, bob, cid] = yield* people(3)
      yield* follow(bob!, ann!)
      const mine = yield* post(bob!)
      yield* settled
      const from = yield* (yield* StreamEventStore).currentPosition
      const hers = yield* post(ann!)
      yield* post(cid!)
      yield* post(ann!, { visibility: "direct" })
      yield* posts.edit(hers.id, 1, { text: "better", spoiler: "", sensitive: false, language: null })
      yield* like(cid!, mine.id)
      yield* settled
      const { events, position } = yield* readOn(bob!, from)
      assert.deepStrictEqual(events.map((event) => event.kind), [1, 3, 4])
      assert.deepStrictEqual(events.slice(0, 2).map((event) => event.id), [hers.id, hers.id])
      yield* posts.remove(hers.id)
      yield* settled
      const next = yield* readOn(bob!, position)
      assert.deepStrictEqual(next.events.map(({ id, kind }) => ({ id, kind })), [{ id: hers.id, kind: 2 }])
      assert.deepStrictEqual((yield* readOn(bob!, next.position)).events, [])
    }))

  it.effect.each([100, 500])(
    "looks up only those of %i followees who have just posted, unless a scan costs more",
    (size) =>
      Effect.gen(function*() {
        const [sql, [ann, bob, club, stranger]] = [yield* SqlClient.SqlClient, yield* people(4)]
        yield* sql`INSERT INTO groups (account, private, joining) VALUES (${club.id}, false, 'open')`
        const followees = [ann, club, ...yield* Database.crowd(size)]
        yield* sql`
        INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
        SELECT ${bob.id}, id, ${bob.no}, no, 1, true FROM accounts WHERE id IN ${sql.in(followees.map(({ id }) => id))}`
        const write = (
          count: number,
          parts: string | null
        ) => sql`INSERT INTO posts (id, author, author_no, visibility, parts)
          SELECT ${
            Snowflake.make(Date.now(), 2, 0)
          }::bigint + n, ${stranger.id}, ${stranger.no}, 1, ${parts}::text::jsonb
          FROM generate_series(1, ${count}::int) n
          RETURNING id`
        yield* settled
        const from = yield* (yield* StreamEventStore).currentPosition
        const [inClub] = yield* write(1, `{"group": "${club.id}"}`)
        const wanted = [inClub.id, (yield* post(ann)).id, (yield* post(bob)).id]
        yield* settled
        const [{ events }, buffers] = yield* Database.withBuffers(readOn(bob, from))
        assert.deepStrictEqual(updates(events), wanted)
        assert.isBelow(buffers, followees.length)

        yield* write((followees.length + 1) * rowsPerLookup, null)
        const last = yield* post(followees[2])
        yield* settled
        assert.deepStrictEqual(updates((yield* readOn(bob, from)).events), [...wanted, last.id])
      })
  )

  it.effect("tells the follower of a hashtag of a deletion, also when the post is erased", () =>
    Effect.gen(function*() {
      const [sql, [ann, bob]] = [yield* SqlClient.SqlClient, yield* people(2)]
      yield* sql`INSERT INTO followed_tags (account, tag) VALUES (${bob!.id}, 'heron')`
      const { id } = yield* post(ann!, { text: "#heron" })
      yield* settled
      const from = yield* (yield* StreamEventStore).currentPosition
      yield* (yield* PostStore).remove(id)
      for (let i = 0; i < 2; i++) yield* PostErasure.erase(sql, [id])
      assert.isEmpty(yield* sql`SELECT FROM post_changes WHERE 'heron' = ANY(tags)`)
      yield* settled
      assert.deepStrictEqual((yield* readOn(bob!, from)).events.map((event) => [event.id, event.kind]), [[id, 2]])
    }))

  it.effect("waits for a transaction that commits late, and then returns its events once", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = yield* people(2)
      yield* follow(bob!, ann!)
      yield* settled
      const from = yield* (yield* StreamEventStore).currentPosition
      const written = yield* Deferred.make<void>()
      const release = yield* Deferred.make<void>()
      const late = newId()
      const slow = yield* Effect.forkChild(sql.withTransaction(Effect.gen(function*() {
        yield* sql`INSERT INTO posts (id, author, author_no, visibility) VALUES (${late}, ${ann!.id}, ${ann!.no}, 0)`
        yield* Deferred.succeed(written, undefined)
        yield* Deferred.await(release)
      })))
      yield* Deferred.await(written)
      const early = yield* post(ann!)
      const before = yield* readOn(bob!, from)
      assert.deepStrictEqual(updates(before.events), [], "no event is returned after an open transaction")
      yield* Deferred.succeed(release, undefined)
      yield* Fiber.join(slow)
      yield* settled
      const { events } = yield* readOn(bob!, before.position)
      assert.deepStrictEqual(updates(events), [late, early.id])
    }))

  it.effect("refuses a position that is too old or from another database", () =>
    Effect.gen(function*() {
      const store = yield* StreamEventStore
      const [ann] = yield* people(1)
      const now = yield* store.currentPosition
      assert.strictEqual(yield* store.after(ann!.id, { ...now, millis: now.millis - 8 * 86_400_000 }, 10), "tooOld")
      assert.strictEqual(
        yield* store.after(ann!.id, { ...now, transaction: now.transaction + 1_000_000n }, 10),
        "otherDatabase"
      )
    }))

  it.effect(
    `has no gap and no repeat with concurrent writers, wherever the reader resumes (seed ${seed})`,
    () =>
      Effect.gen(function*() {
        const random = Seeded.make(seed)
        const [reader, ...authors] = yield* people(5)
        yield* Effect.forEach(authors, (author) => follow(reader!, author))
        let position = yield* (yield* StreamEventStore).currentPosition
        const write = (author: AccountRow) =>
          Effect.forEach(Array.from({ length: 10 }), () => post(author), { discard: true })
        const writing = yield* Effect.forkChild(Effect.forEach(authors, write, { concurrency: "unbounded" }))
        const seen: Array<bigint> = []
        const store = yield* StreamEventStore
        while (seen.length < 40) {
          const page = yield* store.after(reader!.id, position, 1 + random.int(4))
          const kept = page.events.slice(0, random.int(page.events.length + 1))
          seen.push(...updates(kept))
          // A client resumes from the last event that it saw, or from the position of an idle stream.
          position = kept.length < page.events.length ? kept.at(-1)?.position ?? position : page.position
        }
        yield* Fiber.join(writing)
        assert.strictEqual(new Set(seen).size, 40)
      }),
    60_000
  )
})
