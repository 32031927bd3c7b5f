/** People and operators who act in datacenters of this process, for tests that tell a fixed story. */
import type { GossipContext } from "@rookery/datacenters/gossip/GossipContext"
import { buckets, gossipKinds } from "@rookery/datacenters/gossip/GossipStore"
import { isPaged } from "@rookery/datacenters/gossip/RangePages"
import * as Registry from "@rookery/datacenters/identity/Registry"
import * as Rejoin from "@rookery/datacenters/rejoin/Rejoin"
import { others } from "@rookery/datacenters/Topology"
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { type AccountRow, AccountStore, type ProfileChange } from "@rookery/store/accounts/AccountStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { type RelationChange, RelationStore } from "@rookery/store/relations/RelationStore"
import * as Drafts from "@rookery/testkit/Drafts"
import { Effect, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { soon } from "../People.ts"
import * as Agree from "./Agree.ts"
import { type Datacenter, type Deployment, make } from "./Deployment.ts"

type Other = Pick<AccountRow, "id">

/** Answers questions about usernames until the datacenter stops, as its fronts would. */
export const serveUsernames = (at: Datacenter) =>
  at.run(Scope.provide(Registry.serve(at.running()!.replication), at.running()!.scope))

/** Starts three datacenters. They scan no old records and fetch no texts for search, which would only cost time. */
export const threeDatacenters = Effect.fnUntraced(function*(postgresUrl: string, repairMillis: number) {
  const deployment = yield* make({
    postgresUrl,
    seed: 1,
    datacenters: 3,
    gossip: { searchAgeMillis: 0, fastFullScanMillis: 60_000, repairMillis }
  })
  yield* Effect.forEach(deployment.all, serveUsernames)
  return { deployment, east: deployment.all[0]!, west: deployment.all[1]!, south: deployment.all[2]! }
})

/** The command `datacenters rejoin`, for `Datacenter.command`. */
export const rejoin = (context: GossipContext, more: Partial<Rejoin.Options> = {}) =>
  Effect.flatMap(
    ShardDirectory.make,
    ({ shardOf }) =>
      Rejoin.run(context, {
        others: others(context),
        waitMillis: 20_000,
        acceptOldBackup: false,
        shardOf,
        report: () => Effect.void,
        ...more
      })
  )

export const named = (at: Datacenter, username: string) =>
  at.run(Effect.flatMap(AccountStore, (accounts) => accounts.byUsername(username)))

export const postAt = (at: Datacenter, id: PostId) =>
  Effect.map(at.run(Effect.flatMap(PostStore, (posts) => posts.byIds([id]))), ([post]) => post)

export const query = (at: Datacenter, text: string) =>
  at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe<Record<string, unknown>>(text)))

/** The actions of an account in the datacenter that owns it. */
export const person = (at: Datacenter, { id, no }: AccountRow) => {
  const client = () => at.running()!.client
  return {
    id,
    at,
    post: (text: string, more: Partial<PostDraft> = {}) =>
      Effect.map(client().publish(id, randomUUID(), Drafts.draft(text, more)), (post) => post.id),
    edit: (post: PostId, text: string) =>
      client().edit(id, post, { text, spoiler: "", sensitive: false, language: null }),
    remove: (post: PostId) => client().remove(id, post),
    like: (post: PostId, liked = true) => client().setLike(id, post, liked),
    follow: (other: Other, following = true) => client().setFollow(id, other.id, following),
    block: (other: Other, blocked = true) => client().setBlock(id, other.id, blocked),
    mute: (other: Other) => client().setMute(id, other.id, true),
    change: (other: Other, change: RelationChange) =>
      at.run(Effect.gen(function*() {
        const { followVersion } = (yield* (yield* FollowStore).reader(id))!
        yield* (yield* RelationStore).change({ account: id, other: other.id, change, followVersion, claimMillis: 0 })
      })),
    update: (change: ProfileChange) => at.run(Effect.flatMap(AccountStore, (accounts) => accounts.update(id, change))),
    leave: at.run(Effect.flatMap(AccountStore, (accounts) => accounts.remove(id))),
    relation: (other: Other) =>
      Effect.map(
        at.run(Effect.flatMap(RelationStore, (relations) => relations.between(id, [other.id]))),
        ([row]) => row!
      ),
    home: Effect.suspend(() =>
      Effect.map(
        client().skeleton({ id, no }, { limit: 40, maxId: 0n, sinceId: 0n, minId: 0n }),
        (entries) => entries.map((entry) => String(entry.id))
      )
    )
  }
}

/** Reserves the name and creates the account. Fails with the field that is taken. */
export const signUp = (at: Datacenter, username: string, email = `${username}@example.org`) =>
  at.run(Effect.gen(function*() {
    const { client, replication } = at.running()!
    const id = AccountId.make(yield* (yield* IdSource).mint)
    const account = {
      id,
      shard: client.directory.shardOf(String(id)),
      username,
      email,
      passwordHash: `hash of ${username}`,
      admin: false
    }
    const made = yield* (yield* Registry.make(replication)).createAccount(account)
    return typeof made === "string" ? yield* Effect.fail(made) : person(at, made)
  }))

/** Fails if repair would find a difference. One that it cannot repair would raise an alert for ever. */
const sameDigests = Effect.fnUntraced(function*(origin: Datacenter, asker: Datacenter) {
  for (const kind of gossipKinds) {
    const byId = { kind, origin: origin.number, asker: asker.number, from: 0n, to: Snowflake.idMax, deletedAfter: 0 }
    const range = isPaged(byId) ? byId : { ...byId, to: buckets }
    const [own, copy] = yield* Effect.forEach(
      [origin, asker],
      (at) => at.running()!.replication.gossip.digest(range, 100_000)
    )
    if (own!.hash !== copy!.hash) {
      return yield* Effect.fail(new Error(`${asker.name} has other ${kind} of ${origin.name}`))
    }
  }
})

const hasSentAll = (at: Datacenter) =>
  Effect.filterOrFail(
    query(at, "SELECT FROM gossip_marks UNION ALL SELECT FROM gossip_outbox"),
    (rows) => rows.length === 0,
    () => new Error(`${at.name} has unsent changes`)
  )

/** Waits until the datacenters have sent everything, and have the same data and versions. */
export const agreed = (deployment: Deployment) =>
  soon(
    "the datacenters agree",
    Effect.gen(function*() {
      yield* Effect.forEach(deployment.all, hasSentAll)
      yield* Agree.check(deployment)
      for (const origin of deployment.all) {
        for (const asker of deployment.all) if (asker !== origin) yield* sameDigests(origin, asker)
      }
    })
  )
