/** Makes a home timeline in memory load again, after a change that affects many of its posts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"
import { followUpClaimMillis, taskKinds } from "../outbox/OutboxTask.ts"

/**
 * Raises the reader's follow version by 2 and writes the outbox row that tells their window. A window that misses a
 * version loads again completely, and snapshots with an older version are not used. Returns the id of the row.
 */
export const reloadWindow = (sql: SqlClient.SqlClient, reader: AccountId) =>
  Effect.map(
    sql<{ id: bigint }>`
      WITH raised AS (
        UPDATE readers SET follow_version = follow_version + 2 WHERE account = ${reader} RETURNING account, follow_version
      )
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT r.account, ${taskKinds.Relation}, jsonb_build_object('windows', jsonb_build_array(jsonb_build_object(
          'reader', a.id::text, 'readerNo', a.no, 'readerShard', a.shard, 'followVersion', r.follow_version,
          'other', a.id::text, 'otherNo', a.no, 'following', true, 'hidden', false, 'hiddenMillis', NULL))),
        clock_timestamp() + ${followUpClaimMillis}::int * interval '1 millisecond'
      FROM raised r JOIN accounts a ON a.id = r.account RETURNING id`,
    ([row]) => row?.id
  )

const readersPerStep = 1_000

/** Makes all snapshots invalid, and then makes runners drop all timelines in memory. Returns the number of readers. */
export const reloadAllWindows = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, onProgress: (share: number) => void) {
    const [all] = yield* sql<{ readers: bigint }>`SELECT count(*) AS readers FROM readers`
    let done = 0
    for (let after: bigint | null = -1n; after !== null;) {
      const [step]: ReadonlyArray<{ readers: number; last: bigint | null }> = yield* sql<
        { readers: number; last: bigint | null }
      >`
      WITH raised AS (
        UPDATE readers SET follow_version = follow_version + 2 WHERE account = ANY(ARRAY(
          SELECT account FROM readers WHERE account > ${after} ORDER BY account LIMIT ${readersPerStep} FOR NO KEY UPDATE
        )) RETURNING account
      )
      SELECT count(*)::int AS readers, max(account) AS last FROM raised`
      after = step!.last
      done += step!.readers
      onProgress(done / Math.max(1, done, Number(all!.readers)))
    }
    yield* Moments.record(sql, "timelinesRebuiltAt")
    return done
  }
)
