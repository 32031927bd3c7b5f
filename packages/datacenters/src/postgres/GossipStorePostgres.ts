/** Replication between datacenters in Postgres. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { removeVotes } from "@rookery/store/accounts/AccountRemoval"
import { int2s, int8s, operation, storable, texts } from "@rookery/store/db/Statement"
import { removeReposts } from "@rookery/store/posts/PostChanges"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import type { Datacenters } from "../Datacenters.ts"
import { GossipStore, refusedBytesMax, type RefusedMessage } from "../gossip/GossipStore.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import { apply } from "./Apply.ts"
import { renewPolls, saveVotes } from "./ApplyPolls.ts"
import * as Outgoing from "./Outgoing.ts"
import * as Repair from "./Repair.ts"
import { addTexts, postsWithoutText } from "./SearchRemoteText.ts"
import { changeOf, pollKind, type Settings } from "./Settings.ts"

/** Maximum number of saved refused messages. */
const refusedMax = 1_000

/** Maximum number of tombstones that one sweep deletes. */
const sweptMax = 5_000

const makeRefused = (sql: SqlClient.SqlClient) => ({
  keep: (origin: string, reason: string, data: Uint8Array) =>
    Effect.asVoid(sql`
      WITH kept AS (
        INSERT INTO gossip_refused (origin, reason, data)
        VALUES (${storable(origin)}, ${storable(reason)}, ${data.subarray(0, refusedBytesMax)}) RETURNING id
      )
      DELETE FROM gossip_refused USING kept WHERE gossip_refused.id <= kept.id - ${refusedMax}::int`),
  list: (limit: number) =>
    Effect.map(
      sql<Omit<RefusedMessage, "at"> & { readonly at: Date }>`
        SELECT id, origin, reason, data, at FROM gossip_refused ORDER BY id DESC LIMIT ${limit}`,
      (rows) => rows.map((row): RefusedMessage => ({ ...row, at: row.at.getTime() }))
    )
})

const placeholders = (sql: SqlClient.SqlClient, after: AccountId | undefined, limit: number) =>
  Effect.map(
    sql<{ id: AccountId }>`
      SELECT id FROM accounts WHERE remote AND NOT gone AND left(username_key, 1) = '#' AND gossip_version = 0
        AND id > ${after ?? 0n} ORDER BY id LIMIT ${limit}`,
    (rows) => rows.map((row) => row.id)
  )

/** Keeps tombstones that have replies, since threads are found through them. */
const sweep = (sql: SqlClient.SqlClient, { tombstoneMillis }: Settings) =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
    const gone = yield* sql`
      WITH old AS MATERIALIZED (
        SELECT id FROM posts p WHERE deleted_at < now() - ${BigInt(tombstoneMillis)} * interval '1 millisecond'
          AND NOT EXISTS (SELECT FROM posts r WHERE r.reply_to = p.id) ORDER BY deleted_at LIMIT ${sweptMax}
      ), unmentioned AS (
        DELETE FROM post_mentions m USING old WHERE m.post_id = old.id
      ), uncounted AS (
        DELETE FROM post_counts_elsewhere e USING old WHERE e.post_id = old.id
      ), unsummed AS (
        DELETE FROM post_counts c USING old WHERE c.post_id = old.id
      )
      DELETE FROM posts WHERE id = ANY(ARRAY(SELECT id FROM old)) AND deleted_at IS NOT NULL RETURNING 1`
    return gone.length
  }))

const enableOn = (sql: SqlClient.SqlClient, { machineOwners, names, own }: Datacenters) =>
  operation(
    "GossipStore.enable",
    Effect.asVoid(sql`SELECT gossip_enable(${texts(names)}, ${own}::smallint, ${int2s([...machineOwners])})`)
  )

/** Same as `GossipStore.enable`, for the migration command. */
export const enable = (datacenters: Datacenters) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => enableOn(sql, datacenters))

const repostsPerStep = 1_000

/**
 * Deletes this datacenter's reposts of posts that were deleted in another one. These deletions must be replicated, so
 * they run outside the transaction that turns replication off. If a crash prevents them, the repeated message or the
 * sweep makes up for it.
 */
const removeRepostsOfDeleted = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedChange>) =>
  Effect.gen(function*() {
    const ended = changes.flatMap((change) => change._tag === "Tombstone" ? [change.id] : [])
    if (ended.length === 0) return
    const reposted = yield* sql<{ id: PostId }>`
      SELECT DISTINCT post_id AS id FROM reposts WHERE post_id = ANY(${
        int8s(ended)
      }) AND NOT is_remote(account) ORDER BY 1`
    for (const { id } of reposted) {
      yield* Effect.repeat(sql.withTransaction(removeReposts(sql, id, repostsPerStep)), {
        while: (removed) => removed === repostsPerStep
      })
    }
  })

/**
 * Removes the votes of accounts that another datacenter deleted. Replication must be on, as above, to send the new
 * totals of our polls.
 */
const removeVotesOfGone = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedChange>) =>
  Effect.forEach(
    changes.filter((change) => change._tag === "Account").filter(({ gone }) => gone),
    ({ id }) => Effect.repeat(removeVotes(sql, id), { while: (removed) => removed > 0 }),
    { discard: true }
  )

const make = (settings: Settings) =>
  Effect.map(SqlClient.SqlClient, (sql): GossipStore["Service"] => {
    const { datacenters } = settings
    const refused = makeRefused(sql)
    return {
      enable: enableOn(sql, datacenters),
      replicateCounts: (limit) =>
        operation("GossipStore.replicateCounts", Outgoing.replicateCounts(sql, settings, limit)),
      nextBatches: (limit, batchesMax) =>
        operation("GossipStore.nextBatches", Outgoing.nextBatches(sql, limit, batchesMax)),
      acknowledgeBatches: (batches) =>
        operation("GossipStore.acknowledgeBatches", Outgoing.acknowledgeBatches(sql, batches)),
      backlog: operation("GossipStore.backlog", Outgoing.backlog(sql)),
      apply: (origin, changes, confirmed = false) =>
        operation(
          "GossipStore.apply",
          Effect.tap(
            apply(sql, settings, origin, changes, confirmed),
            () => Effect.andThen(removeRepostsOfDeleted(sql, changes), removeVotesOfGone(sql, changes))
          )
        ),
      placeholders: (after, limit) => operation("GossipStore.placeholders", placeholders(sql, after, limit)),
      saveRefused: (origin, reason, data) => operation("GossipStore.saveRefused", refused.keep(origin, reason, data)),
      refusedMessages: (limit) => operation("GossipStore.refusedMessages", refused.list(limit)),
      digest: (range, rowsMax) => operation("GossipStore.digest", Repair.digest(sql, range, rowsMax)),
      changes: (range, limit) => operation("GossipStore.changes", Repair.changes(sql, range, limit)),
      keys: (range, limit) => operation("GossipStore.keys", Repair.keys(sql, range, limit)),
      postsOf: (ids, asker) => operation("GossipStore.postsOf", Repair.postsOf(sql, ids, asker)),
      accountsOf: (ids) => operation("GossipStore.accountsOf", Repair.accountsOf(sql, ids)),
      renewPolls: (ids) =>
        operation(
          "GossipStore.renewPolls",
          Effect.map(renewPolls(sql, ids), (rows) => rows.map(({ payload }) => changeOf({ kind: pollKind, payload })))
        ),
      saveVotes: (votes) => operation("GossipStore.saveVotes", saveVotes(sql, votes)),
      postsWithoutText: (datacenter, since, limit) =>
        operation("GossipStore.postsWithoutText", postsWithoutText(sql, datacenter, since, limit)),
      addTexts: (contents, unknown) => operation("GossipStore.addTexts", addTexts(sql, contents, unknown)),
      sweep: operation("GossipStore.sweep", sweep(sql, settings))
    }
  })

/** Needs the `SqlClient` of a pool on a migrated database. */
export const layer = (settings: Settings) => Layer.effect(GossipStore, make(settings))
