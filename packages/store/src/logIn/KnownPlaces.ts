/** Remembers the devices and networks from which accounts have logged in. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { knownPlaceDays, knownPlacesMax } from "../auth/OAuthTypes.ts"
import { operations, type Sql, texts } from "../db/Statement.ts"

/** Writes places in sorted order, so that simultaneous logins do not deadlock. */
const remember = (sql: SqlClient.SqlClient, account: AccountId, places: ReadonlyArray<string>) =>
  Effect.andThen(
    sql`
      INSERT INTO known_places (account, place_hash) SELECT ${account}, hash FROM unnest(${
        texts([...places].sort())
      }) AS hash
      ON CONFLICT (account, place_hash) DO UPDATE SET seen_at = now()`,
    sql`
      DELETE FROM known_places WHERE account = ${account} AND place_hash = ANY(ARRAY(
        SELECT place_hash FROM known_places WHERE account = ${account} ORDER BY seen_at DESC OFFSET ${knownPlacesMax} FOR UPDATE SKIP LOCKED
      ))`
  )

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  /** Returns the given hashes of devices and networks that the account has logged in from before. */
  knownPlaces: (account: AccountId, places: ReadonlyArray<string>): Sql<ReadonlySet<string>> =>
    Effect.map(
      sql<{ hash: string }>`
        SELECT place_hash AS hash FROM known_places WHERE account = ${account} AND place_hash = ANY(${texts(places)})`,
      (rows) => new Set(rows.map(({ hash }) => hash))
    ),
  rememberPlaces: (account: AccountId, places: ReadonlyArray<string>) => Effect.asVoid(remember(sql, account, places))
})

/** Deletes at most `rows` places without a recent login. Returns how many it deleted. */
export const sweepPlaces = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM known_places WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM known_places WHERE seen_at < now() - ${knownPlaceDays}::int * interval '1 day'
        ORDER BY seen_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (deleted) => deleted.length
  )
