import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/domain/notifications/Notification"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { streamEventKinds, StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import type { ReplicatedPost } from "../../src/messages/ReplicatedChange.ts"
import * as Tombstones from "../../src/postgres/Tombstones.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, apply, replicateAll, follow, post, takeOutgoing, makeDatacenters } = GossipFixture

const tasksOf = ({ run }: GossipFixture.Datacenter) =>
  run(
    Effect.map(
      Effect.flatMap(OutboxStore, (outbox) => outbox.claim(500, 60_000)),
      (rows) => rows.map((row) => row.task)
    )
  )

const postOf = ({ run }: GossipFixture.Datacenter, id: PostId) =>
  run(Effect.map(Effect.flatMap(PostStore, (posts) => posts.byIds([id])), ([found]) => found))

const notificationsOf = (
  { run }: GossipFixture.Datacenter,
  who: { readonly id: Parameters<typeof GossipFixture.accountAt>[1]["id"] }
) =>
  run(Effect.gen(function*() {
    const notifications = yield* NotificationStore
    const rows = yield* notifications.page(
      who.id,
      { kinds, from: undefined, includeFiltered: true },
      { before: undefined, after: undefined, limit: 40 }
    )
    return rows.map((row) => `${row.kind} ${row.object ?? ""}`.trim())
  }))

describe("replication of posts", () => {
  it.live("sends posts that arrive late to open streams once, and adds them to timelines that load from a snapshot", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const bob = yield* account(south!, "bob")
      yield* replicateAll([north!, south!])
      yield* follow(south!, bob, yield* GossipFixture.accountAt(south!, ann))
      yield* replicateAll([north!, south!])
      const hour = 3_600_000
      const from = yield* south!.run(Effect.flatMap(StreamEventStore, (events) => events.currentPosition))
      const late = yield* post(north!, ann, {}, GossipFixture.idOf(0, Date.now() - hour) as PostId)
      const hidden = yield* post(
        north!,
        ann,
        { visibility: "direct" },
        GossipFixture.idOf(0, Date.now() - hour) as PostId
      )
      const young = yield* post(north!, ann)
      yield* replicateAll([north!, south!])
      const afterSnapshot = [{ reader: bob.id, since: GossipFixture.idOf(0, Date.now() - hour / 2) }]
      const [window] = yield* south!.run(TimelineStore.use((timelines) => timelines.loadWindows(afterSnapshot, 10, 10)))
      assert.deepStrictEqual(EntryBytes.entriesOf(window!.entries).map(({ id }) => id), [young.id, late.id])
      const heard = (since: typeof from) =>
        south!.run(Effect.gen(function*() {
          const page = yield* (yield* StreamEventStore).after(bob.id, since, 100)
          return page.events.filter(({ kind }) => kind === streamEventKinds.update).map(({ id }) => id)
        }))
      const both = yield* Effect.repeat(heard(from), {
        until: (ids) => ids.length >= 2,
        schedule: Schedule.upTo(Schedule.spaced(20), { duration: 20_000 })
      })
      assert.sameMembers(both, [late.id, young.id])
      // A stream that resumes from before the post was written also finds it once.
      assert.sameMembers(yield* heard({ ...from, millis: from.millis - 2 * hour }), [late.id, young.id])
      assert.notInclude(both, hidden.id)
    })))

  it.live("stores a remote post without its text, adds it to timelines of followers, and creates one fan-out row", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const cat = yield* account(north!, "cat")
      const bob = yield* account(south!, "bob")
      yield* replicateAll([north!, south!])
      const remoteAnn = yield* GossipFixture.accountAt(south!, ann)
      assert.deepInclude(remoteAnn, { username: "ann", remote: true, shard: 7, disabledAt: null })
      assert.strictEqual((yield* follow(south!, bob, remoteAnn))._tag, "Changed")
      yield* replicateAll([north!, south!])
      yield* tasksOf(south!)
      const root = yield* post(north!, ann, { text: "far" })
      const reply = yield* post(north!, cat, { text: "answer", replyTo: root.id })
      yield* replicateAll([north!, south!])
      assert.deepInclude(yield* postOf(south!, root.id), {
        absent: true,
        text: "",
        version: 1,
        author: ann.id,
        authorNo: remoteAnn.no
      })
      assert.deepInclude(yield* postOf(south!, reply.id), { replyTo: root.id, replyToAuthor: ann.id })
      const tasks = yield* tasksOf(south!)
      assert.deepStrictEqual(tasks, [{ _tag: "Fanout", postId: root.id, replyTo: null, repostOf: null, visibility: 0 }])
      const page = yield* south!.run(
        Effect.flatMap(
          TimelineStore,
          (timelines) => timelines.homePage(bob.id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 })
        )
      )
      assert.deepStrictEqual(page.map((entry) => entry.id), [root.id])
      const [northSide, southSide] = yield* Effect.all(
        [north!, south!].map(({ run }) => run(Effect.flatMap(AuthorStore, (authors) => authors.load(ann.id))))
      )
      assert.deepStrictEqual([northSide!.followers, southSide!.followers], [0, 1])
      const [own] = yield* north!.run(Effect.flatMap(AuthorStore, (authors) => authors.followersOf([ann.id])))
      assert.strictEqual(own!.numbers.length, 0)
      assert.deepInclude(yield* GossipFixture.accountAt(north!, ann), { followers: 1, statuses: 1 })
      assert.deepInclude(yield* GossipFixture.accountAt(south!, ann), { followers: 1, statuses: 1 })
    })))

  it.live("accepts edits and deletions only from the owner", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const { id } = yield* post(north!, ann)
      const sent = yield* takeOutgoing(north!)
      const changes = sent.map(({ change }) => change)
      yield* apply(south!, 0, changes)
      assert.isUndefined(yield* south!.run(Effect.flatMap(PostStore, (posts) => posts.remove(id))))
      const change = { text: "mine", spoiler: "", sensitive: true, language: null }
      assert.isUndefined(yield* south!.run(Effect.flatMap(PostStore, (posts) => posts.edit(id, 1, change))))
      yield* north!.run(Effect.flatMap(PostStore, (posts) => posts.edit(id, 1, change)))
      yield* replicateAll([north!, south!])
      assert.deepInclude(yield* postOf(south!, id), { version: 2, sensitive: true, text: "" })
      yield* north!.run(Effect.flatMap(PostStore, (posts) => posts.remove(id)))
      yield* replicateAll([north!, south!])
      assert.isUndefined(yield* postOf(south!, id))
      const { sources: _, ...late } = yield* apply(south!, 0, changes)
      assert.deepStrictEqual(late, {
        unknownOldPosts: [],
        unknownAccounts: [],
        changedPosts: [],
        liveEvents: [],
        relationsChanged: [],
        hasOutboxRows: false
      })
      assert.isUndefined(yield* postOf(south!, id))
      assert.deepStrictEqual((yield* tasksOf(south!)).map((task) => task._tag), ["Edited", "Removed"])
    })))

  it.live("ignores an announcement that arrives after the tombstone", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const { id } = yield* post(north!, ann)
      yield* north!.run(Effect.flatMap(PostStore, (posts) => posts.remove(id)))
      for (const { change } of (yield* takeOutgoing(north!)).toReversed()) yield* apply(south!, 0, [change])
      assert.isUndefined(yield* postOf(south!, id))
      assert.deepStrictEqual(yield* south!.run(Effect.flatMap(PostStore, (posts) => posts.deletedAmong([id]))), [id])
    })))

  it.live("notifies people of mentions, replies and reposts once, also if the author becomes known later", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const bob = yield* account(south!, "bob")
      const own = yield* post(south!, bob)
      yield* replicateAll([south!, north!].toReversed())
      yield* apply(north!, 1, (yield* takeOutgoing(south!)).map(({ change }) => change))
      const cat = yield* account(north!, "cat")
      const reply = yield* post(north!, cat, { replyTo: own.id, text: "@bob", mentions: ["bob"] })
      yield* post(north!, cat, { repostOf: own.id })
      yield* post(north!, ann, { text: "@bob", mentions: ["bob"], visibility: "direct" })
      const sent = (yield* takeOutgoing(north!)).map(({ change }) => change)
      const posts = sent.filter((change) => change._tag === "Post")
      const first = yield* apply(south!, 0, posts)
      assert.deepStrictEqual(first.unknownAccounts, [cat.id])
      assert.deepStrictEqual(yield* notificationsOf(south!, bob), [
        `mention ${posts.find((change) => change.author === ann.id)!.id}`
      ])
      yield* apply(south!, 0, sent)
      yield* apply(south!, 0, sent)
      const notifications = yield* notificationsOf(south!, bob)
      assert.sameMembers(notifications.slice(0, 2), [`mention ${reply.id}`, `reblog ${own.id}`])
      assert.strictEqual(notifications.length, 3)
      const [conversation, ...others] = yield* south!.run(
        Effect.flatMap(
          ConversationStore,
          (conversations) => conversations.list(bob.id, { before: undefined, after: undefined, limit: 10 })
        )
      )
      assert.deepStrictEqual([conversation?.people, others], [[ann.id], []])
      yield* replicateAll([north!, south!])
      assert.deepInclude(yield* postOf(south!, own.id), { replies: 1, reposts: 1 })
    })))

  it.live("does not notify the author of a parent when an old reply is edited", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const [ann, bob] = [yield* account(north!, "ann"), yield* account(south!, "bob")]
      yield* account(south!, "cat")
      const own = yield* post(south!, bob)
      yield* replicateAll([south!, north!])
      const recent = yield* post(north!, ann, { replyTo: own.id, text: "@cat", mentions: ["cat"] })
      const reply = (yield* takeOutgoing(north!)).map(({ change }) => change).find(({ _tag }) => _tag === "Post")
      const old = { ...reply, id: GossipFixture.idOf(0, Date.now() - 8 * 86_400_000) }
      yield* apply(south!, 0, [reply, { ...old, imported: true }])
      yield* apply(south!, 0, [{ ...old, version: 2 }])
      assert.strictEqual((yield* postOf(south!, old.id))?.version, 2)
      assert.deepStrictEqual(yield* notificationsOf(south!, bob), [`mention ${recent.id}`])
    })))

  it.live("sends direct posts only to the datacenters of mentioned people", () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(3)
      const [north, south, west] = all
      const ann = yield* account(north!, "ann")
      yield* account(south!, "bob")
      yield* replicateAll(all)
      const secret = yield* post(north!, ann, { text: "@bob", mentions: ["bob"], visibility: "direct" })
      yield* post(north!, ann, { text: "to myself", visibility: "direct" })
      const sent = (yield* takeOutgoing(north!)).filter(({ change }) => change._tag === "Post")
      assert.deepStrictEqual(sent.map(({ destination, change }) => [destination, (change as ReplicatedPost).id]), [[
        1,
        secret.id
      ]])
      const asked = (asker: number) =>
        north!.run(Effect.flatMap(GossipStore, (gossip) => gossip.postsOf([secret.id], asker)))
      assert.strictEqual((yield* asked(south!.number)).length, 1)
      assert.deepStrictEqual(yield* asked(west!.number), [])
    })))

  it.live("accepts an announcement that is older than the tombstones only if the owner confirms it", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north!, "ann")
      const at = Date.now() - GossipFixture.tombstoneMillis
      const [kept, gone] = [GossipFixture.idOf(0, at), GossipFixture.idOf(0, at)] as Array<PostId>
      yield* post(north!, ann, {}, kept)
      yield* post(north!, ann, {}, gone)
      const changes = (yield* takeOutgoing(north!)).map(({ change }) => change)
      yield* north!.run(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        yield* (yield* PostStore).remove(gone!)
        yield* sql`UPDATE posts SET deleted_at = deleted_at - interval '41 days' WHERE id = ${gone!}`
        assert.strictEqual(yield* (yield* GossipStore).sweep, 1)
        assert.deepStrictEqual(yield* (yield* PostStore).deletedAmong([gone!]), [])
      }))
      const { unknownOldPosts: unknownOld } = yield* apply(south!, 0, changes)
      assert.sameMembers([...unknownOld], [kept!, gone!])
      const answer = yield* north!.run(Effect.flatMap(GossipStore, (gossip) => gossip.postsOf(unknownOld, 1)))
      const confirmed = yield* apply(south!, 0, answer, true)
      assert.deepStrictEqual(confirmed.unknownAccounts, [])
      assert.deepInclude(yield* postOf(south!, kept!), { version: 1 })
      assert.isUndefined(yield* postOf(south!, gone!))
    })))

  it.live("the sweep of tombstones looks at a few each time, goes on after those with replies, and comes back", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north] = yield* makeDatacenters(2)
      yield* north!.run(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const first = GossipFixture.idOf(0, Date.now())
        // Five tombstones of one moment. The first four have replies.
        yield* sql.withTransaction(Effect.andThen(
          sql`SET LOCAL session_replication_role = replica`,
          sql`
          INSERT INTO posts (id, author, author_no, visibility, deleted_at, reply_to)
          SELECT ${first}::bigint + n, 1, 1, 0, CASE WHEN n <= 5 THEN now() - interval '1 day' END,
            CASE WHEN n > 5 THEN ${first}::bigint + n - 5 END FROM generate_series(1, 9) n`
        ))
        const sweep = Tombstones.makeSweep(sql, 1_000, 2)
        assert.deepStrictEqual(yield* Effect.replicateEffect(sweep, 3), [0, 0, 1])
        yield* sql`UPDATE posts SET reply_to = NULL WHERE reply_to = ${first + 1n}`
        yield* sql`INSERT INTO clock_state (seen_at) VALUES (0) ON CONFLICT (single) DO UPDATE SET seen_at = 0`
        assert.strictEqual(yield* sweep, 0, "the clock has jumped")
        yield* sql`DELETE FROM clock_state`
        assert.strictEqual(yield* sweep, 1)
      }))
    })))
})
