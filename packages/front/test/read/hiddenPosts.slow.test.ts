import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Call, type Someone, withFront } from "../fixtures/FrontFixture.ts"

const hiddenPosts = 2_000

/** Maximum number of posts that one request may load, however many are hidden. */
const looksMax = 300

const looks = (): number => Metrics.renderCacheHits.value + Metrics.renderCacheMisses.value

const idOf = (text: string | null): bigint | null => text === null ? null : BigInt(text)

/** Inserts many new posts of one author directly into the database. Returns the range of their ids. */
const insertMany = (
  author: Someone,
  visibility: number,
  repostOf: string | null = null,
  replyTo: string | null = null
) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* Effect.sleep(2)
    const from = Snowflake.floorAt(Date.now())
    yield* sql.withTransaction(Effect.andThen(
      // Disable the trigger: these posts were never added to the counters, so it must not subtract them.
      sql`SELECT set_config('rookery.quiet', 'on', true)`,
      sql`
        INSERT INTO posts (id, author, author_no, visibility, repost_of, reply_to)
        SELECT ${from}::bigint + n, account, no, ${visibility}::int, ${idOf(repostOf)}::bigint, ${idOf(replyTo)}::bigint
        FROM authors, generate_series(1, ${hiddenPosts}::int) n WHERE account = ${BigInt(author.id)}`
    ))
    yield* Effect.sleep(2)
    return { from, to: from + BigInt(hiddenPosts) }
  })

describe("a page behind thousands of hidden posts", () => {
  it.live("has the visible posts, and takes few reads", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const [ann, bob, cat, dan, eve] = yield* Effect.forEach(
          ["ann", "bob", "cat", "dan", "eve"],
          (name) => client.signUp(name)
        )
        const me = { token: bob!.token }
        const open = yield* client.post(ann!, "seen by all #birds")
        const own = yield* client.post(dan!, "mine")
        for (const what of ["bookmark", "favourite"]) {
          yield* client.ok("POST", `/api/v1/statuses/${open.id}/${what}`, me)
        }
        const mention = yield* client.post(ann!, "@bob hello")

        yield* insertMany(ann!, 2)
        yield* client.ok("POST", `/api/v1/accounts/${dan!.id}/follow`, { ...me, json: { reblogs: false } })
        yield* insertMany(dan!, 0, open.id)
        const secret = yield* insertMany(eve!, 2)
        const blocked = yield* insertMany(cat!, 0)
        const myId = BigInt(bob!.id)
        const between = sql`SELECT id FROM posts WHERE id > ${blocked.from} AND id <= ${blocked.to}`
        yield* sql`INSERT INTO post_tags (post_id, tag, author, visibility) SELECT id, 'birds', ${
          BigInt(cat!.id)
        }, 0 FROM (${between}) p`
        yield* sql`INSERT INTO bookmarks (account, post_id) SELECT ${myId}, id FROM (${between}) p`
        yield* sql`INSERT INTO likes (account, post_id) SELECT ${myId}, id FROM (${between}) p`
        yield* sql`
          INSERT INTO notifications (account, kind, from_account, object)
          SELECT ${myId}, ${
            Notification.numberOf("status")
          }::int, author, id FROM posts WHERE id > ${secret.from} AND id <= ${secret.to}`
        yield* client.ok("POST", `/api/v1/accounts/${bob!.id}/block`, { token: cat!.token })

        const pages: ReadonlyArray<readonly [what: string, path: string, as: Call, expected: Array<string>]> = [
          ["a profile, for anybody", `accounts/${ann!.id}/statuses`, {}, [mention.id, open.id]],
          ["a profile, for one who does not follow", `accounts/${ann!.id}/statuses`, me, [mention.id, open.id]],
          ["a profile, for one who is blocked", `accounts/${cat!.id}/statuses`, me, []],
          ["home, without reposts", "timelines/home", me, [own.id]],
          ["a hashtag", "timelines/tag/birds", me, [open.id]],
          ["everything", "timelines/public", me, [mention.id, own.id, open.id]],
          ["bookmarks", "bookmarks", me, [open.id]],
          ["favourites", "favourites", me, [open.id]]
        ]
        for (const [what, path, as, expected] of pages) {
          const before = looks()
          const list: ReadonlyArray<{ id: string }> = yield* client.ok("GET", `/api/v1/${path}`, as)
          assert.deepStrictEqual(list.map(({ id }) => id), expected, what)
          assert.isBelow(looks() - before, looksMax, what)
        }
        yield* insertMany(ann!, 2, null, open.id)
        // Update the statistics, as autovacuum would: otherwise Postgres plans for empty tables.
        yield* sql`ANALYZE`
        const reply = yield* client.post(ann!, "in reply", { in_reply_to_id: open.id })
        const { descendants } = yield* client.ok("GET", `/api/v1/statuses/${open.id}/context`)
        assert.deepStrictEqual(descendants.map(({ id }: { id: string }) => id), [reply.id])
        const before = looks()
        const notifications = yield* client.ok("GET", "/api/v1/notifications", me)
        assert.deepStrictEqual(notifications.map((one: { status: { id: string } }) => one.status.id), [mention.id])
        assert.isBelow(looks() - before, looksMax, "notifications")
      })
    ))
})
