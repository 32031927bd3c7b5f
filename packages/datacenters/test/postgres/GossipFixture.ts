/**
 * Datacenters for replication tests: each has its own database on one server, and the tests carry the changes between
 * them.
 */
import { assert } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { PostDraft } from "@rookery/domain/posts/Post"
import { type AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import * as AllStores from "@rookery/store/db/AllStores"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { type RelationChange, RelationStore } from "@rookery/store/relations/RelationStore"
import * as ReusedDatabases from "@rookery/testkit/databases/ReusedDatabases"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import { inject } from "vitest"
import * as Datacenters from "../../src/Datacenters.ts"
import type { AppliedChanges } from "../../src/gossip/GossipStore.ts"
import * as GossipStore from "../../src/gossip/GossipStore.ts"
import { ownershipViolation, type ReplicatedChange } from "../../src/messages/ReplicatedChange.ts"
import * as Database from "./Database.ts"

const names = ["north", "south", "west"] as const

/** Each datacenter has ten machine ids: 10 to 19, 20 to 29, 30 to 39. */
export const topology = (own: number): Datacenters.Datacenters =>
  Datacenters.make(
    names.map((name, i) => ({ name, machines: { first: 10 * (i + 1), last: 10 * (i + 1) + 9 } })),
    names[own]!
  )

export const tombstoneMillis = 40 * 86_400_000

let sequence = 0

/** Returns a new id of a datacenter. */
export const idOf = (datacenter: number, at = Date.now()): bigint => {
  sequence++
  return Snowflake.make(at + Math.floor(sequence / 4096), 10 * (datacenter + 1) + 1, sequence % 4096)
}

type Stores = Layer.Success<ReturnType<typeof Database.makeLayer>> | GossipStore.GossipStore

export interface Datacenter {
  readonly number: number
  readonly run: <A, E>(effect: Effect.Effect<A, E, Stores>) => Effect.Effect<A, E>
}

const gossipStore = (number: number) =>
  GossipStore.layer({ datacenters: topology(number), shardOf: () => 7, tombstoneMillis })

/** Replication changes the schema, differently for each datacenter. So each reuses only its own databases. */
const lenders = names.map((_, number) => {
  const enable = (url: string) =>
    Effect.flatMap(GossipStore.GossipStore, (gossip) => gossip.enable).pipe(
      Effect.provide(Layer.provide(gossipStore(number), TestCluster.stores(url, "datacenter set-up")))
    )
  const create = Effect.tap(Effect.suspend(() => TestCluster.database(inject("postgresUrl"))), enable)
  return ReusedDatabases.make(create, { maxConnections: 8, applicationName: "datacenter tests" })
})

export const datacenter = (number: number) =>
  Effect.gen(function*() {
    const { pool } = yield* lenders[number]!
    const stores = Layer.fresh(Layer.provideMerge(AllStores.layer, pool))
    const context = yield* Layer.build(Layer.provideMerge(gossipStore(number), stores))
    const run: Datacenter["run"] = (effect) => Effect.provideContext(effect, context)
    return { number, run }
  })

/** Creates `count` datacenters. */
export const makeDatacenters = (count: 2 | 3) => Effect.forEach(Array.from({ length: count }, (_, i) => i), datacenter)

export const account = ({ number, run }: Datacenter, username: string, id = idOf(number) as AccountId) =>
  run(Database.account(username, id))

export const post = (
  { number, run }: Datacenter,
  author: AccountRow,
  draft: Partial<PostDraft> = {},
  id = idOf(number) as PostId
) =>
  run(Effect.gen(function*() {
    const posts = yield* PostStore
    const { version } = (yield* (yield* AuthorStore).load(author.id))!
    const [result] = yield* posts.publish([Database.row(id, author, version, draft)])
    return result!._tag === "Published" ? result!.post : yield* Effect.die(new Error(`not published: ${result!._tag}`))
  }))

/** Publishes many posts in a few transactions. Returns their ids in order. */
export const postMany = ({ number, run }: Datacenter, author: AccountRow, times: number, each: number) =>
  run(Effect.gen(function*() {
    const ids: Array<PostId> = []
    for (let i = 0; i < times; i++) {
      const { version } = (yield* (yield* AuthorStore).load(author.id))!
      const rows = Array.from({ length: each }, () => Database.row(idOf(number) as PostId, author, version))
      yield* (yield* PostStore).publish(rows)
      ids.push(...rows.map((row) => row.id))
    }
    return ids
  }))

export const follow = ({ run }: Datacenter, follower: AccountRow, followee: AccountRow, following = true) =>
  run(Database.follow(follower, followee, following))

export const changeRelation = ({ run }: Datacenter, own: AccountRow, other: AccountRow, change: RelationChange) =>
  run(Effect.gen(function*() {
    const { followVersion } = (yield* (yield* FollowStore).reader(own.id))!
    return yield* (yield* RelationStore).change({
      account: own.id,
      other: other.id,
      change,
      followVersion,
      claimMillis: 1_000
    })
  }))

/** Returns all outgoing changes of a datacenter with their destinations, and marks them as sent. */
export const takeOutgoing = (
  { run }: Datacenter
): Effect.Effect<ReadonlyArray<{ readonly destination: number; readonly change: ReplicatedChange }>, unknown> =>
  run(Effect.gen(function*() {
    const gossip = yield* GossipStore.GossipStore
    yield* gossip.replicateCounts(1_000)
    const batches = yield* gossip.nextBatches(10_000, 1_000)
    yield* gossip.acknowledgeBatches(batches.map((batch) => batch.id))
    return batches.flatMap((batch) => batch.changes.map((change) => ({ destination: batch.destination, change })))
  }))

/** Applies changes like a link between datacenters. The test fails if the origin may not send one of them. */
export const apply = (
  to: Datacenter,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>,
  confirmed = false
): Effect.Effect<AppliedChanges, unknown> => {
  for (const change of changes) assert.isUndefined(ownershipViolation(topology(to.number), origin, change))
  return to.run(Effect.flatMap(GossipStore.GossipStore, (gossip) => gossip.apply(origin, changes, confirmed)))
}

const roundsMax = 10

/** Replicates until no datacenter has outgoing changes. */
export const replicateAll = (all: ReadonlyArray<Datacenter>): Effect.Effect<void, unknown> =>
  Effect.gen(function*() {
    for (let round = 0; round < roundsMax; round++) {
      let sent = 0
      for (const from of all) {
        const changes = yield* takeOutgoing(from)
        sent += changes.length
        for (const to of all) {
          const own = changes.filter(({ destination }) => destination === -1 || destination === to.number)
          if (to !== from && own.length > 0) yield* apply(to, from.number, own.map(({ change }) => change))
        }
      }
      if (sent === 0) return
    }
    assert.fail(`there are still outgoing changes after ${roundsMax} rounds`)
  })

export const accountAt = ({ run }: Datacenter, account: { readonly id: AccountId }) =>
  run(Effect.map(Effect.flatMap(AccountStore, (accounts) => accounts.byIds([account.id])), ([row]) => row!))

export const relation = ({ run }: Datacenter, viewer: AccountRow, other: AccountRow) =>
  run(
    Effect.map(Effect.flatMap(RelationStore, (relations) => relations.between(viewer.id, [other.id])), ([row]) => row!)
  )
