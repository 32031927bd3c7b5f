/**
 * Withholds the emoji of people who are suspended, blocked by a post's author or banned from its group, and restores it
 * afterwards. It moves from the like to `withheld_reactions`, in the datacenter of the person. So counters, lists and
 * other datacenters see an ordinary change of the like, and no read has to check anything.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { groupOf } from "../posts/AudienceSql.ts"

/** Each may lock the counters of a post until the step ends. */
const reactionsPerStep = 200
const scannedPerStep = 5_000

interface Progress {
  /** Where the next step begins. Null at the end. */
  readonly next: bigint | null
}

/** Queues the people whose blocks and suspensions are older than the queue. */
const findEarlier = (sql: SqlClient.SqlClient, after: bigint) => sql<Progress>`
  WITH people AS MATERIALIZED (
    SELECT DISTINCT account FROM (
      SELECT account FROM likes WHERE emoji IS NOT NULL AND account > ${after} ORDER BY account LIMIT ${scannedPerStep}) l
  ), queued AS (
    INSERT INTO reaction_reviews (account) SELECT account FROM people p
    WHERE (SELECT disabled FROM authors WHERE account = p.account) OR EXISTS (SELECT FROM blocks WHERE target = p.account OFFSET 0)
  )
  SELECT max(account) AS next FROM people`

const review = (sql: SqlClient.SqlClient, account: AccountId, after: bigint) => {
  const nextIn = (table: string) => sql`(
    SELECT post_id FROM ${
      sql(table)
    } WHERE account = ANY(ARRAY[${account}::bigint]) AND emoji IS NOT NULL AND post_id > ${after}
    ORDER BY account, post_id LIMIT ${reactionsPerStep})`
  return sql<Progress>`
    WITH part AS MATERIALIZED (
      ${nextIn("likes")} UNION ${nextIn("withheld_reactions")} ORDER BY 1 LIMIT ${reactionsPerStep}
    ), judged AS MATERIALIZED (
      SELECT l.post_id, l.emoji, EXISTS (SELECT FROM authors WHERE account = ${account} AND disabled) OR EXISTS (
        SELECT FROM posts p JOIN blocks b ON b.account IN (p.author, ${
          sql.literal(groupOf("p"))
        }) AND b.target = ${account}
        WHERE p.id = l.post_id OFFSET 0) AS is_barred
      FROM likes l WHERE l.account = ${account} AND NOT is_remote(${account}) AND l.post_id = ANY(ARRAY(TABLE part))
        ORDER BY l.post_id FOR UPDATE OF l
    ), withheld AS (
      INSERT INTO withheld_reactions SELECT ${account}, post_id, emoji FROM judged WHERE is_barred AND emoji IS NOT NULL
      ON CONFLICT (account, post_id) DO UPDATE SET emoji = excluded.emoji
    ), restored AS (
      DELETE FROM withheld_reactions
      WHERE account = ${account} AND post_id = ANY(ARRAY(SELECT post_id FROM judged WHERE NOT is_barred)) RETURNING *
    ), changed AS (
      UPDATE likes l SET emoji = (SELECT emoji FROM restored WHERE post_id = l.post_id)
      WHERE account = ${account} AND post_id = ANY(ARRAY(SELECT post_id FROM judged WHERE is_barred = (emoji IS NOT NULL)))
      RETURNING post_id
    ), announced AS (
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT ${account}, ${taskKinds.Account}, jsonb_build_object('posts', jsonb_agg(post_id::text)), clock_timestamp()
      FROM changed HAVING count(*) > 0
    )
    SELECT CASE WHEN count(*) = ${reactionsPerStep} THEN max(post_id) END AS next FROM part`
}

/** Does one step of the oldest review, and puts its rest at the end of the queue. Returns false if there is none. */
export const step = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.gen(function*() {
    const [first] = yield* sql<{ id: bigint; account: AccountId | null }>`
      SELECT id, account FROM reaction_reviews ORDER BY id LIMIT 1`
    if (first === undefined) return false
    const { account, id } = first
    yield* sql.withTransaction(Effect.gen(function*() {
      // The first setting keeps webhooks from reporting that the person has changed their emoji. Without the second,
      // Postgres may sort everybody's reactions instead of reading the index by account.
      const [taken] = yield* sql<{ after: bigint }>`
        WITH taken AS (DELETE FROM reaction_reviews WHERE id = ${id} OR account = ${account}::bigint RETURNING after)
        SELECT min(after) AS after, set_config('rookery.importing', 'on', true), set_config('enable_sort', 'off', true) AS sorts
        FROM taken HAVING count(*) > 0`
      if (taken === undefined) return
      const { next } = (yield* account === null ? findEarlier(sql, taken.after) : review(sql, account, taken.after))[0]!
      if (next !== null) yield* sql`INSERT INTO reaction_reviews (account, after) VALUES (${account}::bigint, ${next})`
    }))
    return true
  })
