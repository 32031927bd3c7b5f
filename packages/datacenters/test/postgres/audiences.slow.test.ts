import { assert, it } from "@effect/vitest"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { narrow } from "@rookery/store/posts/audience/Narrowing"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as ChangeSet from "../../src/postgres/ChangeSet.ts"
import { adoptPosts } from "../../src/rejoin/AdoptPosts.ts"
import { account, apply, follow, makeDatacenters, post, replicateAll, takeOutgoing } from "./GossipFixture.ts"

/** Ann is in the north, Bob and Dan are in the south. */
const withPeople = (story) => () =>
  Effect.scoped(Effect.gen(function*() {
    const all = yield* makeDatacenters(2)
    const [north, south] = all
    const [ann, bob, dan] = [yield* account(north, "ann"), yield* account(south, "bob"), yield* account(south, "dan")]
    yield* replicateAll(all)
    const [atNorth, atSouth] = yield* Effect.forEach(all, ({ run }) => run(SqlClient.SqlClient))
    const sent = Effect.map(
      takeOutgoing(north),
      (all) => all.map(({ change }) => change).findLast(({ _tag }) => _tag === "Post")
    )
    yield* Effect.gen(() => story({ all, ann, atNorth, atSouth, bob, dan, north, sent, south }))
  }))

it.live(
  "a large audience of a remote post or edit is notified after the transaction that applies it",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(2)
      const [north, south] = all
      const star = yield* account(north, "star")
      const fans = yield* Effect.forEach(Arrays.range(1, 201), (n) => account(south, `fan${n}`))
      yield* replicateAll(all)
      const [sql, outbox] = yield* south.run(Effect.all([SqlClient.SqlClient, OutboxStore]))
      const notifiesAll = Effect.gen(function*() {
        yield* replicateAll(all)
        assert.isEmpty(yield* sql`SELECT FROM notifications`)
        yield* outbox.notifyNextSlice
        assert.lengthOf(yield* sql`DELETE FROM notifications RETURNING 1`, fans.length)
      })

      for (const fan of fans) yield* follow(south, fan, star)
      yield* sql`UPDATE follows SET notify = true`
      const { id } = yield* post(north, star)
      yield* notifiesAll

      for (const fan of fans) yield* post(south, fan, { repostOf: id })
      yield* (yield* north.run(PostStore)).edit(id, 1, {
        text: "edited",
        spoiler: "",
        sensitive: false,
        language: null
      })
      yield* notifiesAll
    })),
  120_000
)

it.live(
  "older versions do not undo a narrowing that has reached the row before them",
  withPeople(function*({ ann, atNorth, atSouth, north, sent, south }) {
    const { id } = yield* post(north, ann, { text: "@bob", mentions: ["bob"] })
    const first = yield* sent
    const tagged = { ...first, version: 2, tags: ["late"] }
    const narrowedTo = (target) => Effect.andThen(narrow(atNorth, ann.id, [id], target, false), sent)
    const [forFollowers, onlyMe] = (yield* Effect.forEach(["private", "only_me"], narrowedTo))
      .map((change) => ({ ...change, version: change.version + 1 }))
    yield* apply(south, 0, [first])
    yield* (yield* south.run(GossipStore)).apply(0, [], false, [], undefined, [onlyMe])
    for (const change of [tagged, forFollowers, onlyMe]) {
      yield* apply(south, 0, [change])
      assert.deepStrictEqual(
        yield* atSouth`SELECT version, visibility, parts -> 'onlyMe' AS "onlyMe" FROM posts`,
        [{ version: change === onlyMe ? 4 : 1, visibility: 3, onlyMe: true }]
      )
      assert.isEmpty(
        yield* atSouth`SELECT FROM post_mentions UNION ALL SELECT FROM conversations UNION ALL SELECT FROM post_tags`
      )
    }
  })
)

it.live(
  "a comment whose root has no row here notifies only the followers of the root's author",
  withPeople(function*({ all, ann, atSouth, bob, dan, north, sent, south }) {
    const jo = yield* account(north, "jo")
    yield* follow(north, jo, ann)
    yield* follow(south, bob, ann)
    yield* replicateAll(all)
    const root = yield* post(north, ann, { visibility: "private" })
    const groupMentions = [bob, dan].map(({ id, username }) => ({ id: String(id), username }))
    const parts = PartsBlob.ofJson({ commentOn: String(root.id), groupMentions })
    yield* post(north, jo, { visibility: "direct", replyTo: root.id, parts })
    yield* apply(south, 0, [yield* sent])
    assert.deepStrictEqual(yield* atSouth`SELECT account FROM notifications`, [{ account: bob.id }])
  })
)

it.live(
  "a rejoin repeats a narrowing, and takes it for no edit",
  withPeople(function*({ ann, atNorth, north, sent }) {
    const edited = { version: 3, editedAt: Date.UTC(2026, 0) }
    // The first copy was narrowed ahead of its version.
    for (const [copy, version, outcomes] of [
      [{ version: 1 }, 2, []],
      [{ version: 2 }, 2, []],
      [{ ...edited, version: 2 }, 4, ["editsRecovered"]],
      [edited, 4, ["editsRecovered"]]
    ]) {
      const { id } = yield* post(north, ann)
      const copies = ChangeSet.make([{ ...yield* sent, visibility: 2, narrowed: 0, ...copy }])
      const contents = new Map([[id, { text: "hello", media: [] }]])
      assert.deepStrictEqual(yield* north.run(adoptPosts(atNorth, copies, () => Effect.succeed(contents))), outcomes)
      assert.include(yield* sent, { id, version, visibility: 2, editedAt: copy.editedAt ?? 0 })
    }
  })
)
