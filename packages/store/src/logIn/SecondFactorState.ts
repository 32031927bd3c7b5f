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
    sql<SecondFactorState>`
      SELECT EXISTS (SELECT FROM login_methods WHERE account = ${id} AND kind IN ('totp', 'passkey')) AS "exists",
        EXISTS (SELECT FROM server_options WHERE name = 'staff_second_factor' AND value = 'true')
          AND EXISTS (SELECT FROM accounts WHERE id = ${id} AND (admin OR role IS NOT NULL)) AS "isRequired"`,
    ([row]) => row!
  )
