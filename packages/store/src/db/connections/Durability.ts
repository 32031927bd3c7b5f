/**
 * Makes sure that no write succeeds before the synchronous standbys have it, whichever store or command sends it.
 *
 * Postgres commits locally, and then waits for the standbys. If that wait is cancelled, the commit becomes visible and
 * reports success. A repeat of the write then finds its row, writes nothing, and so waits for nothing. Therefore, if
 * the server has synchronous standbys:
 *
 * - Each statement that may write runs in a transaction, and each transaction writes WAL. Its commit so waits
 *   for all earlier ones, also if it changed no row.
 * - We never cancel a commit. It stays invisible until it is safe, so that no cache or actor can learn of it.
 * - A commit that somebody else cancelled fails. `PrimaryWatch` then holds back reads too.
 *
 * Without synchronous standbys, statements are sent as they are.
 */
import type { PgConnection } from "@effect/sql-pg"
import { Effect, Exit } from "effect"
import { SqlError } from "effect/sql"
import * as Session from "./Session.ts"

type Outcome<A> = Effect.Effect<A, SqlError.SqlError>

export const unconfirmed = "the synchronous standbys do not confirm commits"

/** Needs no rights and no table. The setting makes sure that we hear of a cancelled wait. */
export const logWrite = `SELECT pg_logical_emit_message(true, 'rookery', '') IS NULL,
  set_config('client_min_messages', 'warning', true)`

export const mayWrite = (statement: string): boolean => /\b(?:INSERT|UPDATE|DELETE|MERGE)\b/i.test(statement)

/** Returns a statement's result, unless its commit stopped waiting for the standbys. */
export const confirmed = <A>(session: Session.Session, result: A): Outcome<A> =>
  session.wasCutShort() ? Effect.fail(Session.connectionError(unconfirmed, "commit")) : Effect.succeed(result)

/** Ends when all commits so far are on the standbys. It changes no data, so it may be cancelled. */
export const awaitStandbys = (session: Session.Session): Outcome<void> =>
  Effect.flatMap(session.driver.query(logWrite), () => confirmed(session, undefined))

const rolledBack = () =>
  new SqlError.SqlError({
    reason: new SqlError.UnknownError({
      cause: new Error("COMMIT rolled back an aborted transaction"),
      operation: "commit"
    })
  })

const committed = (session: Session.Session, { command }: PgConnection.Result): Outcome<void> =>
  command === "ROLLBACK" ? Effect.fail(rolledBack()) : confirmed(session, undefined)

/** Commits on a server without synchronous standbys. */
export const commitLocally = (session: Session.Session): Outcome<void> =>
  Effect.flatMap(session.driver.query("COMMIT"), (result) => committed(session, result))

/** Commits and waits for the standbys. After `millisMax` it closes the connection, and the server waits on alone. */
export const commit = (session: Session.Session, millisMax: number | undefined): Outcome<void> => {
  const both = session.driver.query(logWrite).pipe(
    Effect.tapError(() => Effect.ignore(session.driver.query("ROLLBACK"))),
    Effect.andThen(commitLocally(session))
  )
  // Effect does not interrupt a commit. But without a limit, Ctrl-C must work.
  if (millisMax === undefined) return Effect.interruptible(Session.withoutCancel(session, both))
  return Effect.acquireUseRelease(
    Effect.sync(() => setTimeout(() => session.drop(unconfirmed), millisMax)),
    () => Session.withoutCancel(session, both),
    (timer) => Effect.sync(() => clearTimeout(timer))
  )
}

/** Runs one statement in a transaction, so that cancelling it cannot hit its commit. */
export const inTransaction = <A>(session: Session.Session, statement: Outcome<A>, millisMax: number | undefined) =>
  session.driver.query("BEGIN").pipe(
    Effect.andThen(statement),
    Effect.tapError(() => Effect.ignore(session.driver.query("ROLLBACK"))),
    Effect.tap(() => commit(session, millisMax)),
    Effect.onExit((exit) =>
      Exit.hasInterrupts(exit) || Exit.hasDies(exit)
        ? Effect.sync(() => session.drop("the statement was interrupted"))
        : Effect.void
    )
  )
