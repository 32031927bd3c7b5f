/** The one row with what "For you" has learned. Runners write it; runners and fronts read it. */
import type { Tuning } from "@rookery/domain/forYou/Tuning"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

const isOn = "NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you_learning' AND value = 'false')"

/** The owner's option `for_you_learning`. */
export const isLearning = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.map(sql<{ learns: boolean }>`SELECT ${sql.literal(isOn)} AS learns`, ([row]) => row!.learns)

/** Undefined until the first round of the job, and while learning is off. */
export const read = (sql: SqlClient.SqlClient): Sql<Tuning | undefined> =>
  Effect.map(
    sql<{ tuning: Tuning }>`SELECT tuning FROM for_you_tuning WHERE ${sql.literal(isOn)}`,
    ([row]) => row?.tuning
  )

export const save = (sql: SqlClient.SqlClient, tuning: Tuning): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO for_you_tuning (tuning) VALUES (${JSON.stringify(tuning)}::text::jsonb)
    ON CONFLICT (one) DO UPDATE SET tuning = excluded.tuning`)
