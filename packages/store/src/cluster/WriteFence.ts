/**
 * Keeps a runner from committing a request that its sender has given up, and may have repeated elsewhere (decision 172).
 * Each attempt has a ticket. The sender revokes the ticket, and the commit checks it.
 */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, operation, type Stored } from "../db/Statement.ts"

export interface Ticketed {
  /** Missing for requests from the same process. */
  readonly ticket?: bigint | undefined
}

/** Revocations that are kept. The limit is a count, so that no clock can end a revocation. */
export const revokedMax = 100_000

/**
 * A condition for the statement that commits `writes`. It is true, or fails the whole statement. The senders of the
 * other writes in that batch then repeat theirs.
 */
export const notRevoked = (sql: SqlClient.SqlClient, writes: ReadonlyArray<Ticketed>): Statement.Fragment => {
  const tickets = new Set<bigint>()
  for (const { ticket } of writes) if (ticket !== undefined) tickets.add(ticket)
  return tickets.size === 0 ? sql.literal("true") : sql`(SELECT check_tickets(${int8s([...tickets])}))`
}

/** Waits for transactions that have passed the check. Afterwards, nothing with these tickets can commit. */
export const revoke = (sql: SqlClient.SqlClient, tickets: ReadonlyArray<bigint>): Stored<void> =>
  operation(
    "WriteFence.revoke",
    Effect.asVoid(sql`
      WITH added AS (
        INSERT INTO revoked_writes (ticket) SELECT t FROM unnest(${int8s(tickets)}) t, pg_advisory_xact_lock(t)
        ON CONFLICT DO NOTHING RETURNING place
      )
      DELETE FROM revoked_writes WHERE place <= (SELECT max(place) FROM added) - ${revokedMax}::int`)
  )
