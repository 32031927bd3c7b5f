import { assert, describe, it } from "@effect/vitest"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type Post, visibilities } from "@rookery/domain/posts/Post"
import type { Mode } from "@rookery/domain/timelines/FanoutMode"
import type { DeliveryQueues } from "@rookery/fanout/DeliveryQueues"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import { kinds } from "@rookery/protocol/DeliveryBatch"
import type { AuthorStore } from "@rookery/store/author/AuthorStore"
import type { OutboxRow } from "@rookery/store/outbox/OutboxStore"
import { Effect } from "effect"
import * as AuthorState from "../../src/author/AuthorState.ts"
import * as FanoutDriver from "../../src/author/FanoutDriver.ts"
import type { FollowerCache } from "../../src/author/FollowerCache.ts"
import * as NewPosts from "../../src/author/NewPosts.ts"
import * as RemotePosts from "../../src/author/RemotePosts.ts"
import type { NewPost } from "../../src/Invalidations.ts"
import type { Runner } from "../../src/Runner.ts"

const ann = AccountId.make(1n)
const shardCount = 8
const ownShard = 8

type Reached = readonly [kind: number, shard: number, readers: ReadonlyArray<number>]

/**
 * A runner that loses all messages to one shard, and records what happens to outbox rows. Without a visibility, the post
 * has no row.
 */
const makeRunner = (lost: () => number, visibility: number | null = null) => {
  const released: Array<{ readonly id: bigint; readonly progress: Uint8Array }> = []
  const finished: Array<bigint> = []
  const offered: Array<number> = []
  const reached: Array<Reached> = []
  const invalidated: Array<bigint> = []
  const posted: Array<NewPost> = []
  const offer: DeliveryQueues["offer"] = (shard, header, numbers, from, to, onResult) => {
    offered.push(shard)
    reached.push([header.kind, shard, [...numbers.subarray(from, to)]])
    onResult(shard, shard !== lost())
  }
  const runner = {
    settings: { fanoutsMax: 10 },
    directory: { shardCount, shardOf: () => ownShard },
    driving: new Map(),
    shards: new Map(),
    deliveryQueues: { offer, prefetch: () => {} },
    now: () => 0,
    readPost: (id) =>
      Effect.succeed(
        visibility === null ? undefined : { id, author: ann, visibility: visibilities[visibility], absent: true }
      ),
    postsChanged: (ids: ReadonlyArray<bigint>) => Effect.sync(() => void invalidated.push(...ids)),
    interacted: (ids: ReadonlyArray<bigint>) => Effect.sync(() => void invalidated.push(...ids)),
    postEvent: (_: string, post: NewPost, parents: ReadonlyArray<bigint> = []) =>
      Effect.sync(() => void invalidated.push(post.id, ...parents)),
    authorsPosted: (posts: ReadonlyArray<NewPost>) => Effect.sync(() => void posted.push(...posts)),
    finishOutboxRow: (id: bigint) => Effect.sync(() => void finished.push(id)),
    finishOutboxRowLater: (id: bigint) => void finished.push(id),
    releaseOutboxRow: (id: bigint, progress: Uint8Array) => Effect.sync(() => void released.push({ id, progress }))
  } as unknown as Runner
  return { runner, released, finished, offered, reached, invalidated, posted }
}

/** Three shards have followers, the author's own shard has none. */
const followers = { numbers: Uint32Array.of(20, 21, 30, 40), shards: Uint16Array.of(2, 2, 3, 4) }

const sourceOf = (mode: Mode) => ({
  row: () => Effect.succeed({ author: ann, authorNo: 7, epoch: 1, mode }),
  followers: () =>
    Effect.sync(() => ({ followers: FollowerSet.from(followers.numbers, followers.shards), edgeSequence: 0 })),
  generation: () => 0
} as unknown as FollowerCache)
const source = sourceOf("push")

const removal = {
  _tag: "Removed",
  postId: PostId.make(9n),
  replyTo: null,
  repostOf: PostId.make(8n),
  visibility: 0
} as const

const drive = (runner: Runner, progress: Uint8Array, task: OutboxRow["task"] = removal, from = source) =>
  FanoutDriver.drive(runner, AuthorState.make(ann, from), {} as AuthorStore["Service"], { id: 5n, task, progress })

describe("a fan-out that cannot reach a shard", () => {
  it.effect("is released with its progress, and continues from there", () =>
    Effect.gen(function*() {
      let lost = 3
      const { finished, released, offered, runner, invalidated } = makeRunner(() => lost)
      yield* Effect.exit(drive(runner, new Uint8Array(0)))
      assert.deepStrictEqual([released.map(({ id }) => id), finished, runner.driving.size], [[5n], [], 0])
      const { progress } = released[0]!
      const reached = Array.from({ length: shardCount }, (_, n) => n + 1).filter((shard) =>
        ShardBitmap.has(progress, shard)
      )
      assert.deepStrictEqual(reached, [2, 4])
      lost = 0
      offered.length = 0
      yield* drive(runner, progress)
      assert.deepStrictEqual([offered, finished, released.length], [[ownShard, 3], [5n], 1])
      assert.deepStrictEqual(
        invalidated,
        [9n, 8n, 9n, 8n],
        "each attempt invalidates the post and its parents, since the runner that committed may have died"
      )
    }))
})

describe("an edit or a deletion", () => {
  const changes = [["remove", removal], ["edit", { _tag: "Edited", postId: removal.postId, visibility: 0 }]] as const

  for (const [change, task] of changes) {
    const kind = kinds[change]
    const own: Reached = [kind, ownShard, [7]]
    const reachedBy = (visibility: number | null, mode: Mode) =>
      Effect.gen(function*() {
        const { reached, runner } = makeRunner(() => 0, visibility)
        yield* drive(runner, new Uint8Array(0), { ...task, visibility }, sourceOf(mode))
        return reached
      })

    it.effect(`(${change}) goes to the shards of the followers and the author, and to no others`, () =>
      Effect.gen(function*() {
        const all: ReadonlyArray<Reached> = [own, [kind, 2, [20, 21]], [kind, 3, [30]], [kind, 4, [40]]]
        for (const mode of ["push", "both"] as const) assert.deepStrictEqual(yield* reachedBy(0, mode), all)
        assert.deepStrictEqual(
          yield* reachedBy(null, "push"),
          // An edited post without a row is remote, and so is its author's window.
          change === "edit" ? all.slice(1) : all,
          "without a visibility, the post may be for followers"
        )
      }))

    it.effect(`(${change}) of a pulled author lists no followers`, () =>
      Effect.gen(function*() {
        const shards: ReadonlyArray<Reached> = [own, [kind, 2, []], [kind, 3, []], [kind, 4, []]]
        assert.deepStrictEqual(yield* reachedBy(0, "pull"), shards)
      }))

    it.effect(`(${change}) of a direct post goes only to the author`, () =>
      Effect.gen(function*() {
        assert.deepStrictEqual(yield* reachedBy(3, "push"), [own])
      }))
  }
})

describe("a fan-out beyond the limit of a runner", () => {
  it.effect("is released unchanged", () =>
    Effect.gen(function*() {
      const { finished, released, offered, runner } = makeRunner(() => 0)
      for (let id = 100n; id < 110n; id++) runner.driving.set(id, new Uint8Array(0))
      const exit = yield* Effect.exit(drive(runner, Uint8Array.of(5)))
      assert.strictEqual(exit._tag, "Failure")
      assert.deepStrictEqual([released, finished, offered], [[{ id: 5n, progress: Uint8Array.of(5) }], [], []])
    }))
})

const ownDelivery: Reached = [kinds.push, ownShard, [7]]

describe("a post whose row comes from the outbox", () => {
  const task = { _tag: "Fanout", postId: PostId.make(9n), replyTo: null, repostOf: null, visibility: 3 } as const

  it.effect("is announced to the fronts again, and stays in the outbox until it is in its author's window", () =>
    Effect.gen(function*() {
      let lost = ownShard
      const { finished, posted, reached, released, runner } = makeRunner(() => lost, task.visibility)
      yield* Effect.exit(drive(runner, new Uint8Array(0), task))
      assert.deepStrictEqual([reached, finished, released.map(({ id }) => id)], [[ownDelivery], [], [5n]])
      assert.deepStrictEqual(posted, [{ id: task.postId, author: ann }])
      lost = 0
      yield* drive(runner, new Uint8Array(0), task)
      assert.deepStrictEqual([reached, finished, released.length], [[ownDelivery, ownDelivery], [5n], 1])
    }))
})

describe("the posts of one commit", () => {
  /** Delivers a direct post, 8, and a public one, 9. `left` has the posts that stay in the outbox, with their shards. */
  const deliver = (lost: number, { fanoutsMax = 10, isRepeated = false, mode = "push" } = {}) => {
    const { finished, posted, reached, runner } = makeRunner(() => lost)
    const [answered, streamed, left] = [[], [], []] as Array<Array<unknown>>
    const more = {
      settings: { fanoutsMax },
      runFork: Effect.runSync,
      publicTimelines: { toLocalCaches: () => [], toStreams: ({ id }) => Effect.sync(() => streamed.push(id)) }
    }
    const shardsOf = (progress) => [2, 3, 4].filter((shard) => ShardBitmap.has(progress, shard))
    const splitForRetry = (_, rows) =>
      Effect.sync(() => void left.push(...rows.map(({ postId, progress }) => [postId, shardsOf(progress)])))
    const state = AuthorState.make(ann, sourceOf(mode))
    NewPosts.make({ ...runner, ...more } as unknown as Runner, { splitForRetry })(
      [[8n, "direct"], [9n, "public"]].map(([id, visibility]) => ({
        state,
        post: { id, author: ann, authorNo: 7, visibility, text: "", replyTo: null, repostOf: null, media: [] } as Post,
        outboxId: isRepeated ? undefined : 5n,
        trace: undefined,
        answer: (post) => answered.push(post.id)
      }))
    )
    assert.deepStrictEqual([answered, posted, runner.driving.size, state.backlog], [[8n, 9n], [], 0, 0])
    return { reached, streamed, finished, left }
  }
  const own = [ownDelivery, ownDelivery]

  it("go once to their author, then to the followers by the author's mode, and finish their row together", () => {
    const pushed = [[kinds.push, 2, [20, 21]], [kinds.push, 3, [30]], [kinds.push, 4, [40]]]
    const pulled = [2, 3, 4].map((shard) => [kinds.refresh, shard, []])
    const done = { streamed: [8n, 9n], finished: [5n], left: [] }
    assert.deepStrictEqual(deliver(0), { reached: [...own, ...pushed], ...done })
    assert.deepStrictEqual(deliver(0, { mode: "pull" }), { reached: [...own, ...pulled], ...done })
  })

  it("stay in the outbox with their progress if they miss a shard, and only those", () => {
    assert.deepInclude(deliver(3), { finished: [], left: [[9n, [2, 4]]] })
    assert.deepInclude(deliver(ownShard), { finished: [], left: [[8n, []], [9n, [2, 3, 4]]] })
  })

  it("go only to their author beyond the limit of a runner, or if they are repeated", () => {
    const nothing = { reached: own, streamed: [], finished: [] }
    assert.deepStrictEqual(deliver(0, { fanoutsMax: 0 }), { ...nothing, left: [[8n, []], [9n, []]] })
    assert.deepStrictEqual(deliver(0, { isRepeated: true }), { ...nothing, left: [] })
  })
})

describe("a remote post", () => {
  const start = (isHere: boolean) => {
    const { finished, reached, runner } = makeRunner(() => 0)
    const [messages, forked] = [[], []]
    const stored = { numbers: Uint32Array.of(20) }
    const followers = () =>
      Effect.sync(() => ({ followers: FollowerSet.from(stored.numbers, Uint16Array.of(2)), edgeSequence: 0 }))
    const actor = AuthorState.makeActor(ann, { ...source, followers })
    const send = RemotePosts.make(
      {
        ...runner,
        settings: { ...runner.settings, claimMillis: 1_000 },
        directory: { ...runner.directory, holdsLock: () => isHere },
        actors: { author: () => ({ Deliver: ({ postId }) => Effect.sync(() => void messages.push(postId)) }) },
        runFork: (effect) => forked.push(effect)
      },
      { forRemotePost: () => (AuthorState.beforeRemotePost(actor, 0), actor) },
      {}
    )
    const deliver = (id: bigint) => {
      send(id, [{ id, author: ann, replyTo: null, repostOf: null, visibility: 0 }])
      return forked.pop()
    }
    return { deliver, finished, messages, reached, stored }
  }

  it.effect("needs no message if its author is on this runner, and goes to the present followers", () =>
    Effect.gen(function*() {
      const { deliver, finished, messages, reached, stored } = start(true)
      yield* deliver(1n)
      stored.numbers = Uint32Array.of(21)
      yield* deliver(2n)
      assert.deepStrictEqual(reached, [[kinds.push, 2, [20]], [kinds.push, 2, [21]]])
      assert.deepStrictEqual([messages, finished], [[], [1n, 2n]])
    }))

  it.effect("is sent to its author on another runner", () =>
    Effect.gen(function*() {
      const { deliver, finished, messages, reached } = start(false)
      yield* deliver(1n)
      assert.deepStrictEqual([reached, messages, finished], [[], [1n], [1n]])
    }))
})
