/** A group's list of threads. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"

const { idsOf } = Groups

it.live("a thread counts and ends with the replies that its own page shows", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [olga, ann, ben, eve] = yield* Effect.forEach(["olga", "ann", "ben", "eve"], (name) => client.signUp(name))
    const group = yield* Groups.make(client, olga, "class")
    yield* group.add(ann, ben)
    const reply = (by: Someone, to: { id: string }, text: string, more = {}) =>
      client.post(by, text, { in_reply_to_id: to.id, ...more })
    const root = yield* client.post(olga, "Homework", { group_id: group.id })
    const later = yield* client.post(ann, "Lost a book", { group_id: group.id })
    const own = yield* reply(olga, root, "Page 12")
    const first = yield* reply(ann, root, "Done")
    const deep = yield* reply(ben, first, "Me too")
    const spoiler = yield* reply(ben, root, "It is 42")
    const below = yield* reply(ann, spoiler, "Thanks")
    yield* reply(ann, root, "@olga I was ill", { visibility: "direct" })

    const shows = Effect.fnUntraced(function*(viewer: Someone, ...replies: ReadonlyArray<{ id: string }>) {
      const threads = yield* group.ok(viewer, "GET", "/threads")
      const thread = threads.find(({ id }) => id === root.id)
      assert.deepStrictEqual(
        [thread.status.id, thread.replies_count, thread.reply_ids, idsOf(thread.latest_replies), thread.truncated],
        [root.id, replies.length, idsOf(replies), idsOf(replies.slice(-2)), false]
      )
      const { descendants } = yield* client.ok("GET", `/api/v1/statuses/${root.id}/context`, viewer)
      assert.sameMembers(thread.reply_ids, [...idsOf(descendants.filter((one) => one.group))])
      return thread
    })
    assert.deepStrictEqual(idsOf(yield* group.ok(ben, "GET", "/threads")), [later.id, root.id])
    assert.deepStrictEqual(idsOf(yield* group.ok(ben, "GET", `/threads?max_id=${later.id}`)), [root.id])
    yield* shows(olga, own, first, deep, spoiler, below)
    for (const outsider of [eve, undefined]) {
      assert.strictEqual((yield* group.call(outsider, "GET", "/threads")).status, 403)
    }

    yield* client.ok("PUT", `/api/x/statuses/${spoiler.id}/hidden`, olga)
    yield* shows(olga, own, first, deep)
    yield* shows(ann, own, first, deep)
    assert.isTrue((yield* shows(ben, own, first, deep, spoiler, below)).latest_replies[0].reply_hidden)

    yield* client.ok("POST", `/api/v1/accounts/${ben.id}/mute`, ann)
    yield* shows(ann, own, first)
    yield* client.ok("POST", "/api/v2/filters", {
      ...ann,
      json: { title: "Pages", context: ["thread"], filter_action: "hide", keywords_attributes: [{ keyword: "page" }] }
    })
    yield* shows(ann, first)
    yield* client.ok("POST", `/api/v1/accounts/${ben.id}/block`, ann)
    yield* shows(ben, own, deep, spoiler)
    yield* client.ok("DELETE", `/api/v1/statuses/${first.id}`, ann)
    yield* shows(olga, own, deep)

    yield* client.ok("DELETE", `/api/v1/statuses/${root.id}`, olga)
    assert.deepStrictEqual(idsOf(yield* group.ok(olga, "GET", "/threads")), [later.id])
    assert.include(idsOf(yield* group.ok(olga, "GET", "/timeline")), deep.id)
  })))

it.live("a long thread is cut after its newest replies, and a reply from a wrong clock counts", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [olga, ann] = [yield* client.signUp("olga"), yield* client.signUp("ann")]
    const group = yield* Groups.make(client, olga, "club", { visibility: "public" })
    yield* group.add(ann)
    /** Copies a reply to ids that differ by these numbers of milliseconds. */
    const thread = Effect.fnUntraced(function*(from: number, to: number) {
      const root = yield* client.post(olga, "Question", { group_id: group.id })
      const { id } = yield* client.post(ann, "Answer", { in_reply_to_id: root.id })
      yield* sql`
        INSERT INTO posts (id, author, author_no, visibility, reply_to, reply_to_author, conversation, text, parts)
        SELECT id + (n << 22) + 2000, author, author_no, visibility, reply_to, reply_to_author, conversation, n, parts
        FROM posts, generate_series(${from}::bigint, ${to}::bigint) n WHERE id = ${id}::bigint`
      return (yield* group.call(undefined, "GET", "/threads?limit=1")).body[0]
    })
    const longAgo = -70 * 86_400_000
    assert.strictEqual((yield* thread(longAgo, longAgo)).replies_count, 2)
    const long = yield* thread(1, 600)
    assert.deepStrictEqual([long.replies_count, long.truncated], [500, true])
    assert.deepStrictEqual(long.latest_replies.map(({ content }) => content), ["<p>599</p>", "<p>600</p>"])
  })))
