import { assert, describe, it } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/domain/notifications/Notification"
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { sweep } from "@rookery/store/db/Sweep"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { ReplicatedBlock, ReplicatedPost, ReplicatedTombstone } from "../../src/messages/ReplicatedChange.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, apply, post, replicateAll, makeDatacenters } = GossipFixture

interface Person {
  readonly id: AccountId
}

const newId = () => GossipFixture.idOf(0) as PostId

const direct = (
  id: PostId,
  author: Person,
  mentions: ReadonlyArray<Person>,
  thread: PostId | null = null
): ReplicatedPost => ({
  _tag: "Post",
  id,
  author: author.id,
  version: 1,
  visibility: 3,
  sensitive: false,
  replyTo: thread,
  replyToAuthor: null,
  repostOf: null,
  conversation: thread,
  editedAt: 0,
  mentions: mentions.map((person) => person.id),
  tags: [],
  pictures: false
})

const block = (account: Person, target: Person, version: number): ReplicatedBlock => ({
  _tag: "Block",
  account: account.id,
  target: target.id,
  version,
  active: version % 2 === 1
})

const tombstone = (id: PostId, author: Person): ReplicatedTombstone => ({
  _tag: "Tombstone",
  id,
  author: author.id,
  deletedAt: Date.now()
})

/** Returns the last post of each conversation of a person, and all their direct posts, newest first. */
const talksOf = ({ run }: GossipFixture.Datacenter, who: Person) =>
  run(Effect.gen(function*() {
    const conversations = yield* ConversationStore
    const rows = yield* conversations.list(who.id, { before: undefined, after: undefined, limit: 10 })
    const posts = yield* conversations.posts(who.id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 10 })
    return { last: rows.map((row) => row.lastPost), posts }
  }))

/** Creates Ann and Cat in the north, and Bob and Dan in the south. Both datacenters know all of them. */
const people = Effect.gen(function*() {
  const [north, south] = yield* makeDatacenters(2)
  const [ann, cat] = [yield* account(north!, "ann"), yield* account(north!, "cat")]
  const [bob, dan] = [yield* account(south!, "bob"), yield* account(south!, "dan")]
  yield* replicateAll([north!, south!])
  return { ann, bob, cat, dan, here: south! }
})

describe("replication of direct posts", () => {
  it.live("adds a person who was blocked by the author to the same conversation as the others later", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, dan, here } = yield* people
      const id = newId()
      yield* apply(here, 0, [block(ann, dan, 1)])
      yield* apply(here, 0, [direct(id, ann, [bob, dan])])
      assert.deepStrictEqual(yield* talksOf(here, dan), { last: [], posts: [] })
      yield* apply(here, 0, [block(ann, dan, 2)])
      for (const who of [bob, dan]) assert.deepStrictEqual(yield* talksOf(here, who), { last: [id], posts: [id] })
    })))

  it.live("adds only the posts that a person may see, and the others when the block ends", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, cat, here } = yield* people
      const [first, second] = [newId(), newId()]
      yield* apply(here, 0, [block(cat, bob, 1)])
      yield* apply(here, 0, [direct(first, ann, [bob, cat]), direct(second, cat, [ann, bob], first)])
      assert.deepStrictEqual(yield* talksOf(here, bob), { last: [first], posts: [first] })
      yield* apply(here, 0, [block(cat, bob, 2)])
      assert.deepStrictEqual(yield* talksOf(here, bob), { last: [second], posts: [second, first] })
    })))

  it.live("never delivers or notifies of the messages that somebody has missed by leaving the chat", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, cat, here } = yield* people
      const [first, missed, whileBlocked] = [newId(), newId(), newId()]
      const toAll = (id: PostId) => direct(id, ann, [bob, cat], id === first ? null : first)
      const query = { before: undefined, after: undefined, limit: 10 }
      yield* apply(here, 0, [toAll(first)])
      yield* here.run(
        ConversationStore.use((conversations) =>
          Effect.flatMap(conversations.list(bob.id, query), ([chat]) => conversations.leave(bob.id, chat!.id))
        )
      )
      yield* apply(here, 0, [toAll(missed)])
      yield* apply(here, 0, [block(ann, bob, 1)])
      yield* apply(here, 0, [toAll(whileBlocked)])
      const back = yield* post(here, bob, { text: "@ann @cat", mentions: ["ann", "cat"], visibility: "direct" })
      yield* here.run(
        SqlClient.SqlClient.use((sql) =>
          sql`UPDATE notifications SET created_at = now() - interval '91 days' WHERE object <> ${first}`
        )
      )
      yield* here.run(sweep({ notificationDays: 90 }))

      yield* apply(here, 0, [block(ann, bob, 2)])
      // An edit loses the name of a suspended member.
      yield* apply(here, 0, [{ ...toAll(missed), mentions: [bob.id], version: 2 }])
      assert.sameMembers((yield* talksOf(here, bob)).posts, [back.id, first])
      const filter = { kinds, from: undefined, includeFiltered: true }
      const notified = yield* here.run(NotificationStore.use((store) => store.page(bob.id, filter, query)))
      assert.deepStrictEqual(notified.map(({ object }) => object), [first])
    })))

  it.live("makes the newest remaining post the last one when newer posts are deleted together", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, here } = yield* people
      const [first, second, third] = [newId(), newId(), newId()]
      yield* apply(here, 0, [
        direct(first, ann, [bob]),
        direct(second, ann, [bob], first),
        direct(third, ann, [bob], first)
      ])
      yield* apply(here, 0, [tombstone(second, ann), tombstone(third, ann)])
      assert.deepStrictEqual(yield* talksOf(here, bob), { last: [first], posts: [first] })
    })))

  it.live("makes the newest remaining post the last one when newer posts mention other people after an edit", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, dan, here } = yield* people
      const [first, second, third] = [newId(), newId(), newId()]
      yield* apply(here, 0, [
        direct(first, ann, [bob]),
        direct(second, ann, [bob], first),
        direct(third, ann, [bob], first)
      ])
      yield* apply(here, 0, [second, third].map((id) => ({ ...direct(id, ann, [dan], first), version: 2 })))
      assert.deepStrictEqual(yield* talksOf(here, bob), { last: [first], posts: [first] })
      assert.deepStrictEqual(yield* talksOf(here, dan), { last: [third], posts: [third, second] })
    })))
})
