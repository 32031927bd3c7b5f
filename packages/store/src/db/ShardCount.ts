/** Changes the number of shards of a database. Every account moves to the shard that its id has with the new number. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { shardCountSetting } from "./Migrate.ts"
import { int2s, int4s } from "./Statement.ts"

/** Accounts in one statement. */
const batchMax = 5_000

export interface ShardChange {
  readonly count: number
  /** Returns the new shard of an account, from 1 to `count`. */
  readonly shardOf: (id: AccountId) => number
  /** Advisory lock that every running server holds. */
  readonly lock: bigint
  readonly onProgress: (accountsDone: number, accounts: number) => void
}

interface Person {
  readonly id: AccountId
  readonly no: number
}

/**
 * Work that waits in the outbox names shards too. Its progress is dropped, so it starts again; repeated deliveries do
 * no harm.
 */
const moveOutbox = (sql: SqlClient.SqlClient) => {
  const shardOf = (no: string) => sql.literal(`(SELECT shard FROM accounts WHERE no = (${no})::int)`)
  return sql`
    UPDATE outbox SET progress = '', payload = CASE kind
      WHEN ${taskKinds.Edge} THEN payload || jsonb_build_object('followerShard', ${shardOf("payload->>'followerNo'")})
      WHEN ${taskKinds.Notify} THEN payload || jsonb_build_object('shard', ${shardOf("payload->>'no'")})
      WHEN ${taskKinds.Relation} THEN payload || jsonb_build_object('windows', (
        SELECT coalesce(jsonb_agg(w || jsonb_build_object('readerShard', ${shardOf("w->>'readerNo'")})), '[]')
        FROM jsonb_array_elements(payload->'windows') w))
      ELSE payload END`
}

/**
 * Runs in one transaction, so an interrupted change changes nothing. Returns false if a server is running. Takes time
 * for each account and each follow, and space for a new version of these rows.
 */
export const changeShardCount = ({ count, lock, onProgress, shardOf }: ShardChange) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => {
    const moveBatch = Effect.fnUntraced(function*(people: ReadonlyArray<Person>) {
      const moved = sql`unnest(${int4s(people.map(({ no }) => no))}, ${
        int2s(people.map(({ id }) => shardOf(id)))
      }) AS m (no, shard)`
      yield* sql`UPDATE accounts a SET shard = m.shard FROM ${moved} WHERE a.no = m.no AND a.shard <> m.shard`
      yield* sql`
        UPDATE follows f SET follower_shard = a.shard FROM accounts a
        WHERE f.follower = a.id AND a.no = ANY(${int4s(people.map(({ no }) => no))}) AND f.follower_shard <> a.shard`
    })
    return sql.withTransaction(Effect.gen(function*() {
      const [held] = yield* sql<{ free: boolean }>`SELECT pg_try_advisory_xact_lock(${lock}) AS free`
      if (held?.free !== true) return false
      // Other datacenters have their own shards, so these changes do not concern them.
      yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
      const [total] = yield* sql<{ accounts: bigint }>`SELECT count(*) AS accounts FROM accounts`
      let done = 0
      for (let after = 0;;) {
        const people = yield* sql<Person>`SELECT id, no FROM accounts WHERE no > ${after} ORDER BY no LIMIT ${batchMax}`
        if (people.length === 0) break
        yield* moveBatch(people)
        after = people.at(-1)!.no
        onProgress(done += people.length, Number(total!.accounts))
      }
      yield* moveOutbox(sql)
      yield* sql`
        INSERT INTO cluster_settings (name, value) VALUES (${shardCountSetting}, ${String(count)})
        ON CONFLICT (name) DO UPDATE SET value = excluded.value`
      return true
    }))
  })
