/** Gives usernames to accounts without a reservation, after a restore or in a move. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { int8s, texts } from "@rookery/store/db/Statement"
import type { SqlClient } from "effect/sql"

/**
 * Confirms the names for these accounts, and replaces earlier reservations. This datacenter must be the one that
 * decides about the names.
 */
export const assignUsernames = (
  sql: SqlClient.SqlClient,
  names: ReadonlyArray<{ readonly key: string; readonly account: AccountId }>
) => sql`
    INSERT INTO username_claims AS c (key, home, account, state, expires_at)
    SELECT key, home_of(account), account, 1, now()
    FROM unnest(${texts(names.map(({ key }) => key))}, ${
      int8s(names.map(({ account }) => account))
    }) AS i (key, account)
    ON CONFLICT (key) DO UPDATE SET home = excluded.home, account = excluded.account, state = 1 WHERE (c.account, c.state) <> (excluded.account, 1)`
