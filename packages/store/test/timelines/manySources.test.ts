/** With hundreds of sources, reads scan the posts of all authors where that is cheaper than a lookup for each source. */
import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../../src/db/Statement.ts"
import { ListStore } from "../../src/lists/ListStore.ts"
import { StreamEventStore } from "../../src/streaming/StreamEventStore.ts"
import { fewSourcesMax } from "../../src/timelines/SourcePages.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

/**
 * From old to new, the posts are: a mix of all kinds, more of a stranger than any scan reads, a mix among many of the
 * stranger, a mix, and the replies of a followee to the stranger.
 */
const makeTimeline = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [reader, stranger, group, club, muted, suspended, ...friends] = yield* Database.crowd(fewSourcesMax + 10)
  const followed = [group, club, muted, suspended, ...friends]
  const start = Date.now() - 600_000
  const deleted = Snowflake.floorAt(start)
  const kinds = (friend) => [
    { author: friend, home: friend, list: true },
    { author: friend, visibility: 2, home: friend, list: true },
    { author: friend, visibility: 3 },
    { author: friend, isDeleted: true },
    { author: friend, group: stranger },
    { author: stranger, group, home: group, list: true },
    { author: stranger, group: club, visibility: 3, home: club, list: true },
    { author: friend, repostOf: deleted, list: true, isHidden: true },
    { author: friend, replyTo: friends.at(-1), home: friend, list: true },
    { author: stranger, isTagged: true, home: { no: 0 } },
    { author: friend, isTagged: true, home: friend, list: true },
    { author: reader, visibility: 3, home: reader },
    { author: reader, group, home: reader, list: true },
    { author: muted, list: true, isHidden: true },
    { author: suspended, list: true, isHidden: true }
  ]
  const mix = (from) => friends.slice(from, from + 6).flatMap(kinds)
  const strangers = (count) => Arrays.replicate({ author: stranger }, count)
  const reply = { author: friends[0], replyTo: stranger, home: friends[0], list: true, isHidden: true }
  const posts = [
    { author: stranger, isDeleted: true },
    ...mix(0),
    ...strangers(12_000),
    ...mix(3).flatMap((post) => [post, ...strangers(40)]),
    ...mix(6),
    ...Arrays.replicate(reply, 100)
  ].map((post, n) => ({ ...post, id: Snowflake.floorAt(start + n) }))
  const rows = posts.map(({ author, group, id, isDeleted, isTagged, replyTo, repostOf, visibility = 0 }) => ({
    id: String(id),
    author: String(author.id),
    author_no: author.no,
    visibility,
    reply_to: replyTo && "1",
    reply_to_author: replyTo && String(replyTo.id),
    repost_of: repostOf && String(repostOf),
    deleted_at: isDeleted && "now",
    parts: group && { group: String(group.id) },
    text: isTagged ? "#jam" : ""
  }))
  const columns = sql.literal(Object.keys(rows[0]).join())
  yield* sql`INSERT INTO groups (account, private, joining) VALUES (${group.id}, false, 'open'), (${club.id}, true, 'request')`
  yield* sql`
    INSERT INTO posts (${columns}) SELECT ${columns} FROM jsonb_populate_recordset(NULL::posts, ${
      JSON.stringify(rows)
    }::jsonb)`
  yield* sql`INSERT INTO post_tags SELECT id, 'jam', author, 0 FROM posts WHERE text = '#jam'`
  yield* sql`INSERT INTO followed_tags (account, tag) VALUES (${reader.id}, 'jam')`
  const ofFollowed = sql`FROM accounts WHERE id = ANY(${int8s(followed.map(({ id }) => id))})`
  yield* sql`
    INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active, created_at)
    SELECT ${reader.id}, id, ${reader.no}, no, 1, true, '2020-01-01' ${ofFollowed}`
  const [{ id }] = yield* sql`
    INSERT INTO lists (owner, title, replies, exclusive) VALUES (${reader.id}, 'All', 0, false) RETURNING id`
  yield* sql`
    INSERT INTO list_members (list, account, account_no, owner, exclusive)
    SELECT ${id}, id, no, ${reader.id}, false ${ofFollowed}`
  yield* sql`
    INSERT INTO mutes (account, target, account_no, target_no, notifications)
    VALUES (${reader.id}, ${muted.id}, ${reader.no}, ${muted.no}, true)`
  yield* sql`UPDATE authors SET disabled = true WHERE account = ${suspended.id}`
  return { list: { id, owner: reader.id, repliesPolicy: "followed" }, posts: posts.toReversed(), reader, stranger }
})

const newest = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }

/** Pages through a timeline in both directions. */
const assertPages = Effect.fnUntraced(function*(read, expected, idOf) {
  const pages = Arrays.chunksOf(expected, newest.limit)
  for (const [n, page] of [...pages, []].entries()) {
    assert.deepStrictEqual(yield* read({ ...newest, maxId: n === 0 ? undefined : idOf(pages[n - 1].at(-1)) }), page)
  }
  const upwards = Arrays.chunksOf(expected.toReversed(), newest.limit)
  for (const [n, page] of [...upwards, []].entries()) {
    const minId = n === 0 ? 1n : idOf(upwards[n - 1].at(-1))
    assert.deepStrictEqual(yield* read({ ...newest, minId }), page.toReversed())
  }
})

layer(Database.layer, { excludeTestServices: true })("with many sources", (it) => {
  it.effect(
    "pages and stream events are complete, and common posts take no lookup for each source",
    () =>
      Effect.gen(function*() {
        const [lists, streams, timelines] = [yield* ListStore, yield* StreamEventStore, yield* TimelineStore]
        const { list, posts, reader, stranger } = yield* makeTimeline
        for (const viewer of [undefined, reader.id]) {
          const shown = posts.filter(({ isHidden }) => viewer === undefined || !isHidden)
          yield* assertPages(
            (query) =>
              timelines.homePage(reader.id, {
                ...query,
                tags: ["jam"],
                shownTo: viewer && { viewer, context: "home" }
              }),
            shown.flatMap(({ home, id }) => home === undefined ? [] : [{ id, authorNo: home.no }]),
            ({ id }) => id
          )
          yield* assertPages(
            (query) => lists.page(list, { ...query, shownTo: viewer && { viewer, context: "list" } }),
            shown.filter((post) => post.list).map(({ id }) => id),
            (id) => id
          )
        }

        for (const repliesPolicy of ["list", "none"]) {
          const isAllowed = ({ replyTo }) => replyTo === undefined || (repliesPolicy === "list" && replyTo !== stranger)
          yield* assertPages(
            (query) => lists.page({ ...list, repliesPolicy }, query),
            posts.filter((post) => post.list && isAllowed(post)).map(({ id }) => id),
            (id) => id
          )
        }

        const eventsSince = ({ id }) => streams.recent([{ account: reader.id, since: Snowflake.millisOf(id) }], 1_000)
        for (const first of [posts[200], posts.at(-1)]) {
          assert.sameMembers(
            (yield* eventsSince(first)).map(({ id }) => id),
            posts.filter(({ home, id, list }) => id >= first.id && (home || list)).map(({ id }) => id)
          )
        }

        for (const read of [timelines.homePage(reader.id, newest), lists.page(list, newest), eventsSince(posts[200])]) {
          const [, lookups] = yield* Database.withLookups(["groups"], read)
          assert.isBelow(lookups, fewSourcesMax / 2)
        }
      }),
    60_000
  )

  it.effect("finds the followed reposts of a post among its reposts, unless it has more than the reader has follows", () =>
    Effect.gen(function*() {
      const [sql, timelines] = [yield* SqlClient.SqlClient, yield* TimelineStore]
      const [reader, ...others] = yield* Database.crowd(601)
      const [followed, strangers] = Arrays.splitAt(others, 300)
      const idsOf = (people) => int8s(people.map(({ id }) => id))
      yield* sql`
        INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
        SELECT ${reader.id}, id, ${reader.no}, no, 1, true FROM accounts WHERE id = ANY(${idsOf(followed)})`
      const { id } = yield* Database.post(strangers[0])
      const repost = (people) =>
        sql`INSERT INTO reposts (account, post_id, wrapper) SELECT n, ${id}, n FROM unnest(${idsOf(people)}) n`
      const wanted = [reader.id, followed[7].id]
      yield* repost([reader, followed[7], strangers[0]])
      const [found, lookups] = yield* Database.withLookups(["reposts"], timelines.followedReposts(reader.id, id, 5))
      assert.deepStrictEqual(found, wanted)
      assert.isBelow(lookups, 10)
      yield* repost([...strangers.slice(1), ...yield* Database.crowd(10)])
      assert.deepStrictEqual(yield* timelines.followedReposts(reader.id, id, 5), wanted)
    }))
})
