/** Tests that streams of the Mastodon API lose no event when a shard forgets its people, or when their front stops. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { Author } from "@rookery/protocol/Author"
import { Session } from "@rookery/protocol/Session"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { Effect, Exit, Fiber, Scope, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import { type Client, eventually, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const path = "/api/v1/streaming?stream=user"

const delivered = eventually(Effect.flatMap(OutboxStore, ({ backlog }) => backlog), ({ rows }) => rows === 0)

const namesOf = (events: ReadonlyArray<Streams.Received>) =>
  events.map(({ event, payload }) => {
    if (event === "delete") return `delete ${payload}`
    const { id, status } = JSON.parse(payload)
    return `${event} ${status?.id ?? id}`
  }).sort()

/**
 * Bob opens a stream at `base` and gets some events. `writeMore` makes one event of each kind for him, and others that
 * are not for him.
 */
const setUp = Effect.fnUntraced(function*(client: Client, base: string) {
  const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
  const edit = (id: string, status: string) =>
    client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status } })
  const remove = (id: string) => client.ok("DELETE", `/api/v1/statuses/${id}`, { token: ann.token })
  yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: bob.token })
  yield* client.ok("POST", "/api/v1/tags/rooks/follow", { token: bob.token })
  const old = yield* client.post(ann, "deleted later")
  yield* client.post(ann, "before the stream")
  yield* delivered
  const socket = yield* Streams.socket(base, path, { token: bob.token })
  const seen = yield* client.post(ann, "seen")
  yield* Streams.events(socket, "update", 1)
  yield* edit(seen.id, "first edit")
  yield* Streams.events(socket, "status.update", 1)
  socket.received.length = 0

  const writeMore = Effect.gen(function*() {
    yield* client.post(cat, "of a stranger")
    yield* remove((yield* client.post(ann, "only for @cat", { visibility: "direct" })).id)
    const [post, tagged, mention] = [
      yield* client.post(ann, "missed"),
      yield* client.post(cat, "#rooks"),
      yield* client.post(cat, "hello @bob")
    ]
    yield* edit(seen.id, "second edit")
    yield* remove(old.id)
    yield* delivered
    return [
      `update ${post.id}`,
      `update ${tagged.id}`,
      `notification ${mention.id}`,
      `status.update ${seen.id}`,
      `delete ${old.id}`
    ].sort()
  })
  return { ann, bob, seen, socket, writeMore }
})

describe("a stream without a cursor", () => {
  it.live("gets each event once that came while its shard did not know it", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { bob, socket, writeMore } = yield* setUp(client, client.base)
      const [account] = yield* (yield* AccountStore).byIds([AccountId.make(BigInt(bob.id))])
      yield* (yield* Session.client)(bob.id).Disconnect({ accountNo: account!.no, front: "front-1" })
      const missed = yield* writeMore
      assert.isEmpty(socket.received)
      // A second channel with the same name ends that of the front, as a move of the shard does.
      const directory = yield* ShardDirectory.make
      const shard = (yield* TimelineShard.client)(directory.timelineShardId(directory.shardOf(bob.id)))
      yield* Effect.flip(Stream.runDrain(shard.Events({ front: "front-1", sharedBy: "other" })))
      yield* Streams.events(socket, "notification", 1)
      assert.deepStrictEqual(namesOf(socket.received), missed)
    }, Effect.scoped)))

  it.live("gets an edit once, although both its writer and the sweeper ask for its delivery", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, seen, socket } = yield* setUp(client, client.base)
      const [row] = yield* (yield* SqlClient.SqlClient)<{ id: bigint }>`
        INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
        VALUES (${BigInt(ann.id)}, 2, ${BigInt(seen.id)}, '{}', now() + interval '1 hour') RETURNING id`
      const resume = (yield* Author.client)(ann.id).Resume({ outboxId: row!.id })
      yield* Effect.all([resume, resume], { concurrency: 2 })
      yield* delivered
      const last = yield* client.post(ann, "last")
      yield* Streams.events(socket, "update", 1)
      assert.deepStrictEqual(namesOf(socket.received), [`status.update ${seen.id}`, `update ${last.id}`])
    }, Effect.scoped)))

  it.live("continues at another front when its own stops", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const scope = yield* Scope.fork(yield* Effect.scope)
      const { port } = yield* Scope.provide(
        Front.serve(settingsOf({ settings: { frontId: "front-2" } }), yield* OtherDatacenters.none),
        scope
      )
      const { bob, socket, writeMore } = yield* setUp(client, `http://127.0.0.1:${port}`)
      const stopping = yield* Effect.forkChild(Scope.close(scope, Exit.void))
      assert.strictEqual((yield* Streams.ended(socket)).code, 1012)
      const missed = yield* writeMore
      const next = yield* Streams.socket(client.base, "/api/v1/streaming", { token: bob.token })
      next.send({ type: "subscribe", stream: "user" })
      yield* Streams.events(next, "notification", 1)
      assert.deepStrictEqual(namesOf(next.received), missed)
      yield* Fiber.join(stopping)
    }, Effect.scoped)))
})
