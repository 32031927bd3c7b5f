/** Reads what the database knows about the other datacenters, for operators. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Refused messages of one datacenter that are stored for inspection, and the latest reason. */
export interface Refusals {
  readonly origin: string
  readonly count: bigint
  readonly reason: string
}

/** `waiting` are changes that are not sent yet. `others` is empty if there is only one datacenter. */
export const read = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const datacenters = yield* sql<
    { name: string; own: boolean }
  >`SELECT name, own FROM gossip_datacenters ORDER BY number`
  const refusals = yield* sql<Refusals>`
    SELECT origin, count(*) AS count, (array_agg(reason ORDER BY id DESC))[1] AS reason FROM gossip_refused GROUP BY origin`
  const [waiting] = yield* sql<{ rows: bigint; oldest: number }>`
    SELECT count(*) AS rows, greatest(0, coalesce(extract(epoch FROM clock_timestamp() - min(created_at)), 0))::float8 AS oldest
    FROM gossip_outbox`
  return {
    own: datacenters.find(({ own }) => own)?.name ?? "",
    others: datacenters.filter(({ own }) => !own).map(({ name }) => name),
    refusals,
    waiting: { rows: Number(waiting!.rows), oldestSeconds: waiting!.oldest }
  }
})
