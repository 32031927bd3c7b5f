/** Measures what a datacenter's own posts cost it with full batches: the likes of other datacenters, and repair. */
import type { Datacenters } from "@rookery/datacenters/Datacenters"
import { GossipStore } from "@rookery/datacenters/gossip/GossipStore"
import { listedKinds } from "@rookery/datacenters/gossip/RepairRanges"
import * as GossipMessage from "@rookery/datacenters/messages/GossipMessage"
import type { ReplicatedChange } from "@rookery/datacenters/messages/ReplicatedChange"
import * as Retention from "@rookery/datacenters/rows/Retention"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import { Array as Arrays, Duration, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { authorId, authorsEach, changesIn } from "./RemoteChanges.ts"

const likesEach = 3
/** As in a transaction of the applier, and in a scan of repair. */
const [likesAtOnce, scannedAtOnce] = [5_000, 20_000]

/** Inserts posts of the last hour, a millisecond apart, without announcing them. */
export const insert = Effect.fnUntraced(function*(count: number) {
  const sql = yield* SqlClient.SqlClient
  const first = Snowflake.make(Date.now() - 3_600_000, 1, 0)
  const posts = yield* sql.withTransaction(Effect.andThen(
    sql`SELECT set_config('rookery.quiet', 'on', true)`,
    sql<{ id: PostId }>`
      WITH own AS (SELECT id, no, row_number() OVER () - 1 AS place, count(*) OVER () AS people FROM accounts WHERE NOT remote)
      INSERT INTO posts (id, author, author_no, visibility, text)
      SELECT ${first}::bigint + (n << 22), own.id, own.no, 0, repeat('word ', 28)
      FROM generate_series(0, ${count - 1}::bigint) n JOIN own ON own.place = n % people ORDER BY n RETURNING id`
  ))
  yield* Autovacuum.withHousekeeping(sql, "ANALYZE")
  return posts.map(({ id }) => id)
})

const perSecond = <A, E, R>(count: number, work: Effect.Effect<A, E, R>): Effect.Effect<number, E, R> =>
  Effect.map(Effect.timed(work), ([took]) => Math.round(count / Duration.toSeconds(took)))

/** The time counts from the received bytes to the commit, with counters and notifications. */
export const likesPerSecond = Effect.fnUntraced(function*(topology: Datacenters, posts: ReadonlyArray<PostId>) {
  const [gossip, sql] = [yield* GossipStore, yield* SqlClient.SqlClient]
  // Only a sparse datacenter counts single likes, as new ones do by default.
  yield* Retention.raise(sql, 7 * 86_400_000)
  const likes = posts.flatMap((post, i) =>
    Arrays.makeBy(likesEach, (k): ReplicatedChange => {
      const account = authorId(1, (likesEach * i + k) % authorsEach)
      return { _tag: "Like", account, post, version: 1, active: true }
    })
  )
  const batches = Arrays.chunksOf(likes, likesAtOnce).map((some) => GossipMessage.pack(topology.names[1]!, some))
  const apply = (messages: ReadonlyArray<Uint8Array>) => gossip.apply(1, changesIn(topology, 1, messages))
  const rate = yield* perSecond(likes.length, Effect.forEach(batches, apply))
  const [row] = yield* sql<{ counted: number }>`SELECT sum(likes)::int AS counted FROM post_counts`
  return row!.counted === likes.length ? rate : yield* Effect.fail(new Error("likes were not counted"))
})

/** One scan gives the digests for all other datacenters. */
export const scannedPerSecond = Effect.fnUntraced(function*(posts: ReadonlyArray<PostId>) {
  const gossip = yield* GossipStore
  const scan = (ids: Arrays.NonEmptyArray<PostId>) =>
    Effect.forEach(
      listedKinds,
      (kind) =>
        gossip.scan([{ kind, from: ids[0], to: ids.at(-1)! + 1n, deletedAfter: 0, withFollowers: true }], scannedAtOnce)
    )
  return yield* perSecond(posts.length, Effect.forEach(Arrays.chunksOf(posts, scannedAtOnce), scan))
})
