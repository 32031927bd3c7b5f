/** The one row with what "For you" has learned. Runners write it; runners and fronts read it. */
import type { Tuning } from "@rookery/domain/forYou/Tuning"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

/** Undefined until the first round of the job. */
export const read = (sql: SqlClient.SqlClient): Sql<Tuning | undefined> =>
  Effect.map(sql<{ tuning: Tuning }>`SELECT tuning FROM for_you_tuning`, ([row]) => row?.tuning)

export const save = (sql: SqlClient.SqlClient, tuning: Tuning): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO for_you_tuning (tuning) VALUES (${JSON.stringify(tuning)}::text::jsonb)
    ON CONFLICT (one) DO UPDATE SET tuning = excluded.tuning`)
