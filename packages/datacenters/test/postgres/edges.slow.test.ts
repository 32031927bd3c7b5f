import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/domain/notifications/Notification"
import ends from "@rookery/migrations/released/0030_ends"
import { type AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as GossipFixture from "./GossipFixture.ts"

const {
  account,
  apply,
  replicateAll,
  follow,
  post,
  changeRelation,
  relation,
  accountAt,
  takeOutgoing,
  makeDatacenters
} = GossipFixture

/** Creates Ann in the north and Bob in the south, and returns both accounts as each datacenter knows them. */
const pair = (locked = false) =>
  Effect.gen(function*() {
    const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
    const ann = yield* account(north, "ann")
    const bob = yield* account(south, "bob")
    if (locked) yield* north.run(Effect.flatMap(AccountStore, (accounts) => accounts.update(ann.id, { locked: true })))
    yield* replicateAll([north, south])
    return { north, south, ann, bob, remoteAnn: yield* accountAt(south, ann), remoteBob: yield* accountAt(north, bob) }
  })

const notificationsOf = ({ run }: GossipFixture.Datacenter, { id }: AccountRow) =>
  run(Effect.gen(function*() {
    const page = { before: undefined, after: undefined, limit: 40 }
    const rows = yield* (yield* NotificationStore).page(id, { kinds, from: undefined, includeFiltered: true }, page)
    return rows.map((row) => row.kind)
  }))

/** Inserts only the block, as versions before migration 0030 did. They did not end the follows. */
const blockOnly = ({ run }: GossipFixture.Datacenter, by: AccountRow, other: AccountRow) =>
  run(Effect.flatMap(SqlClient.SqlClient, (sql) =>
    sql.withTransaction(Effect.andThen(
      sql`SET LOCAL rookery.quiet = 'on'`,
      sql`INSERT INTO blocks (account, target, account_no, target_no) VALUES (${by.id}, ${other.id}, ${by.no}, ${other.no})`
    ))))

/** An operator at the terminal. */
const act = { by: null, reason: "" }

const numbers = (row: AccountRow) => [row.followers, row.following]

const like = ({ run }: GossipFixture.Datacenter, who: AccountRow, id: PostId, liked: boolean) =>
  run(Effect.flatMap(PostStore, (posts) => posts.setLikes([{ postId: id, account: who.id, liked }])))

describe("replication of follows, blocks and likes", () => {
  it.live("creates a follow at once in the follower's datacenter, and replicates it with counters and notification", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair()
      assert.strictEqual((yield* follow(south, bob, remoteAnn))._tag, "Changed")
      assert.isTrue((yield* relation(south, bob, remoteAnn)).following)
      yield* replicateAll([north, south])
      assert.isTrue((yield* relation(north, ann, remoteBob)).followedBy)
      assert.deepStrictEqual(yield* notificationsOf(north, ann), ["follow"])
      for (const at of [north, south]) {
        assert.deepStrictEqual(
          [numbers(yield* accountAt(at, ann)), numbers(yield* accountAt(at, bob))],
          [[1, 0], [0, 1]]
        )
      }
      yield* follow(south, bob, remoteAnn, false)
      yield* replicateAll([north, south])
      assert.isFalse((yield* relation(north, ann, remoteBob)).followedBy)
      assert.deepStrictEqual(yield* notificationsOf(north, ann), [])
      for (const at of [north, south]) {
        assert.deepStrictEqual(
          [numbers(yield* accountAt(at, ann)), numbers(yield* accountAt(at, bob))],
          [[0, 0], [0, 0]]
        )
      }
    })))

  it.live("sends a request to a locked account, and replicates the answer to the follower's datacenter", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair(true)
      assert.strictEqual((yield* follow(south, bob, remoteAnn))._tag, "Requested")
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(north, ann, remoteBob), { requestedBy: true, followedBy: false })
      assert.deepStrictEqual(yield* notificationsOf(north, ann), ["follow_request"])
      assert.strictEqual(
        (yield* changeRelation(north, ann, remoteBob, { _tag: "Answer", accepted: false }))._tag,
        "Changed"
      )
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { requested: false, following: false })
      yield* follow(south, bob, remoteAnn)
      yield* replicateAll([north, south])
      yield* south.run(Effect.flatMap(OutboxStore, (outbox) => outbox.claim(500, 60_000)))
      assert.strictEqual(
        (yield* changeRelation(north, ann, remoteBob, { _tag: "Answer", accepted: true }))._tag,
        "Changed"
      )
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { requested: false, following: true })
      assert.deepInclude(yield* relation(north, ann, remoteBob), { requestedBy: false, followedBy: true })
      const tasks = yield* south.run(Effect.flatMap(OutboxStore, (outbox) => outbox.claim(500, 60_000)))
      const [edge, windows] = ["Edge", "Relation"].map((tag) => tasks.find(({ task }) => task._tag === tag)?.task)
      assert.isTrue(edge?._tag === "Edge" && edge.edge.active && edge.edge.followee === ann.id)
      assert.isTrue(
        windows?._tag === "Relation" && windows.windows[0]!.reader === bob.id && windows.windows[0]!.following
      )
      yield* changeRelation(north, ann, remoteBob, { _tag: "RemoveFollower" })
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { requested: false, following: false })
      assert.deepStrictEqual(numbers(yield* accountAt(south, bob)), [0, 0])
    })))

  it.live("turns a follow into a request if the account was locked meanwhile, and unfollowing withdraws it", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair()
      yield* north.run(Effect.flatMap(AccountStore, (accounts) => accounts.update(ann.id, { locked: true })))
      assert.strictEqual((yield* follow(south, bob, remoteAnn))._tag, "Changed")
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { requested: true, following: false })
      assert.deepInclude(yield* relation(north, ann, remoteBob), { requestedBy: true, followedBy: false })
      yield* follow(south, bob, remoteAnn, false)
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(north, ann, remoteBob), { requestedBy: false, followedBy: false })
      assert.deepStrictEqual(yield* notificationsOf(north, ann), [])
    })))

  it.live("ends follows in both directions and both datacenters with a block, also a follow that is still on its way", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair()
      yield* follow(south, bob, remoteAnn)
      yield* follow(north, ann, remoteBob)
      yield* replicateAll([north, south])
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: true })
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), {
        blockedBy: true,
        following: false,
        followedBy: false
      })
      assert.strictEqual((yield* follow(south, bob, remoteAnn))._tag, "Blocked")
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: false })
      yield* replicateAll([north, south])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), {
        blockedBy: false,
        following: false,
        followedBy: false
      })
      yield* follow(south, bob, remoteAnn)
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: true })
      yield* replicateAll([south, north])
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: false })
      yield* replicateAll([south, north])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { blockedBy: false, following: false })
      assert.deepInclude(yield* relation(north, ann, remoteBob), { blocking: false, followedBy: false })
      for (const at of [north, south]) {
        assert.deepStrictEqual(
          [numbers(yield* accountAt(at, ann)), numbers(yield* accountAt(at, bob))],
          [[0, 0], [0, 0]]
        )
      }
    })))

  for (const made of ["now", "before the migration"] as const) {
    it.live(`ends a request with a block made ${made}, even if an earlier block by the other person still hid the request`, () =>
      Effect.scoped(Effect.gen(function*() {
        const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair(true)
        yield* changeRelation(south, bob, remoteAnn, { _tag: "Block", blocked: true })
        yield* replicateAll([north, south])
        yield* changeRelation(south, bob, remoteAnn, { _tag: "Block", blocked: false })
        assert.strictEqual((yield* follow(south, bob, remoteAnn))._tag, "Requested")
        const changes = (yield* takeOutgoing(south)).map(({ change }) => change)
        yield* apply(north, 1, changes.filter((change) => change._tag === "Follow"))
        if (made === "now") yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: true })
        else yield* Effect.andThen(blockOnly(north, ann, remoteBob), north.run(ends))
        yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: false })
        yield* apply(north, 1, changes)
        yield* replicateAll([north, south])
        assert.deepInclude(yield* relation(south, bob, remoteAnn), { requested: false, following: false })
        assert.deepInclude(yield* relation(north, ann, remoteBob), { requestedBy: false, followedBy: false })
      })))
  }

  it.live("ends a person's follow when they block the followee, even if the followee's block hid the follow", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair()
      yield* follow(south, bob, remoteAnn)
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: true })
      yield* apply(south, 0, (yield* takeOutgoing(north)).map(({ change }) => change))
      yield* changeRelation(south, bob, remoteAnn, { _tag: "Block", blocked: true })
      yield* changeRelation(south, bob, remoteAnn, { _tag: "Block", blocked: false })
      yield* changeRelation(north, ann, remoteBob, { _tag: "Block", blocked: false })
      yield* replicateAll([south, north])
      assert.deepInclude(yield* relation(south, bob, remoteAnn), { blockedBy: false, following: false })
      assert.deepInclude(yield* relation(north, ann, remoteBob), { blocking: false, followedBy: false })
    })))

  it.live("counts likes of a remote post once in every datacenter, and notifies its author", () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(3)
      const [north, south, west] = all as [GossipFixture.Datacenter, GossipFixture.Datacenter, GossipFixture.Datacenter]
      const ann = yield* account(north, "ann")
      const bob = yield* account(south, "bob")
      const cat = yield* account(west, "cat")
      const root = yield* post(north, ann)
      yield* replicateAll(all)
      yield* like(south, bob, root.id, true)
      yield* like(west, cat, root.id, true)
      yield* like(north, ann, root.id, true)
      yield* replicateAll(all)
      const likesAt = ({ run }: GossipFixture.Datacenter) =>
        run(Effect.map(Effect.flatMap(PostStore, (posts) => posts.byIds([root.id])), ([found]) => found?.likes))
      assert.deepStrictEqual(yield* Effect.all(all.map(likesAt)), [3, 3, 3])
      assert.deepStrictEqual(yield* notificationsOf(north, ann), ["favourite", "favourite"])
      yield* like(south, bob, root.id, false)
      yield* replicateAll(all)
      assert.deepStrictEqual(yield* Effect.all(all.map(likesAt)), [2, 2, 2])
      // "For you" knows the likes of its own people, and those of its own posts. Each is logged once.
      const loggedAt = ({ run }: GossipFixture.Datacenter) =>
        run(Effect.flatMap(
          SqlClient.SqlClient,
          (sql) => sql<{ kind: number }>`SELECT kind FROM engagements WHERE abs(kind) = 1 ORDER BY at`
        )).pipe(Effect.map((rows) => rows.map(({ kind }) => kind)))
      assert.deepStrictEqual(yield* Effect.all(all.map(loggedAt)), [[1, 1, 1, -1], [1, -1], [1]])
      assert.deepStrictEqual(yield* notificationsOf(north, ann), ["favourite"])
    })))

  it.live("hides a suspended account and deletes a removed one in every datacenter, and then frees its username", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, north, south } = yield* pair()
      yield* follow(south, bob, remoteAnn)
      yield* post(north, ann)
      yield* replicateAll([north, south])
      yield* north.run(Effect.flatMap(ModerationStore, (moderation) => moderation.setSuspended(ann.id, true, act)))
      yield* replicateAll([north, south])
      assert.isNumber((yield* accountAt(south, ann)).disabledAt)
      yield* north.run(Effect.flatMap(ModerationStore, (moderation) => moderation.setSuspended(ann.id, false, act)))
      yield* replicateAll([north, south])
      assert.isNull((yield* accountAt(south, ann)).disabledAt)
      assert.isFalse(yield* south.run(Effect.flatMap(AccountStore, (accounts) => accounts.remove(ann.id))))
      assert.isTrue(yield* north.run(Effect.flatMap(AccountStore, (accounts) => accounts.remove(ann.id))))
      const deletion = (yield* takeOutgoing(north)).map(({ change }) => change)
      assert.isTrue(yield* north.run(Effect.flatMap(AccountStore, (accounts) => accounts.freeUsername("ann"))))
      const again = yield* account(north, "ann")
      yield* apply(south, 0, (yield* takeOutgoing(north)).map(({ change }) => change))
      const named = south.run(
        Effect.map(Effect.flatMap(AccountStore, (accounts) => accounts.byUsername("Ann")), (row) => row?.id)
      )
      assert.strictEqual(yield* named, ann.id)
      yield* apply(south, 0, deletion)
      assert.strictEqual(yield* named, again.id)
      assert.deepStrictEqual(numbers(yield* accountAt(south, bob)), [0, 0])
      const left = yield* south.run(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        return yield* sql`SELECT 1 FROM posts WHERE author = ${ann.id} AND deleted_at IS NULL`
      }))
      assert.deepStrictEqual(left, [])
    })))

  it.live("chooses the delivery mode by local followers, but shows the counters of the author's datacenter", () =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, bob, remoteAnn, remoteBob, north, south } = yield* pair()
      yield* follow(south, bob, remoteAnn)
      const cat = yield* account(south, "cat")
      yield* follow(south, cat, remoteAnn)
      const dan = yield* account(north, "dan")
      yield* follow(north, dan, ann)
      yield* follow(north, ann, remoteBob)
      yield* replicateAll([north, south])
      const local = (at: GossipFixture.Datacenter) =>
        at.run(Effect.flatMap(AuthorStore, (authors) => authors.load(ann.id)))
      assert.deepStrictEqual([(yield* local(north))?.followers, (yield* local(south))?.followers], [1, 2])
      for (const at of [north, south]) assert.deepStrictEqual(numbers(yield* accountAt(at, ann)), [3, 1])
      const totals = yield* south.run(Effect.flatMap(AccountStore, (accounts) => accounts.totals))
      assert.strictEqual(totals.accounts, 2)
      assert.strictEqual((yield* south.run(Effect.flatMap(GossipStore, (gossip) => gossip.backlog))).rows, 0)
    })))
})
