import { assert, describe, it } from "@effect/vitest"
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect } from "effect"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import type { ReplicatedChange } from "../../src/messages/ReplicatedChange.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, apply, replicateAll, post, takeOutgoing, makeDatacenters } = GossipFixture

const newest = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }

const timeline = ({ run }: GossipFixture.Datacenter, name: string, onlyMedia = false) =>
  run(Effect.flatMap(PublicTimelineStore, (publicTimelines) => publicTimelines.page(name, { ...newest, onlyMedia })))

const taggedBy = ({ run }: GossipFixture.Datacenter, author: AccountId, tag: string) =>
  run(
    Effect.flatMap(
      PublicTimelineStore,
      (publicTimelines) =>
        publicTimelines.authorTagPage(author, tag, {
          ...newest,
          excludeReplies: false,
          excludeReposts: false,
          includePrivate: true
        })
    )
  )

const edit = ({ run }: GossipFixture.Datacenter, id: PostId, version: number, text: string) =>
  run(
    Effect.flatMap(
      PostStore,
      (posts) => posts.edit(id, version, { text, spoiler: "", sensitive: false, language: null })
    )
  )

const remove = ({ run }: GossipFixture.Datacenter, id: PostId) =>
  run(Effect.flatMap(PostStore, (posts) => posts.remove(id)))

const trending = ({ run }: GossipFixture.Datacenter) =>
  run(Effect.gen(function*() {
    const trends = yield* TrendStore
    yield* trends.refresh(Date.now() + 1_000, { everyMillis: 0, halfLifeMillis: 3_600_000, accountsMin: 1 })
    return (yield* trends.tags).map(({ tag }) => tag).toSorted()
  }))

const stemOf = (id: bigint) => Media.stemOf(id, "0123456789abcdef".repeat(2))

/** Creates a stored picture for a post. */
const picture = ({ number, run }: GossipFixture.Datacenter, owner: AccountId) =>
  run(Effect.gen(function*() {
    const attachments = yield* AttachmentStore
    const id = GossipFixture.idOf(number) as MediaId
    const size = { width: 30, height: 20 }
    const shown: Media.Media = {
      id,
      stem: stemOf(id),
      extension: "webp",
      original: size,
      small: size,
      blurhash: "L",
      description: null,
      focus: null
    }
    yield* attachments.reserve({
      id,
      account: owner,
      purpose: "post",
      objects: [Media.keyOf(shown.stem, "original", "webp")],
      media: shown
    })
    yield* attachments.markStored(id)
    return id
  }))

describe("hashtags of remote posts", () => {
  it.live("appear in hashtag timelines like local ones, change with edits, and disappear with the post", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const [first, second] = [
        yield* post(north!, ann, { text: "#Rook and #crow" }),
        yield* post(north!, ann, { text: "a #rook" })
      ]
      const hidden = yield* post(north!, ann, { text: "#rook for few", visibility: "private" })
      yield* post(north!, ann, { text: "nothing" })
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(yield* timeline(south!, "#rook"), [second.id, first.id])
      assert.deepStrictEqual(yield* timeline(south!, "#crow"), [first.id])
      assert.deepStrictEqual(yield* taggedBy(south!, ann.id, "rook"), [hidden.id, second.id, first.id])
      yield* edit(north!, first.id, 1, "a #jay")
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(
        [yield* timeline(south!, "#rook"), yield* timeline(south!, "#crow"), yield* timeline(south!, "#jay")],
        [[second.id], [], [first.id]]
      )
      yield* remove(north!, second.id)
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(yield* timeline(south!, "#rook"), [])
    })))

  it.live("lose their accents, which messages that release 0.1 queued still have", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      yield* replicateAll([north!, south!])
      const { id } = yield* post(north!, ann, { text: "#café #cafe #thé" })
      const queued = (yield* takeOutgoing(north!)).map(({ change }) =>
        change._tag === "Post" ? { ...change, tags: ["café", "cafe", "thé"] } : change
      )
      yield* apply(south!, north!.number, queued)
      assert.deepStrictEqual([yield* timeline(south!, "#cafe"), yield* timeline(south!, "#the")], [[id], [id]])
    })))

  it.live("count for trends like local ones, without deleted posts and suspended authors", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const people = yield* Effect.forEach(["ann", "bob", "cat"], (name) => account(north!, name))
      const posts = yield* Effect.forEach(people, (who) => post(north!, who, { text: "#rook #crow" }))
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(yield* trending(south!), ["crow", "rook"])
      yield* edit(north!, posts[0]!.id, 1, "#crow")
      yield* remove(north!, posts[1]!.id)
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(yield* trending(south!), ["crow"])
      yield* north!.run(
        Effect.flatMap(
          ModerationStore,
          (moderation) => moderation.setSuspended(people[2]!.id, true, { by: null, reason: "" })
        )
      )
      yield* replicateAll([north!, south!])
      assert.deepStrictEqual(yield* trending(south!), [])
    })))

  it.live("arrive with the owner's answer if the announcement was lost, and so do pictures", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      yield* replicateAll([north!, south!])
      const media = yield* picture(north!, ann.id)
      const [drawn, ended] = [
        yield* post(north!, ann, { text: "look #rook", media: [media] }),
        yield* post(north!, ann, { text: "#rook" })
      ]
      yield* remove(north!, ended.id)
      yield* takeOutgoing(north!)
      const range = { kind: "posts", origin: 0, asker: 1, from: 0n, to: drawn.id + 2n ** 40n, deletedAfter: 0 } as const
      const changes = yield* north!.run(Effect.flatMap(GossipStore, (gossip) => gossip.changes(range, 100)))
      const asked = yield* north!.run(Effect.flatMap(GossipStore, (gossip) => gossip.postsOf([drawn.id], 1)))
      assert.deepStrictEqual(asked, changes.filter((change) => change._tag === "Post"))
      yield* apply(south!, 0, changes)
      assert.deepStrictEqual(yield* timeline(south!, "#rook"), [drawn.id])
      assert.deepStrictEqual(yield* timeline(south!, "#rook", true), [drawn.id])
      assert.deepStrictEqual(yield* timeline(south!, "*", true), [drawn.id])
    })))

  it.live("cause one live event when a post arrives, changes or is deleted", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const bob = yield* account(south!, "bob")
      yield* replicateAll([north!, south!])
      /** The events without the author's number, which only posts with hashtags have. */
      const eventsOf = (changes: ReadonlyArray<ReplicatedChange>) =>
        Effect.map(apply(south!, 0, changes), ({ liveEvents }) =>
          liveEvents.map(({ authorNo, ...event }) => {
            assert.strictEqual(authorNo !== undefined, event.timelines.length > 0)
            return event
          }))
      const carry = Effect.flatMap(takeOutgoing(north!), (sent) => eventsOf(sent.map(({ change }) => change)))
      const { id } = yield* post(north!, ann, { text: "#rook" })
      const changes = (yield* takeOutgoing(north!)).map(({ change }) => change)
      assert.deepStrictEqual(yield* eventsOf(changes), [{
        id,
        kind: "update",
        timelines: ["*", "#rook"],
        recipients: []
      }])
      assert.deepStrictEqual(yield* eventsOf(changes), [])
      yield* edit(north!, id, 1, "#crow")
      assert.deepStrictEqual(yield* carry, [{ id, kind: "edit", timelines: ["*", "#crow"], recipients: [] }])
      yield* remove(north!, id)
      assert.deepStrictEqual(yield* carry, [{ id, kind: "delete", timelines: ["*", "#crow"], recipients: [] }])
      const direct = yield* post(north!, ann, { text: "@bob #rook", mentions: ["bob"], visibility: "direct" })
      assert.deepStrictEqual(yield* carry, [{ id: direct.id, kind: "update", timelines: [], recipients: [bob.id] }])
      // A tombstone names no recipients, and a runner that has restarted remembers none.
      yield* remove(north!, direct.id)
      assert.deepStrictEqual(yield* carry, [{ id: direct.id, kind: "delete", timelines: [], recipients: [bob.id] }])
    })))
})

describe("profile pictures of remote accounts", () => {
  it.live("are replicated when they are set and when they are removed", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      yield* replicateAll([north!, south!])
      const id = GossipFixture.idOf(0)
      const key = Media.keyOf(stemOf(id), "avatar", "webp")
      yield* north!.run(Effect.gen(function*() {
        const attachments = yield* AttachmentStore
        yield* attachments.reserve({
          id: id as MediaId,
          account: ann.id,
          purpose: "avatar",
          objects: [key],
          media: null
        })
        yield* attachments.markStored(id as MediaId)
        yield* attachments.setProfilePicture(ann.id, "avatar", { id: id as MediaId, key })
      }))
      yield* replicateAll([north!, south!])
      assert.deepInclude(yield* GossipFixture.accountAt(south!, ann), { avatar: key, header: null })
      yield* north!.run(
        Effect.flatMap(AttachmentStore, (attachments) => attachments.setProfilePicture(ann.id, "avatar", null))
      )
      yield* replicateAll([north!, south!])
      assert.deepInclude(yield* GossipFixture.accountAt(south!, ann), { avatar: null, header: null })
    })))
})
