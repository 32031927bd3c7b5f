/** What a cell stores about its quorum peers, and as a peer of others (QuorumPeers.ts). */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { OAuthApp } from "@rookery/store/auth/OAuthStore"
import * as Moments from "@rookery/store/db/Moments"
import { int4s, operations, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Part } from "../messages/requests/PeerRequests.ts"

/** How far a peer has copied a cell. */
export interface Copy {
  readonly epoch: string
  /** Null if it has everything. */
  readonly part: Part | null
  readonly after: string | null
  readonly lastApp: bigint
}

interface Holder {
  readonly key: string
  readonly account: AccountId
  readonly email?: string | null
  /** The `after` of the rows that follow. */
  readonly place: string
}

export const rowsMax = 1_000
const appsMax = 100

/** Former names are replicated, but only until their account is deleted. Then only its own cell has them as retired. */
const givenUpNames = `(
  SELECT key, account FROM retired_usernames UNION ALL SELECT username_key, account FROM former_usernames WHERE NOT is_remote(account)
) n`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const restoredAt = sql.literal(Moments.millisOf("restoredAt"))
  const byKey = (table: string, after: string | null) => sql<Holder>`
    SELECT key, account, key AS place FROM ${sql.literal(table)} WHERE key > ${
      after ?? ""
    } ORDER BY key LIMIT ${rowsMax}`
  return operations("DeputyStore", {
    /** The number of peers that have begun to copy this cell. */
    enrolled: () => Effect.map(sql`SELECT FROM deputies`, (rows) => rows.length),
    enrol: (peer: number) => Effect.asVoid(sql`INSERT INTO deputies VALUES (${peer}::smallint) ON CONFLICT DO NOTHING`),
    /**
     * Undefined for a cell that is not enrolled. `isQuiet` is false while an address is locked that may have been locked
     * without the peers.
     */
    enrolment: (peer: number, lockMillis: number) =>
      Effect.map(
        sql<{ epoch: string; isQuiet: boolean; newestApp: bigint }>`
          SELECT concat(millis_of(since), '/', ${restoredAt}) AS epoch, now() > locks_end OR NOT EXISTS (
            SELECT FROM address_claims WHERE locked_until > now() AND locked_until <= locks_end) AS "isQuiet",
            (SELECT coalesce(max(id), 0) FROM oauth_apps) AS "newestApp"
          FROM deputies, LATERAL (SELECT since + ${lockMillis}::int * interval '1 millisecond' AS locks_end) l
          WHERE cell = ${peer}`,
        ([row]) => row
      ),
    holders: (part: Part, after: string | null) =>
      part === "accounts"
        ? sql<Holder>`
          SELECT username_key AS key, id AS account, email, id::text AS place FROM accounts
          WHERE id > ${BigInt(after ?? 0)} AND NOT remote ORDER BY id LIMIT ${rowsMax}`
        : byKey(part === "retired" ? givenUpNames : "username_claims", after),
    /** Leaves out the apps of the last second, since an app with a lower id may still commit. */
    appsAfter: (id: bigint) => sql<OAuthApp>`
      SELECT id, client_id AS "clientId", secret_hash AS "secretHash", name, website, redirect_uris AS "redirectUris", scopes
      FROM oauth_apps WHERE id > ${id} AND created_at < now() - interval '1 second' ORDER BY id LIMIT ${appsMax}`,
    /** Undefined also if this database was restored since, and may have lost what the cell has told it. */
    copyOf: (cell: number) =>
      Effect.map(
        sql<Copy>`
          SELECT epoch, part, after, last_app AS "lastApp" FROM deputy_copies
          WHERE cell = ${cell} AND restored_at = ${restoredAt}`,
        ([row]) => row
      ),
    saveCopy: (cell: number, { after, epoch, lastApp, part }: Copy) =>
      Effect.asVoid(sql`
        INSERT INTO deputy_copies VALUES (${cell}, ${epoch}, ${restoredAt}, ${part}, ${after}, ${lastApp})
        ON CONFLICT (cell) DO UPDATE SET (epoch, restored_at, part, after, last_app) =
          (excluded.epoch, excluded.restored_at, excluded.part, excluded.after, excluded.last_app)`),
    /** Peers are not told of moves, after which the former account has another name. */
    forgetMoved: (keys: ReadonlyArray<string>) =>
      Effect.asVoid(sql`
        DELETE FROM username_claims c USING accounts a WHERE c.key = ANY(${texts(keys)}) AND c.state = 1
          AND a.id = c.account AND a.username_key <> c.key AND a.username_key NOT LIKE '#%'`),
    /** Records that the cell may have the addresses with these hashes. */
    addAddresses: (cell: number, keys: ReadonlyArray<number>) =>
      Effect.asVoid(sql`
        INSERT INTO address_claims (key, cell) SELECT key, ${cell} FROM unnest(${int4s(keys)}) key ORDER BY 1
        ON CONFLICT DO NOTHING`)
  })
})

export type PeerStore = Effect.Success<typeof make>
