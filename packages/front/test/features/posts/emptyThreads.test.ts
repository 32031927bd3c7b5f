/** A thread without replies needs no statement, and any first reply ends that. */
import { assert, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as LeaseStore from "@rookery/store/ids/LeaseStore"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import { PostStore } from "@rookery/store/posts/PostStore"
import { readLog, wrongEntries } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"

const day = 86_400_000
const draft = { text: "reply", spoiler: "", sensitive: false, visibility: "public", language: null, repostOf: null }

/** `imported` does not announce the import, so that only the log of parents can help. Its author's counter stays old. */
const forImports = { auditsCaches: false }

/** Everybody writes on one front, and Ann reads on the other. */
const withThreads = (use, { auditsCaches } = { auditsCaches: true }) => {
  const { record, sent } = SentStatements.make()
  return withFronts(
    2,
    Effect.fnUntraced(function*([writer, reader]) {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], writer.signUp)
      yield* writer.ok("POST", `/api/v1/accounts/${bob.id}/follow`, { token: ann.token })
      const settle = Effect.andThen(drain(sql, "outbox"), readLog(reader))
      const replies = ({ id }, query = "") =>
        Effect.map(
          reader.ok("GET", `/api/v1/statuses/${id}/context?${query}`, { token: ann.token }),
          ({ descendants }) => Groups.idsOf(descendants)
        )
      const warmCost = Effect.fnUntraced(function*(post, query?) {
        yield* Effect.andThen(settle, replies(post, query))
        sent.length = 0
        assert.isEmpty(yield* replies(post, query))
        return sent.length
      })
      const imported = (at, parent?) =>
        Effect.map(
          sql.withTransaction(ImportPosts.write(sql, { id: 1n, client: 1n }, PastIds.make(0, 0), [{
            externalId: `at ${at}`,
            author: BigInt(bob.id),
            at,
            parent: parent && { found: { id: BigInt(parent.id), author: BigInt(parent.author), conversation: null } },
            draft
          }])),
          ({ ids }) => ({ id: String(ids[0]), author: bob.id })
        )
      return yield* use({
        ann,
        bob,
        imported,
        reader,
        replies,
        settle,
        sql,
        warmCost,
        writer,
        reply: (by, { id }, more = {}) => writer.post(by, "@ann reply", { in_reply_to_id: id, ...more }),
        /** A post of Ann whose empty thread the reading front answers from memory. */
        emptyThread: (more = {}, statements = 0) =>
          Effect.tap(
            writer.post(ann, "root", more),
            (post) => Effect.map(warmCost(post), (cost) => assert.strictEqual(cost, statements))
          )
      })
    }),
    { auditsCaches, limits: { homeCheckMillis: 600_000 } }
  ).pipe(record)
}

it.live("an empty thread costs nothing in either order, also after a like and with a poll", () =>
  withThreads(Effect.fnUntraced(function*({ bob, emptyThread, warmCost, writer }) {
    const root = yield* emptyThread()
    yield* writer.ok("POST", `/api/v1/statuses/${root.id}/favourite`, { token: bob.token })
    assert.strictEqual(yield* warmCost(root, "order=top"), 0)
    yield* emptyThread({ poll: { options: ["yes", "no"], expires_in: 3_600 } })
  })))

it.live("another front shows a first reply at once, whatever its audience", () =>
  withThreads(Effect.fnUntraced(function*({ ann, bob, emptyThread, replies, reply, writer }) {
    const group = yield* Groups.make(writer, ann, "club")
    yield* group.add(bob)
    const cases = [
      ...["public", "unlisted", "private", "direct"].map((visibility) => [{}, { visibility }]),
      // The statement checks that she is a member.
      [{ group_id: group.id }, {}, 1]
    ]
    for (const [ofRoot, ofReply, statements] of cases) {
      const root = yield* emptyThread(ofRoot, statements)
      const { id } = yield* reply(bob, root, ofReply)
      for (const query of ["", "order=top"]) assert.deepStrictEqual(yield* replies(root, query), [id])
    }
  })))

it.live("a deleted reply keeps the replies below it in the thread", () =>
  withThreads(Effect.fnUntraced(function*({ ann, bob, emptyThread, replies, reply, settle, writer }) {
    const root = yield* emptyThread()
    const deleted = yield* reply(bob, root)
    const below = yield* reply(ann, deleted)
    yield* writer.ok("DELETE", `/api/v1/statuses/${deleted.id}`, { token: bob.token })
    assert.deepStrictEqual(yield* Effect.andThen(settle, replies(root)), [below.id])
  })))

it.live("the outbox announces a reply whose runner ended after the commit", () =>
  withThreads(Effect.fnUntraced(function*({ bob, emptyThread, replies }) {
    const root = yield* emptyThread()
    const id = BigInt(root.id) + 1n
    const direct = { ...draft, visibility: "direct", mentions: ["ann"], replyTo: BigInt(root.id) }
    yield* (yield* PostStore).publish([{ id, author: BigInt(bob.id), draft: direct, requestKey: "k", claimMillis: 0 }])
    assert.deepStrictEqual(yield* eventually(replies(root), (ids) => ids.length > 0), [String(id)])
  })))

it.live("the audit finds a private reply that nobody has announced", () =>
  withThreads(
    Effect.fnUntraced(function*({ bob, emptyThread, reader, replies, settle, sql, writer }) {
      const [root, reply] = [yield* emptyThread(), yield* writer.post(bob, "@ann reply", { visibility: "direct" })]
      yield* settle
      yield* sql`UPDATE posts SET reply_to = ${BigInt(root.id)}, conversation = ${BigInt(root.id)} WHERE id = ${
        BigInt(reply.id)
      }`
      assert.include(yield* wrongEntries(reader, 300), `posts ${root.id}`)
      assert.deepStrictEqual(yield* replies(root), [reply.id])
    }),
    forImports
  ))

it.live("beside another datacenter, posts have the flag unless a process of 0.11 may apply its replies", () =>
  withThreads(Effect.fnUntraced(function*({ emptyThread, sql }) {
    const { id } = yield* emptyThread()
    const flag = Effect.map((yield* PostStore).byIds([BigInt(id)], "page"), ([post]) => post.hasReplies)
    const flagAfter = (...changes) =>
      Effect.andThen(Effect.all(changes), flag).pipe(
        Effect.flatMap((value) => Effect.fail({ value })),
        sql.withTransaction,
        Effect.flip,
        Effect.map(({ value }) => value)
      )
    const another = sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (9, 'west', false, '{}')`
    const old = Effect.andThen(
      (yield* LeaseStore.make).acquire({ first: 7, last: 7 }, "old runner/1", 60_000, 0),
      sql`UPDATE lease_levels SET level = 7`
    )
    assert.isFalse(yield* flagAfter(another))
    assert.isFalse(yield* flagAfter(old))
    assert.isUndefined(yield* flagAfter(another, old))
  })))

it.live("imported replies show with the next read of the log, even if they are much older than their post", () =>
  withThreads(
    Effect.fnUntraced(function*({ ann, emptyThread, imported, reader, replies, sql }) {
      const roots = [yield* emptyThread(), yield* emptyThread()]
      for (const [i, age] of [1_000, 30 * day].entries()) {
        const { id } = yield* imported(Date.now() - age, { id: roots[i].id, author: ann.id })
        // As if the reply were private.
        yield* sql`UPDATE post_counts SET replies = 0`
        assert.deepStrictEqual(yield* Effect.andThen(readLog(reader), replies(roots[i])), [id])
      }
    }),
    forImports
  ))

it.live("the threads of old posts come from Postgres", () =>
  withThreads(
    Effect.fnUntraced(function*({ bob, imported, replies, reply, warmCost }) {
      const old = yield* imported(Date.now() - 30 * day)
      assert.strictEqual(yield* warmCost(old), 1)
      const { id } = yield* reply(bob, old, { visibility: "private" })
      assert.deepStrictEqual(yield* replies(old), [id])
    }),
    forImports
  ))
