import { assert, describe, it } from "@effect/vitest"
import type { LocalNo, MediaId, PostId } from "@rookery/domain/ids/Ids"
import { type Media, stemOf } from "@rookery/domain/media/Media"
import type { Post } from "@rookery/domain/posts/Post"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Deferred, Effect, Fiber } from "effect"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as PostContentCodec from "../../src/messages/PostContentCodec.ts"
import * as PostHistoryCodec from "../../src/messages/PostHistoryCodec.ts"
import type { ReplicatedPost } from "../../src/messages/ReplicatedChange.ts"
import * as ContentAnswers from "../../src/posts/ContentAnswers.ts"
import * as RemoteContents from "../../src/posts/RemoteContents.ts"
import * as GossipFixture from "./GossipFixture.ts"

const picture: Media = {
  id: 7n as MediaId,
  stem: stemOf(7n, "0123456789abcdef".repeat(2)),
  extension: "jpg",
  original: { width: 640, height: 480 },
  small: { width: 400, height: 300 },
  blurhash: "LEHV6nWB2yk8pyo0adR*.7kCMdnj",
  description: "a rook",
  focus: { x: -0.1, y: 0.25 }
}

const stored = (change: ReplicatedPost, text: string): Post => ({
  id: change.id,
  author: change.author,
  authorNo: 1 as LocalNo,
  text,
  spoiler: "",
  sensitive: false,
  visibility: "public",
  language: "en",
  replyTo: null,
  replyToAuthor: null,
  repostOf: null,
  editedAt: null,
  version: change.version,
  likes: 0,
  reposts: 0,
  replies: 0,
  bookmarks: 0,
  pinned: false,
  app: null,
  mentions: [],
  media: [picture]
})

/** The east owns `changes`, and answers each request after `gate`. The west fetches them. */
const setup = (
  changes: ReadonlyArray<ReplicatedPost>,
  gate: Effect.Effect<void> = Effect.void,
  copyAgeMillis?: number
) =>
  Effect.gen(function*() {
    const links = LinksMemory.make(GossipFixture.names)
    const questions: Array<number> = []
    const east = yield* GossipFixture.make(links, 0, {
      postsOf: (ids) =>
        Effect.as(
          Effect.andThen(Effect.sync(() => void questions.push(ids.length)), gate),
          ids.map((id) =>
            changes.find((change) => change.id === id) ??
              { _tag: "Tombstone", id, author: id as never, deletedAt: Date.now() }
          )
        )
    })
    const posts = {
      byIds: (ids: ReadonlyArray<PostId>) =>
        Effect.succeed(
          changes.filter((change) => ids.includes(change.id)).map((change) => stored(change, `text ${change.version}`))
        )
    } as unknown as PostStore["Service"]
    yield* ContentAnswers.start(east, posts)
    const { apply, calls } = GossipFixture.applied()
    const made = yield* GossipFixture.make(links, 1, { apply })
    const west = copyAgeMillis === undefined ? made : { ...made, settings: { ...made.settings, copyAgeMillis } }
    return { calls, fetcher: yield* RemoteContents.make(west, GossipFixture.noListener), links, questions, west }
  })

const want = ({ id, version }: ReplicatedPost) => ({ id, version })

describe("contents of remote posts", () => {
  it.live("are requested from the owner once for many callers, and cached", () =>
    Effect.scoped(Effect.gen(function*() {
      const changes = [GossipFixture.post(0), GossipFixture.post(0)]
      const gate = yield* Deferred.make<void>()
      const { calls, fetcher, questions } = yield* setup(changes, Deferred.await(gate))
      const waiting = yield* Effect.forEach(
        Array.from({ length: 50 }),
        () => Effect.forkChild(fetcher.fetch(0, changes.map(want)))
      )
      yield* eventually(Effect.sync(() => questions.length), (n) => n > 0)
      const late = yield* Effect.forkChild(fetcher.fetch(0, [want(changes[1]!)]))
      yield* Deferred.succeed(gate, undefined)
      for (const fiber of waiting) {
        assert.deepStrictEqual((yield* Fiber.join(fiber)).map((copy) => typeof copy === "object" ? copy.text : copy), [
          "text 1",
          "text 1"
        ])
      }
      yield* Fiber.join(late)
      yield* fetcher.fetch(0, changes.map(want))
      assert.deepStrictEqual(questions, [2])
      assert.deepStrictEqual(calls, [])
    })))

  it.live("come with the announcement if it is unknown, or with the tombstone of a deleted post", () =>
    Effect.scoped(Effect.gen(function*() {
      const change = GossipFixture.post(0, { version: 3 })
      const deleted = GossipFixture.post(0)
      const { calls, fetcher, questions } = yield* setup([change])
      const fetched = yield* fetcher.fetch(0, [{ id: change.id, version: 0 }, want(deleted)])
      assert.deepInclude(fetched[0], { id: change.id, version: 3, text: "text 3", language: "en", media: [picture] })
      assert.strictEqual(fetched[1], "missing")
      assert.deepStrictEqual(calls.map((changes) => changes.map(({ _tag }) => _tag)), [["Post", "Tombstone"]])
      assert.deepStrictEqual(yield* fetcher.fetch(0, [want(deleted)]), ["missing"])
      assert.strictEqual(questions.length, 1)
    })))

  it.live("return `later` at once while the owner is unreachable, and arrive afterwards", () =>
    Effect.scoped(Effect.gen(function*() {
      const change = GossipFixture.post(0)
      const { fetcher, links, west } = yield* setup([change])
      links.cut("east", "west")
      assert.deepStrictEqual(yield* Effect.timeout(fetcher.fetch(0, [want(change)]), 2_900), ["later"])
      links.heal("east", "west")
      const fetched = yield* eventually(fetcher.fetch(0, [want(change)]), ([copy]) => typeof copy === "object", 20_000)
      assert.deepInclude(fetched[0], { text: "text 1" })
      assert.strictEqual(yield* west.copies.size, 1)
    })))

  it.live("of posts that were not requested are not cached, since another datacenter may own them", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const [own, others] = [GossipFixture.post(0), GossipFixture.post(1)]
      const east = yield* GossipFixture.make(links, 0)
      const contents = [own, others].map(({ id }) => ({
        id,
        version: 1,
        text: "said",
        spoiler: "",
        language: null,
        mentions: [],
        media: []
      }))
      yield* east.links.answer(
        "content",
        () => Effect.succeed(PostContentCodec.encodeOwnerAnswer("east", [], { contents, later: [] }))
      )
      const west = yield* GossipFixture.make(links, 1)
      const fetcher = yield* RemoteContents.make(west, GossipFixture.noListener)
      assert.deepStrictEqual(yield* fetcher.fetch(0, [want(own)]), [contents[0]!])
      assert.deepStrictEqual([...(yield* west.copies.get([own.id, others.id])).keys()], [own.id])
    })))

  it.live("are requested again if the cached copy is older than the announcement, and are not cached for old posts", () =>
    Effect.scoped(Effect.gen(function*() {
      const change = GossipFixture.post(0, { version: 2 })
      const { fetcher, west } = yield* setup([change])
      yield* west.copies.put([{
        id: change.id,
        version: 1,
        text: "old",
        spoiler: "",
        language: null,
        mentions: [],
        media: []
      }])
      assert.deepInclude((yield* fetcher.fetch(0, [{ id: change.id, version: 1 }]))[0], { text: "old" })
      assert.deepInclude((yield* fetcher.fetch(0, [want(change)]))[0], { text: "text 2" })

      const old = GossipFixture.post(0, { id: GossipFixture.idOf(0, Date.now() - 91 * 86_400_000) as PostId })
      const other = yield* setup([old])
      assert.deepInclude((yield* other.fetcher.fetch(0, [want(old)]))[0], { text: "text 1" })
      assert.strictEqual(yield* other.west.copies.size, 0)
    })))

  it.live("include the edit history, but none for posts that are deleted or hidden from the asker", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const [edited, deleted, hidden] = [GossipFixture.post(0), GossipFixture.post(0), GossipFixture.post(0)]
      const versions = Array.from({ length: 500 }, (_, n) => ({
        text: `text ${n} ${"x".repeat(1_000)}`,
        spoiler: "",
        sensitive: n === 1,
        at: 1_000 + n,
        media: n === 499 ? [picture] : [],
        poll: n === 498 ? ["yes", "no"] : null
      }))
      const east = yield* GossipFixture.make(links, 0, {
        postsOf: ([id]) =>
          Effect.succeed(
            id === edited.id
              ? [edited]
              : id === deleted.id
              ? [{ _tag: "Tombstone", id: deleted.id, author: deleted.author, deletedAt: 1 }]
              : []
          )
      })
      yield* ContentAnswers.start(east, { history: () => Effect.succeed(versions) } as unknown as PostStore["Service"])
      const west = yield* GossipFixture.make(links, 1)
      const ask = (id: PostId) =>
        Effect.map(
          west.links.ask("east", "history", PostHistoryCodec.encodeRequest(id), 3_000),
          PostHistoryCodec.decodeAnswer
        )
      const history = yield* ask(edited.id)
      // The answer has as many versions as fit, up to the current one.
      assert.isAbove(history.length, 250)
      assert.deepStrictEqual(history, versions.slice(-history.length))
      assert.deepStrictEqual([yield* ask(deleted.id), yield* ask(hidden.id)], [[], []])
    })))
})
