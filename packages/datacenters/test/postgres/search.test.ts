import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as SearchQuery from "@rookery/domain/search/SearchQuery"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { eventuallyAnswers } from "@rookery/testkit/runner/Indexing"
import { Effect } from "effect"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as PostContent from "../../src/posts/PostContent.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, replicateAll, follow, post, makeDatacenters } = GossipFixture

const edit = ({ run }: GossipFixture.Datacenter, id: PostId, text: string) =>
  run(Effect.gen(function*() {
    const posts = yield* PostStore
    const [known] = yield* posts.byIds([id])
    yield* posts.edit(id, known!.version, { text, spoiler: "", sensitive: false, language: null })
  }))

const wanted = ({ run }: GossipFixture.Datacenter) =>
  run(
    Effect.map(
      Effect.flatMap(GossipStore, (gossip) => gossip.postsWithoutText(0, 0n, 100)),
      (hits) => hits.map(({ id }) => id)
    )
  )

/** Returns the texts of posts, as their owner sends them. */
const contentsOf = ({ run }: GossipFixture.Datacenter, ids: ReadonlyArray<PostId>) =>
  run(Effect.map(Effect.flatMap(PostStore, (posts) => posts.byIds(ids)), (found) => found.map(PostContent.ofPost)))

const addTexts = (
  { run }: GossipFixture.Datacenter,
  contents: ReadonlyArray<PostContent.PostContent>,
  unknown: ReadonlyArray<PostId> = []
) => run(Effect.flatMap(GossipStore, (gossip) => gossip.addTexts(contents, unknown)))

/** Returns the first matches, newest first. */
const found = (viewer: AccountRow, text: string) =>
  Effect.gen(function*() {
    const conditions = SearchQuery.parse(text).terms.filter((term) => term.kind !== "from")
    const bounds = { above: 0n, below: Snowflake.idMax, upwards: false, limit: 10, millis: 8_000 }
    const { hits } = yield* (yield* SearchStore).posts({ conditions, viewer: viewer.id, ...bounds })
    return hits.map(({ id }) => id)
  })

const tagsOf = ({ run }: GossipFixture.Datacenter, prefix: string) =>
  run(Effect.flatMap(SearchStore, (search) => search.tags(prefix, 10)))

describe("search for remote posts", () => {
  it.live(
    "finds the words of the current version once they are fetched, and none of deleted posts",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const ann = yield* account(north, "ann")
        const bob = yield* account(south, "bob")
        yield* replicateAll([north, south])
        const [first, second] = [
          yield* post(north, ann, { text: "the rook #flies" }),
          yield* post(north, ann, { text: "a rook rests" })
        ]
        yield* replicateAll([north, south])
        // Hashtags are part of the announcement, so they are found at once.
        yield* south.run(eventuallyAnswers(found(bob, "#flies"), [first.id]))
        assert.deepStrictEqual(
          [yield* wanted(south), yield* south.run(found(bob, "rook"))],
          [[second.id, first.id], []]
        )
        assert.strictEqual(yield* addTexts(south, yield* contentsOf(north, [first.id, second.id])), 2)
        assert.deepStrictEqual(
          [yield* wanted(south), yield* south.run(found(bob, "rook"))],
          [[], [second.id, first.id]]
        )
        assert.deepStrictEqual(
          [yield* south.run(found(bob, "#flies")), yield* tagsOf(south, "fl")],
          [[first.id], ["flies"]]
        )

        const before = yield* contentsOf(north, [first.id])
        yield* edit(north, first.id, "the crow #walks")
        yield* replicateAll([north, south])
        yield* south.run(eventuallyAnswers(found(bob, "#walks"), [first.id]))
        assert.deepStrictEqual([yield* wanted(south), yield* south.run(found(bob, "rook"))], [[first.id], [second.id]])
        assert.strictEqual(yield* addTexts(south, before), 0)
        assert.strictEqual(yield* addTexts(south, yield* contentsOf(north, [first.id])), 1)
        assert.deepStrictEqual(yield* south.run(found(bob, "crow")), [first.id])
        assert.deepStrictEqual([yield* tagsOf(south, "fl"), yield* tagsOf(south, "wa")], [[], ["walks"]])

        const late = yield* contentsOf(north, [first.id])
        yield* north.run(Effect.flatMap(PostStore, (posts) => posts.remove(first.id)))
        yield* replicateAll([north, south])
        yield* south.run(eventuallyAnswers(found(bob, "crow"), []))
        assert.strictEqual(yield* addTexts(south, late), 0)
        assert.deepStrictEqual([yield* south.run(found(bob, "crow")), yield* tagsOf(south, "wa")], [[], []])
      })),
    60_000
  )

  it.live(
    "includes a post that arrives late, by an author without followers here",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const ann = yield* account(north, "ann")
        const bob = yield* account(south, "bob")
        yield* replicateAll([north, south])
        const young = yield* post(north, ann, { text: "a #rook of today" })
        yield* replicateAll([north, south])
        // The index has reached the present.
        yield* south.run(eventuallyAnswers(found(bob, "#rook"), [young.id]))
        const late = yield* post(
          north,
          ann,
          { text: "a #rook of an hour ago" },
          GossipFixture.idOf(0, Date.now() - 3_600_000) as PostId
        )
        yield* replicateAll([north, south])
        yield* south.run(eventuallyAnswers(found(bob, "#rook"), [young.id, late.id]))
        assert.sameMembers(yield* wanted(south), [young.id, late.id])
      })),
    60_000
  )

  it.live(
    "asks only for texts that somebody here may find, and not again for texts that the owner does not have",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const [ann, cat] = [yield* account(north, "ann"), yield* account(north, "cat")]
        const [bob, dan] = [yield* account(south, "bob"), yield* account(south, "dan")]
        yield* replicateAll([north, south])
        yield* follow(south, bob, yield* GossipFixture.accountAt(south, ann))
        yield* replicateAll([north, south])
        const read = yield* post(north, ann, { text: "for followers", visibility: "private" })
        yield* post(north, cat, { text: "for nobody here", visibility: "private" })
        const named = yield* post(north, cat, { text: "@dan hello", mentions: ["dan"], visibility: "direct" })
        yield* replicateAll([north, south])
        yield* south.run(
          eventuallyAnswers(
            Effect.map(
              Effect.flatMap(GossipStore, (gossip) => gossip.postsWithoutText(0, 0n, 100)),
              (hits) => hits.map(({ id }) => id)
            ),
            [named.id, read.id]
          )
        )
        yield* addTexts(south, yield* contentsOf(north, [read.id, named.id]))
        assert.deepStrictEqual(yield* south.run(found(bob, "followers")), [read.id])
        assert.deepStrictEqual(yield* south.run(found(dan, "followers")), [])
        assert.deepStrictEqual(
          [yield* south.run(found(bob, "hello")), yield* south.run(found(dan, "hello"))],
          [[], [named.id]]
        )
        const open = yield* post(north, cat, { text: "open" })
        yield* replicateAll([north, south])
        yield* south.run(
          eventuallyAnswers(
            Effect.map(
              Effect.flatMap(GossipStore, (gossip) => gossip.postsWithoutText(0, 0n, 100)),
              (hits) => hits.map(({ id }) => id)
            ),
            [open.id]
          )
        )
        assert.strictEqual(yield* addTexts(south, [], [open.id]), 0)
        assert.deepStrictEqual(yield* wanted(south), [])
      })),
    60_000
  )
})
