/** Tells the routes of the staff whether an account has a second factor. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

export interface SecondFactorState {
  readonly exists: boolean
  /** Whether the account belongs to the staff, and the owner requires a second factor of them. */
  readonly isRequired: boolean
}

export const read = (sql: SqlClient.SqlClient, id: AccountId): Effect.Effect<SecondFactorState, SqlError.SqlError> =>
  Effect.map(
    sql<SecondFactorState>`SELECT has_second_factor(${id}) AS "exists", needs_second_factor(${id}) AS "isRequired"`,
    ([row]) => row!
  )
