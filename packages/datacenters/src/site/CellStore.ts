/** What a cell stores about itself, and about the e-mail addresses that it decides. */
import { operations } from "@rookery/store/db/Statement"
import { isPerson } from "@rookery/store/groups/GroupSql"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export interface AddressClaim {
  /** 32 bits of the address's hash: too few to name a person, so the row may outlive the account. */
  readonly key: number
  /** The cell that wants the address. */
  readonly cell: number
  /** Names this attempt. */
  readonly lock: string
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const lockAddress = Effect.fnUntraced(function*({ cell, key, lock }: AddressClaim, millis: number) {
    yield* sql`SELECT pg_advisory_xact_lock(hashtext('address_claims'), ${key}::int)`
    const claims = yield* sql<{ cell: number; isLocked: boolean | null }>`
      SELECT cell, locked_until > now() AND locked_by <> ${lock} AS "isLocked" FROM address_claims WHERE key = ${key}`
    if (claims.some(({ isLocked }) => isLocked)) return null
    yield* sql`
      INSERT INTO address_claims VALUES (${key}, ${cell}, ${lock}, now() + ${millis}::int * interval '1 millisecond')
      ON CONFLICT (key, cell) DO UPDATE SET locked_by = excluded.locked_by, locked_until = excluded.locked_until`
    return claims.map((claim) => claim.cell)
  })
  return operations("CellStore", {
    /** Counts people. Only own accounts have a row in `readers`. */
    accounts: () =>
      Effect.map(
        sql<{ n: number }>`SELECT count(*)::int AS n FROM readers r WHERE ${sql.literal(isPerson("r.account"))}`,
        ([row]) => row!.n
      ),
    /** Null if that is not decided yet. */
    takesAccounts: () =>
      Effect.map(
        sql<{ takes: boolean | null }>`SELECT takes_accounts AS takes FROM gossip_datacenters WHERE own`,
        ([row]) => row?.takes ?? null
      ),
    setTakesAccounts: (takes: boolean) =>
      Effect.asVoid(sql`UPDATE gossip_datacenters SET takes_accounts = ${takes} WHERE own`),
    /** Opens the cell for new accounts, unless an operator has closed it meanwhile. */
    finishJoining: () =>
      Effect.asVoid(sql`UPDATE gossip_datacenters SET takes_accounts = true WHERE own AND takes_accounts IS NULL`),
    /** Returns the cells that have locked the key before, or null if another attempt has it now. */
    lockAddress: (claim: AddressClaim, millis: number) => sql.withTransaction(lockAddress(claim, millis)),
    unlockAddress: ({ cell, key, lock }: AddressClaim) =>
      Effect.asVoid(sql`
        UPDATE address_claims SET locked_by = NULL, locked_until = NULL
        WHERE key = ${key} AND cell = ${cell} AND locked_by = ${lock}`)
  })
})

export type CellStore = Effect.Success<typeof make>
