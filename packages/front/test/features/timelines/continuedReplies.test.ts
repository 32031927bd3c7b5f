/** A reply to one's own reply to Eve counts as a reply to Eve. */
import { assert, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const ids = (posts: ReadonlyArray<{ id: string }>) => posts.map(({ id }) => id)

it.live("the later parts of an answer are left out wherever its first part is", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ada, bob, eve] = yield* Effect.forEach(["ada", "bob", "eve"], client.signUp)
    const read = (who: Someone, path: string) => client.ok("GET", `/api/v1/${path}`, { token: who.token })
    const send = (who: Someone, path: string, json = {}) => client.ok("POST", `/api/v1/${path}`, { ...who, json })
    for (const reader of [ada, eve]) yield* send(reader, `accounts/${bob.id}/follow`, { notify: true })
    const list = yield* send(ada, "lists", { title: "Bob" })
    yield* send(ada, `lists/${list.id}/accounts`, { account_ids: [bob.id] })
    const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ada.token })

    const question = yield* client.post(eve, "Why?")
    const first = yield* client.post(bob, "Because", { in_reply_to_id: question.id })
    const second = yield* client.post(bob, "and", { in_reply_to_id: first.id })
    const third = yield* client.post(bob, "so", { in_reply_to_id: second.id })
    const own = yield* client.post(bob, "A thread")
    const more = yield* client.post(bob, "goes on", { in_reply_to_id: own.id })
    assert.deepStrictEqual([second, third, more].map((post) => post.in_reply_to_account_id), [eve.id, eve.id, bob.id])

    const shown = [more.id, own.id]
    const updates = () =>
      stream.received.filter(({ event }) => event === "update").map((one) => JSON.parse(one.payload))
    assert.sameMembers(
      ids(yield* eventually(Effect.sync(updates), (posts) => shown.every((id) => ids(posts).includes(id)))),
      shown
    )
    for (
      const path of ["timelines/home", `timelines/list/${list.id}`, `accounts/${bob.id}/statuses?exclude_replies=1`]
    ) {
      assert.deepStrictEqual(ids(yield* read(ada, path)), shown, path)
    }
    assert.deepStrictEqual(ids(yield* read(ada, "timelines/public")), [...shown, question.id])
    assert.sameMembers(ids((yield* read(ada, "notifications")).map(({ status }) => status)), shown)
    yield* eventually(read(eve, "timelines/home"), (posts) => ids(posts).includes(third.id))
    // Bob's replies to himself do not make his posts popular.
    assert.deepStrictEqual(yield* sql`SELECT post_id::text AS id FROM engagements`, [{ id: question.id }])

    // The author's own thread comes first below an answer too.
    const answer = yield* client.post(bob, "Also", { in_reply_to_id: question.id })
    const doubt = yield* client.post(ada, "Really?", { in_reply_to_id: answer.id })
    yield* client.post(ada, "Surely not", { in_reply_to_id: answer.id })
    const rest = yield* client.post(bob, "this", { in_reply_to_id: answer.id })
    const { descendants } = yield* read(ada, `statuses/${answer.id}/context?page_size=1`)
    assert.deepStrictEqual(ids(descendants).slice(0, 2), [rest.id, doubt.id].slice(0, descendants.length))
    assert.isNotEmpty(descendants)
  })))

it.live("a reply does not tell a wider audience whom its parent answered", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [bob, eve] = yield* Effect.forEach(["bob", "eve"], client.signUp)
    const question = yield* client.post(eve, "Why?")
    const cases = [
      ["unlisted", "public", eve],
      ["public", "private", eve],
      ["private", "private", eve],
      ["private", "public", bob],
      ["direct", "private", bob],
      ["direct", "direct", bob]
    ] as const
    for (const [above, visibility, answered] of cases) {
      const first = yield* client.post(bob, "@eve Because", { in_reply_to_id: question.id, visibility: above })
      const second = yield* client.post(bob, "and", { in_reply_to_id: first.id, visibility })
      assert.strictEqual(second.in_reply_to_account_id, answered.id, `${visibility} below ${above}`)
    }
  })))

it.live("an import continues an answer, in the same batch or a later one", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [bob, eve] = yield* Effect.forEach(["bob", "eve"], client.signUp)
    const line = (by: Someone, externalId: string, parent?: string, visibility = "public") => ({
      externalId,
      author: BigInt(by.id),
      at: Date.now() - 3_600_000 + externalId.charCodeAt(0),
      parent: parent && { externalId: parent, author: null },
      draft: { text: "Old", spoiler: "", sensitive: false, visibility, language: null }
    })
    const write = (...lines) =>
      sql.withTransaction(ImportPosts.write(sql, { id: 1n, client: 1n }, PastIds.make(0, 0), lines))
    yield* write(line(eve, "a"), line(bob, "b", "a"), line(bob, "c", "b"))
    yield* write(line(bob, "d", "c"), line(bob, "e", "d", "private"), line(bob, "f", "e"), line(eve, "g", "d"))
    const rows = yield* sql<{ id: string | null }>`SELECT reply_to_author::text AS id FROM posts ORDER BY posts.id`
    assert.deepStrictEqual(rows.map(({ id }) => id), [null, eve.id, eve.id, eve.id, eve.id, bob.id, bob.id])
  })))
