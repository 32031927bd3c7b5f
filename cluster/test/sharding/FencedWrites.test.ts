import { assert, describe, inject, it } from "@effect/vitest"
import * as Moderation from "@rookery/cluster/admin/Moderation"
import * as FencedWrites from "@rookery/cluster/sharding/FencedWrites"
import { clusterConfig, defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as ActorCalls from "@rookery/front/ActorCalls"
import { Author } from "@rookery/protocol/Author"
import { Unavailable } from "@rookery/protocol/Errors"
import * as LikeBatch from "@rookery/protocol/likes/LikeBatch"
import { Publisher } from "@rookery/protocol/Publisher"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as WriteFence from "@rookery/store/cluster/WriteFence"
import { draft } from "@rookery/testkit/Drafts"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Deferred, Effect, Exit, Fiber, Latch, Layer } from "effect"
import {
  ClusterError,
  Message,
  MessageStorage,
  Reply,
  Runner,
  RunnerAddress,
  RunnerHealth,
  Runners,
  RunnerStorage,
  Sharding,
  ShardingConfig
} from "effect/cluster"
import { SqlClient } from "effect/sql"

const address = RunnerAddress.make("runner", 1)
const ann = AccountId.make(1n)
const bob = AccountId.make(2n)
const locked = AccountId.make(3n)

const replyTo = ({ envelope: { requestId }, respond }, exit) =>
  respond(new Reply.WithExit({ id: requestId, requestId, exit }))
const connectionEnds = () => Effect.fail(new ClusterError.RunnerUnavailable({ address }))

/** A front whose network can hold a request back. Its runner has all shards, like one that has regained them. */
const setUp = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const runner = yield* Sharding.Sharding
  const directory = yield* ShardDirectory.make
  const handle = Effect.fnUntraced(function*(request) {
    const answer = yield* Deferred.make()
    const envelope = { ...request.envelope, requestId: yield* runner.getSnowflake }
    const respond = (reply) => Deferred.succeed(answer, reply)
    yield* runner.sendOutgoing(new Message.OutgoingRequest({ ...request, envelope, respond }), false)
    return (yield* Deferred.await(answer)).exit
  })
  const faults = []
  const held = []
  const send = ({ message }) =>
    Effect.suspend(() => {
      if (message._tag !== "OutgoingRequest") return Effect.void
      if (faults.length === 0) return Effect.flatMap(handle(message), (exit) => replyTo(message, exit))
      held.push(message)
      return faults.pop()(message)
    })
  const network = Effect.gen(function*() {
    yield* (yield* RunnerStorage.RunnerStorage).register(Runner.make({ address, groups: ["default"], weight: 1 }), true)
    return { ...yield* Runners.Runners, send }
  })
  const knobs = { ...defaultKnobs, shardsPerGroup: TestCluster.shardsPerGroup }
  const front = yield* Sharding.layer.pipe(
    Layer.provide(FencedWrites.layer),
    Layer.provide(Layer.effect(Runners.Runners, network)),
    Layer.provide(Runners.layerNoop),
    Layer.provide([RunnerStorage.layerMemory, RunnerHealth.layerNoop, MessageStorage.layerNoop]),
    Layer.provide(ShardingConfig.layer(clusterConfig(knobs, { host: "front", port: 1, holdsShards: false }))),
    Layer.fresh,
    Layer.build
  )
  const clients = yield* Effect.provide(
    Effect.all({
      calls: ActorCalls.make(directory, { readMillisMax: 20_000, writeMillisMax: 20_000 }),
      author: Author.client,
      publisher: Effect.map(Publisher.client, (client) => client(directory.timelineShardId(1)))
    }),
    front
  )
  for (const id of [ann, bob, locked]) {
    yield* (yield* AccountStore).create({
      id,
      shard: directory.shardOf(`${id}`),
      username: `u${id}`,
      email: null,
      passwordHash: null,
      admin: false
    })
  }
  yield* sql`UPDATE accounts SET locked = true WHERE id = ${locked}`
  const post = yield* clients.calls.publish(ann, "post", draft("first", { poll: pollOf("yes") }))

  const stored = Effect.forEach(
    ["posts", "likes", "poll_votes", "follows", "follow_requests", "blocks", "mutes", "(SELECT override FROM authors)"],
    (table) => sql.unsafe(`SELECT t::text FROM ${table} t ORDER BY 1`)
  )
  /** Hands the first attempt of `write` to the actor after `undo`. Returns whether that changes anything. */
  const comesBack = Effect.fnUntraced(function*(write, undo, fault = connectionEnds) {
    faults.push(fault)
    yield* write
    yield* undo
    const before = JSON.stringify(yield* stored)
    yield* handle(held.pop())
    return JSON.stringify(yield* stored) !== before
  })
  const withFault = (write, fault) => Effect.andThen(Effect.sync(() => faults.push(fault)), write)
  /** The actor commits the first attempt of `write`, and the connection ends before its answer. */
  const losingAnswer = (write, meanwhile = Effect.void) =>
    withFault(write, (request) => Effect.all([handle(request), meanwhile, connectionEnds()]))
  const losingRequest = (write) => withFault(write, connectionEnds)
  const deleteAsOperator = (id) => Effect.provide(Moderation.deleteThroughActor(`${id}`, "illegal"), front)
  const like = (liked, emoji?) => clients.calls.like(post, bob, liked, emoji)
  return { ...clients, comesBack, deleteAsOperator, like, losingAnswer, losingRequest, post, sql }
})

const pollOf = (option) => ({ options: [option, "no"], multiple: false, hideTotals: false, seconds: 3_600 })

const test = (name, body) =>
  it.live(
    name,
    () =>
      Effect.flatMap(
        TestCluster.borrow(inject("postgresUrl")),
        ({ databaseUrl, pool }) =>
          Effect.flatMap(setUp, Effect.fnUntraced(body)).pipe(
            Effect.scoped,
            Effect.provide(TestCluster.layer({ databaseUrl, pool, snapshots: NoSnapshots.layer }))
          )
      ),
    60_000
  )

describe("a request that a runner handles after its sender has given it up (I11)", () => {
  test("does not undo a later write of any kind", function*({ author, calls, comesBack, like, post, publisher, sql }) {
    const edit = (text, more = {}) =>
      calls.edit(post.id, { by: ann, text, spoiler: "", sensitive: false, language: null, mentions: [], ...more })
    const setField = (n) => calls.setParts(post.id, { parts: {}, mergeCustom: JSON.stringify({ n }) })
    const follow = (...args) => calls.setFollow(bob, ...args)
    const mute = (muted) => calls.setMute(bob, { other: ann, muted, notifications: true, millis: null })
    const override = (to) => author(`${ann}`).SetOverride({ override: to })
    const likes = LikeBatch.encodeLikes([{ postId: post.id, account: bob, liked: true }])
    const repost = draft("", { repostOf: post.id })
    const unrepost = Effect.flatMap(sql`SELECT wrapper FROM reposts`, ([{ wrapper }]) => calls.remove(wrapper, bob))
    // The request key of a repost that exists already is not stored.
    const repostAgain = (key, write) => Effect.andThen(calls.publish(bob, key, repost), comesBack(write, unrepost))
    const results = yield* Effect.all({
      like: comesBack(like(true), like(false)),
      likeInEnvelope: comesBack(publisher.LikeAll({ likes }), like(false)),
      unlike: comesBack(like(false), like(true)),
      reaction: comesBack(like(true, "🎉"), like(true, "👍")),
      vote: comesBack(calls.vote(post.id, bob, 1), edit("reset", { poll: pollOf("maybe") })),
      repost: repostAgain("a", calls.publish(bob, "b", repost)),
      repostInEnvelope: repostAgain(
        "c",
        publisher.PublishAll({ posts: [{ author: bob, requestKey: "d", draft: repost }] })
      ),
      edit: comesBack(edit("second"), edit("third")),
      parts: comesBack(setField(1), setField(2)),
      follow: comesBack(follow(ann, true), follow(ann, false)),
      flags: comesBack(follow(ann, true, { notify: true }), follow(ann, true, { notify: false })),
      removal: comesBack(calls.removeFollower(ann, bob), follow(ann, true)),
      request: comesBack(follow(locked, true), follow(locked, false)),
      withdrawal: comesBack(follow(locked, false), follow(locked, true)),
      answer: Effect.andThen(
        follow(locked, true),
        comesBack(calls.answerFollow(locked, bob, false), follow(locked, true))
      ),
      mute: comesBack(mute(true), mute(false)),
      block: comesBack(calls.setBlock(bob, ann, true), calls.setBlock(bob, ann, false)),
      override: comesBack(override("push"), override("auto"))
    })
    assert.deepStrictEqual(Object.keys(results).filter((kind) => results[kind]), [])
  })

  test("is refused after an answer without an outcome, and after a timeout", function*({ comesBack, like, sql }) {
    for (const exit of [Exit.interrupt(), Exit.fail(new Unavailable({ reason: "the statement timed out" }))]) {
      assert.isFalse(yield* comesBack(like(true), like(false), (request) => replyTo(request, exit)))
    }
    const sent = Latch.makeUnsafe()
    const revoked = eventually(sql`SELECT FROM revoked_writes`, ({ length }) => length === 3)
    const hangs = () => Effect.andThen(sent.open, Effect.never)
    assert.isFalse(yield* comesBack(Effect.raceFirst(like(true), sent.await), revoked, hangs))
  })

  test("commits before its revocation ends, if it has passed the check", function*({ sql }) {
    const checked = Latch.makeUnsafe()
    const revoking = yield* Effect.forkChild(Effect.andThen(checked.await, WriteFence.revoke(sql, [7_007n])))
    const check = sql`SELECT ${WriteFence.notRevoked(sql, [{ ticket: 7_007n }])}`
    const waits = eventually(sql`SELECT FROM pg_locks WHERE objid = 7007 AND NOT granted`, ({ length }) => length > 0)
    yield* sql.withTransaction(Effect.all([check, checked.open, waits]))
    yield* Fiber.join(revoking)
    assert.isTrue(yield* Effect.isFailure(check))
  })

  test("is forgotten only after many later revocations", function*({ sql }) {
    yield* WriteFence.revoke(sql, [1n, 2n])
    yield* sql`SELECT setval('revoked_writes_place_seq', max(place) + ${
      WriteFence.revokedMax - 2
    }::int) FROM revoked_writes`
    yield* WriteFence.revoke(sql, [3n])
    assert.deepStrictEqual(yield* sql`SELECT ticket FROM revoked_writes ORDER BY 1`.values, [[2n], [3n]])
  })

  test("is not repeated while it cannot be revoked", function*({ author, comesBack, sql }) {
    yield* sql`ALTER TABLE revoked_writes ADD CONSTRAINT out_of_order CHECK (false)`
    const override = (to) => author(`${ann}`).SetOverride({ override: to })
    const refused = Effect.map(Effect.flip(override("push")), ({ reason }) => assert.include(reason, "out_of_order"))
    const repair = sql`ALTER TABLE revoked_writes DROP CONSTRAINT out_of_order`
    assert.isFalse(yield* comesBack(refused, Effect.andThen(repair, override("auto"))))
  })
})

describe("a write whose runner dies", () => {
  const statusOf = (call) =>
    Effect.match(call, { onSuccess: () => 200, onFailure: ({ message, status }) => status ?? message })

  test("succeeds if it has committed, while the client's own repetition is refused", function*(site) {
    const { calls, deleteAsOperator, losingAnswer, post } = site
    const [reported, illegal] = yield* Effect.forEach(["a", "b"], (key) => calls.publish(ann, key, draft(key)))
    yield* calls.setFollow(bob, locked, true)
    const writes = {
      vote: () => calls.vote(post.id, bob, 1),
      deletion: () => calls.remove(post.id, ann),
      moderation: () => calls.moderate(reported.id, null, "spam"),
      command: () => deleteAsOperator(illegal.id),
      rejection: () => calls.answerFollow(locked, bob, false)
    }
    const statuses = {}
    for (const [kind, write] of Object.entries(writes)) {
      statuses[kind] = [yield* statusOf(losingAnswer(write())), yield* statusOf(write())]
    }
    assert.deepStrictEqual(statuses, {
      vote: [200, 422],
      deletion: [200, 404],
      moderation: [200, 404],
      command: [200, `there is no post ${illegal.id}`],
      rejection: [200, 404]
    })
  })

  test("succeeds if it is a counted vote whose poll ends before the retry", function*(site) {
    const { calls, losingAnswer, post, sql } = site
    const end = Effect.orDie(sql`UPDATE polls SET expires_at = now()`)
    assert.strictEqual(yield* statusOf(losingAnswer(calls.vote(post.id, bob, 1), end)), 200)
    assert.strictEqual(yield* statusOf(losingAnswer(calls.vote(post.id, bob, 0))), 422)
  })

  test("is refused if its retry has no effect either", function*({ calls, losingRequest, post }) {
    yield* calls.vote(post.id, bob, 1)
    assert.strictEqual(yield* statusOf(losingRequest(calls.vote(post.id, bob, 2))), 422)
    assert.strictEqual(yield* statusOf(losingRequest(calls.answerFollow(locked, bob, true))), 404)
    yield* calls.setFollow(bob, locked, true)
    yield* calls.answerFollow(locked, bob, true)
    assert.strictEqual(yield* statusOf(losingRequest(calls.answerFollow(locked, bob, false))), 404)
  })
})
