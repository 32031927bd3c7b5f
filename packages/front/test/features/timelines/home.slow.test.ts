/**
 * Tests which posts are in the home timeline: on pages from memory, on pages from the database, and on open streams.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { atOnce, type Client, eventually, type Reply, type Someone, withFronts } from "../../fixtures/FrontFixture.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"
import * as Streams from "../../fixtures/Streams.ts"

interface Status {
  readonly id: string
  readonly reblog: Status | null
}

/** With so few entries in memory, most pages come from the database. */
const smallWindows = { limits, entities: { windowEntriesMax: 4, feedCacheMaxAgeMillis: 300 } }

const act = (client: Client, by: Someone, path: string, json: object = {}) =>
  client.ok("POST", `/api/v1/${path}`, { token: by.token, json })

const page = (client: Client, me: Someone, query: string): Effect.Effect<ReadonlyArray<string>> =>
  Effect.map(
    client.ok("GET", `/api/v1/timelines/home?${query}`, { token: me.token }),
    (list: ReadonlyArray<Status>) => list.map(({ id }) => id)
  )

/** Reads the whole timeline in small pages, from the top or from the bottom. Returns the newest post first. */
const walk = (client: Client, me: Someone, upwards: boolean) =>
  Effect.gen(function*() {
    const found: Array<string> = []
    while (true) {
      const bound = upwards ? `min_id=${found[0] ?? 1}` : found.length === 0 ? "" : `max_id=${found.at(-1)}`
      const next = yield* page(client, me, `limit=2&${bound}`)
      if (upwards) found.unshift(...next)
      else found.push(...next)
      if (next.length < 2) return found
    }
  })

/** Opens both kinds of home streams. Returns the ids that both have received, in order. */
const listen = (client: Client, me: Someone) =>
  Effect.gen(function*() {
    yield* Streams.earlierTransactionsEnded
    const user = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: me.token })
    const resumable = yield* Streams.serverSent(client.base, "/api/x/stream", me.token)
    yield* eventually(Effect.sync(() => resumable.ended.lastId), (id) => id !== undefined)
    const payloads = (reader: Streams.Reader, event: string): ReadonlyArray<string> =>
      reader.received.filter((one) => one.event === event).map(({ payload }) =>
        event === "delete" ? payload : JSON.parse(payload).id
      )
    return (event: "update" | "delete") => ({ user: payloads(user, event), resumable: payloads(resumable, event) })
  })

describe("the home timeline", () => {
  it.live(
    "leaves out strangers' conversations, posts that mention hidden people, and repeated reposts, on pages and live",
    () =>
      withFronts(2, (fronts) =>
        Effect.scoped(Effect.gen(function*() {
          const [client, other] = fronts as [Client, Client]
          const [me, ann, bob, sam, zed, mo, mia] = yield* Effect.forEach([
            "me",
            "ann",
            "bob",
            "sam",
            "zed",
            "mo",
            "mia"
          ], (name) => client.signUp(name))
          for (const friend of [ann!, bob!]) yield* act(client, me!, `accounts/${friend.id}/follow`)
          yield* act(client, me!, `accounts/${zed!.id}/block`)
          yield* act(client, me!, `accounts/${mo!.id}/mute`)
          const events = yield* listen(other, me!)
          const expected: Array<string> = []
          const post = (by: Someone | undefined, text: string, isShown: boolean, replyTo?: string) =>
            Effect.map(
              client.post(by!, text, replyTo === undefined ? {} : { in_reply_to_id: replyTo }),
              ({ id }: Status) => {
                if (isShown) expected.unshift(id)
                return id
              }
            )
          const repost = (by: Someone | undefined, id: string, isShown: boolean) =>
            Effect.map(act(client, by!, `statuses/${id}/reblog`), (status: Status) => {
              if (isShown) expected.unshift(status.id)
              return status.id
            })

          const mine = yield* post(me, "mine", true)
          const stranger = yield* post(sam, "a stranger's", false)
          const annual = yield* post(ann, "ann's", true)
          yield* post(ann, "to a stranger", false, stranger)
          yield* post(ann, "to a friend", true, yield* post(bob, "bob's", true))
          yield* post(ann, "to myself", true, annual)
          yield* post(ann, "to me", true, mine)
          yield* post(me, "mine, to a stranger", true, stranger)
          yield* post(ann, "hello @zed", false)
          yield* post(ann, "hello @mo", false)
          yield* post(me, "hello @zed", true)
          yield* repost(ann, yield* post(sam, "hello @zed", false), false)
          const first = yield* repost(ann, stranger, true)
          yield* repost(bob, stranger, false)
          yield* repost(bob, annual, false)
          yield* repost(me, mine, false)
          const answer = yield* post(sam, "to a stranger", false, stranger)
          yield* repost(bob, answer, true)
          const last = yield* post(bob, "good night", true)

          for (const front of fronts) {
            yield* eventually(page(front, me!, "limit=40"), (ids) => JSON.stringify(ids) === JSON.stringify(expected))
            for (const upwards of [false, true]) {
              assert.deepStrictEqual(yield* walk(front, me!, upwards), expected, `upwards: ${upwards}`)
            }
          }
          yield* eventually(
            Effect.sync(() => events("update")),
            ({ resumable, user }) => user.includes(last) && resumable.includes(last)
          )
          assert.sameMembers([...events("update").user], expected)
          assert.sameMembers([...events("update").resumable], expected)

          // If the older repost is undone, the newer one appears.
          const { id: second } = yield* act(client, bob!, `statuses/${stranger}/reblog`)
          yield* act(client, ann!, `statuses/${stranger}/unreblog`)
          const replaced = expected.filter((id) => id !== first)
          yield* eventually(page(client, me!, "limit=40"), (ids) => ids.includes(second))
          assert.sameMembers([...yield* page(client, me!, "limit=40")], [...replaced, second])

          // After a follow, replies to that person belong there too.
          yield* act(client, me!, `accounts/${sam!.id}/follow`)
          yield* atOnce(page(client, me!, "limit=40"), (ids) => ids.includes(answer))

          // Followers get one live event, however often a repost is undone and repeated.
          const again: Array<string> = []
          const { id: loved } = yield* client.post(mia!, "again and again")
          for (let round = 0; round < 20; round++) {
            if (round > 0) yield* act(client, bob!, `statuses/${loved}/unreblog`)
            again.push((yield* act(client, bob!, `statuses/${loved}/reblog`)).id)
          }

          // People who have the post only through a repost get a delete event too.
          yield* client.ok("DELETE", `/api/v1/statuses/${stranger}`, { token: sam!.token })
          yield* eventually(
            Effect.sync(() => events("delete")),
            ({ resumable, user }) => user.includes(second) && resumable.includes(second)
          )
          assert.notInclude(yield* page(client, me!, "limit=40"), second)
          assert.lengthOf(events("update").user.filter((id) => again.includes(id)), 1)
        })), smallWindows),
    120_000
  )
})

const tagOf = (client: Client, me: Someone, name: string) =>
  client.ok("GET", `/api/v1/tags/${name}`, { token: me.token })

interface Tag {
  readonly name: string
  readonly following: boolean
}

/**
 * Checks the list of followed hashtags and its limit, and that searches say which ones the person follows. They follow
 * `bird` and `tree`.
 */
const checkLists = (client: Client, me: Someone) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const names = ({ body }: Reply) => body.map(({ name }: Tag) => name)
    const list = (query: string) => client.call("GET", `/api/v1/followed_tags?${query}`, { token: me.token })
    yield* sql`INSERT INTO followed_tags (account, tag) SELECT ${
      BigInt(me.id)
    }, 'tag' || n FROM generate_series(3, ${Limits.followedTagsMax}::int) n`
    const refused = yield* client.call("POST", "/api/v1/tags/more/follow", { token: me.token })
    assert.deepStrictEqual(
      [refused.status, refused.body.error],
      [422, "Validation failed: You already follow the maximum number of hashtags (200)"]
    )
    assert.strictEqual((yield* client.call("POST", "/api/v1/tags/no%20tag/follow", { token: me.token })).status, 404)

    const first = yield* list("limit=3")
    assert.deepStrictEqual(names(first), ["tag200", "tag199", "tag198"])
    assert.isTrue(first.body.every((tag: Tag) => tag.following))
    const links = Object.fromEntries(
      [...first.headers.get("link")!.matchAll(/<[^>]*\?([^>]*)>; rel="(\w+)"/g)].map(([, query, rel]) => [rel, query])
    )
    assert.deepStrictEqual(names(yield* list(links["next"])), ["tag197", "tag196", "tag195"])
    assert.deepStrictEqual(names(yield* list(links["prev"])), [])
    assert.lengthOf((yield* list("")).body, 100)

    yield* index
    const { hashtags } = yield* client.ok("GET", "/api/v2/search?type=hashtags&q=bird", { token: me.token })
    assert.deepStrictEqual(hashtags.map(({ following, name }: Tag) => [name, following]), [["bird", true]])
    yield* sql`DELETE FROM followed_tags WHERE tag LIKE 'tag%'`
  })

describe("a followed hashtag", () => {
  it.live(
    "brings public posts into the home timeline, on pages and live, until it is unfollowed",
    () =>
      withFronts(2, (fronts) =>
        Effect.scoped(Effect.gen(function*() {
          const [client, other] = fronts as [Client, Client]
          const [me, ann, sam, zed] = yield* Effect.forEach(["me", "ann", "sam", "zed"], (name) => client.signUp(name))
          const home = (front: Client) => page(front, me!, "limit=40")
          yield* act(client, me!, `accounts/${ann!.id}/follow`)
          const older = yield* client.post(sam!, "an older #bird")
          const hidden = yield* client.post(zed!, "a #bird of somebody I block")
          yield* act(client, me!, `accounts/${zed!.id}/block`)
          assert.deepStrictEqual(yield* home(client), [])
          const events = yield* listen(other, me!)

          const followed = yield* act(client, me!, "tags/Bird/follow")
          assert.deepStrictEqual(
            [followed.name, followed.following, (yield* tagOf(client, me!, "bird")).following],
            ["bird", true, true]
          )
          assert.deepStrictEqual(yield* home(client), [older.id], "at once, with older posts")
          yield* act(client, me!, "tags/bird/follow")
          yield* act(client, me!, "tags/tree/follow")
          yield* eventually(home(other), (ids) => ids.includes(older.id))

          const both = yield* client.post(sam!, "a #bird in a #tree")
          const friend = yield* client.post(ann!, "a friend's #bird")
          const reply = yield* client.post(ann!, "that #bird is nice", { in_reply_to_id: both.id })
          for (const visibility of ["unlisted", "private"]) yield* client.post(sam!, "a quiet #bird", { visibility })
          const worm = yield* client.post(sam!, "a #worm")
          yield* client.post(zed!, "another #bird")
          const gone = yield* client.post(sam!, "a #bird that flies away")
          const expected = [gone, reply, friend, both, older].map(({ id }) => id)
          for (const front of fronts) {
            yield* eventually(home(front), (ids) => JSON.stringify(ids) === JSON.stringify(expected))
            for (const upwards of [false, true]) {
              assert.deepStrictEqual(yield* walk(front, me!, upwards), expected, `upwards: ${upwards}`)
            }
          }
          yield* eventually(
            Effect.sync(() => events("update")),
            ({ resumable, user }) => user.includes(gone.id) && resumable.includes(gone.id)
          )
          assert.sameMembers([...events("update").user], expected.slice(0, -1))
          assert.sameMembers([...events("update").resumable], expected.slice(0, -1))

          yield* client.ok("DELETE", `/api/v1/statuses/${gone.id}`, { token: sam!.token })
          yield* eventually(
            Effect.sync(() => events("delete")),
            ({ resumable, user }) => user.includes(gone.id) && resumable.includes(gone.id)
          )
          // Edits add and remove hashtags.
          yield* client.ok("PUT", `/api/v1/statuses/${both.id}`, {
            token: sam!.token,
            json: { status: "nothing here" }
          })
          yield* client.ok("PUT", `/api/v1/statuses/${worm.id}`, {
            token: sam!.token,
            json: { status: "a #bird after all" }
          })
          yield* eventually(
            home(other),
            (ids) => JSON.stringify(ids) === JSON.stringify([worm, reply, friend, older].map(({ id }) => id))
          )

          yield* checkLists(client, me!)
          yield* act(client, me!, "tags/bird/unfollow")
          assert.deepStrictEqual(yield* home(client), [friend.id], "the friend's reply is to a stranger")
          assert.notInclude(yield* home(client), hidden.id)
        })), smallWindows),
    120_000
  )
})
