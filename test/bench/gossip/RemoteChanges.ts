/** Makes the accounts of other datacenters, and announcements as a busy network sends them. */
import type { Datacenters } from "@rookery/datacenters/Datacenters"
import { GossipStore } from "@rookery/datacenters/gossip/GossipStore"
import * as GossipMessage from "@rookery/datacenters/messages/GossipMessage"
import type { ReplicatedChange } from "@rookery/datacenters/messages/ReplicatedChange"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import type * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export const authorsEach = 5_000
const readers = 1_000

/** Shares of authors with a follower in this datacenter, and of posts that are replies or reposts. */
const followedShare = 0.3
const replyShare = 0.3
const repostShare = 0.15

export const authorId = (origin: number, n: number) =>
  Snowflake.make(Date.UTC(2026, 0, 1) + n, 100 * origin + 1, 0) as AccountId

const profile = (origin: number, n: number): ReplicatedChange => ({
  _tag: "Account",
  id: authorId(origin, n),
  version: 1,
  username: `far_${origin}_${n}`,
  displayName: "",
  note: "",
  locked: false,
  bot: false,
  discoverable: true,
  fields: [],
  avatar: null,
  header: null,
  suspended: false,
  gone: false
})

const makeReaders = (sql: SqlClient.SqlClient) => sql`
    WITH made AS (
      INSERT INTO accounts (id, shard, username, username_key)
      SELECT ((i::bigint + 1000000) << 22) | (1 << 12), 1 + i % 127, 'own' || i, 'own' || i FROM generate_series(1, ${readers}) i
      RETURNING id, no
    ), authors AS (INSERT INTO authors (account, no) SELECT id, no FROM made)
    INSERT INTO readers (account) SELECT id FROM made`

/** Adds one local follower to each followed author. The number of followers does not affect an announcement. */
const makeFollowers = (sql: SqlClient.SqlClient, share: number) => sql`
    WITH chosen AS MATERIALIZED (
      SELECT w.account, w.no FROM authors w WHERE is_remote(w.account) AND (hashint8(w.account) & 1023) < ${
        Math.round(share * 1024)
      }
    ), own AS MATERIALIZED (SELECT id, no, shard, row_number() OVER () - 1 AS n FROM accounts WHERE NOT remote), edges AS (
      INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
      SELECT own.id, c.account, own.no, c.no, own.shard, true FROM chosen c JOIN own ON own.n = c.no % ${readers}
    )
    UPDATE authors SET followers = followers + 1 FROM chosen WHERE authors.account = chosen.account`

/** Inserts the accounts of all datacenters. */
export const insertPeople = (datacenters: Datacenters) =>
  Effect.gen(function*() {
    const gossip = yield* GossipStore
    const sql = yield* SqlClient.SqlClient
    for (let origin = 0; origin < datacenters.names.length; origin++) {
      if (origin === datacenters.own) continue
      yield* gossip.apply(origin, Array.from({ length: authorsEach }, (_, n) => profile(origin, n)))
    }
    yield* makeReaders(sql)
    yield* makeFollowers(sql, followedShare)
    yield* Autovacuum.withHousekeeping(sql, "ANALYZE")
  })

export const changesIn = (datacenters: Datacenters, origin: number, messages: ReadonlyArray<Uint8Array>) =>
  messages.flatMap((message) => {
    const decoded = GossipMessage.decode(datacenters, origin, message)
    return decoded._tag === "Changes" ? decoded.changes : []
  })

let minted = 0

/** Returns messages with `count` announcements. Each call makes new posts. */
export const announcements = (
  datacenters: Datacenters,
  origin: number,
  count: number,
  random: Seeded.Seeded
): ReadonlyArray<Uint8Array> => {
  const now = Date.now() - 60_000
  const facts = Array.from({ length: count }, (): ReplicatedChange => {
    minted++
    const id = Snowflake.make(now + (minted >> 4), 100 * origin + (minted & 15), minted & 4095) as PostId
    const other = Snowflake.make(now - 3_600_000 + random.int(3_000_000), 100 * origin + 2, random.int(4096)) as PostId
    const luck = random.next()
    const isReply = luck < replyShare
    const isRepost = !isReply && luck < replyShare + repostShare
    return {
      _tag: "Post",
      id,
      author: authorId(origin, random.int(authorsEach)),
      version: 1,
      visibility: 0,
      sensitive: false,
      replyTo: isReply ? other : null,
      replyToAuthor: isReply ? authorId(origin, 1) : null,
      repostOf: isRepost ? other : null,
      conversation: isReply ? other : null,
      editedAt: 0,
      mentions: [],
      tags: [],
      pictures: false
    }
  })
  return GossipMessage.pack(datacenters.names[origin]!, facts)
}
