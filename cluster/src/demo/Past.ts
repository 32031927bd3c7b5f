/**
 * Gives the demo a history. The time of a post or an account is in its id. So while the sample data is written through
 * the API, the server takes its ids from here.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { type IdSource, minting } from "@rookery/store/ids/IdSource"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export interface Past {
  /** New ids have this time, in milliseconds since 1970, and never go back. With undefined they are real again. */
  readonly goTo: (millis: number | undefined) => void
  readonly ids: (real: IdSource["Service"]) => IdSource["Service"]
}

export const make = (): Past => {
  let time: number | undefined
  let last = 0
  // Each id gets a millisecond of its own, so that ids rise whatever their machines are.
  const moved = (id: bigint): bigint =>
    time === undefined ? id : Snowflake.make(last = Math.max(time, last + 1), Snowflake.machineOf(id), 0)
  return {
    goTo: (millis) => void (time = millis === undefined ? undefined : Math.floor(millis)),
    ids: (real) =>
      minting((machines) => Effect.map(real.mintOn(machines), (ids) => ids.map(moved)), real.accountMachines)
  }
}

const timeOf = (id: string): string => `to_timestamp(((${id} >> 22) + ${Snowflake.epochMillis}) / 1000.0)`

const statements = [
  `UPDATE notifications SET created_at = ${timeOf("greatest(object, account, from_account)")} WHERE object >= 0`,
  `UPDATE reports SET created_at = ${timeOf("posts[1]")} + interval '1 hour',
     resolved_at = CASE WHEN resolved_at IS NOT NULL THEN ${timeOf("posts[1]")} + interval '3 hours' END`,
  `INSERT INTO active_days AS d
   SELECT account, date_trunc('month', day), bit_or(1 << (extract(day FROM day)::int - 1))
   FROM (SELECT author AS account, id FROM posts UNION ALL SELECT account, post_id FROM likes) acts,
     timezone('UTC', ${timeOf("id")}) day
   GROUP BY 1, 2 ON CONFLICT (account, month) DO UPDATE SET days = d.days | excluded.days`,
  // The index has only looked for new posts.
  "UPDATE search_progress SET posts_to = 0"
]

/** Moves the times that Postgres has set itself to those of the posts. */
export const backdate = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
