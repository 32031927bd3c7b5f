/**
 * Keeps a process from writing to a database that a split has sealed or divided since the process started. A process
 * without a session looks stopped to the split, so each new session reads the seal before its first use.
 *
 * A session shows in `pg_stat_activity` before it reads the seal, and the split looks there after it has committed the
 * seal. So either the session finds the seal, or the split finds the session and waits for its end.
 */
import * as Limits from "@rookery/domain/Limits"
import { Effect, Predicate } from "effect"
import { SqlClient, type SqlConnection, type SqlError } from "effect/sql"
import { checkNewSessions } from "../db/connections/PooledClient.ts"
import { connectionError } from "../db/connections/Session.ts"
import * as Seal from "./SplitSeal.ts"
import * as SplitSettings from "./SplitSettings.ts"

/** A session that falls silent must not keep its place in the pool. A wait for a lock usually ends earlier. */
const answerMillisMax = 2 * Limits.transactionMillisMax

const splitMeanwhile = "the cell was split while this process could not reach its database"

const lacksTable = ({ reason: { cause } }: SqlError.SqlError): boolean =>
  Predicate.hasProperty(cause, "code") && cause.code === "42P01"

/**
 * Checks the new sessions of the pool until the scope closes, and calls `onRefused` for each that fails. Returns the check
 * itself, which gives the reason for a refusal. Run it once before the first write, to cover the sessions that are open.
 */
export const start = Effect.fnUntraced(
  function*(onRefused: (reason: string) => Effect.Effect<void> = () => Effect.void) {
    const sql = yield* SqlClient.SqlClient
    let atStart: { readonly last: string | undefined } | undefined
    const refusal = Effect.gen(function*() {
      // In this order, since one commit lifts the seal and records the split.
      const [seal, last] = [yield* Seal.read, yield* SplitSettings.read(sql, SplitSettings.names.last)]
      atStart ??= { last }
      return Seal.refusalOf(seal) ?? (last === atStart.last ? undefined : splitMeanwhile)
    }).pipe(Effect.catchIf(lacksTable, () => Effect.undefined), Effect.provideService(SqlClient.SqlClient, sql))

    const admit = Effect.fnUntraced(function*(connection: SqlConnection.Connection) {
      const reason = yield* refusal.pipe(
        Effect.provideService(sql.transactionService, [connection, 0]),
        Effect.timeoutOrElse({
          duration: answerMillisMax,
          orElse: () => Effect.fail(connectionError("a new session did not answer"))
        })
      )
      if (reason === undefined) return
      yield* onRefused(reason)
      return yield* connectionError(reason)
    })
    yield* checkNewSessions(sql, admit)
    return refusal
  }
)
