/** Sets by hand how an author's posts reach their followers. */
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { Author } from "@rookery/protocol/Author"
import { type AuthorRow, AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect, Schedule } from "effect"
import { Sharding } from "effect/cluster"
import { SqlClient } from "effect/sql"
import * as Accounts from "./Accounts.ts"
import { AdminError } from "./AdminError.ts"

const ATTEMPTS_MAX = 5
const CALL_LIMIT = "15 seconds"

/** Changes the mode through the author's actor. Needs a runner. */
export const throughActor = Effect.fnUntraced(function*(username: string, override: FanoutMode.Override) {
  const account = yield* Accounts.find(username)
  const client = yield* (yield* Sharding.Sharding).makeClient(Author)
  return yield* client(`${account.id}`).SetOverride({ override }).pipe(
    Effect.retry({ times: ATTEMPTS_MAX, schedule: Schedule.spaced("500 millis") }),
    Effect.timeout(CALL_LIMIT),
    Effect.mapError((cause) =>
      new AdminError({ message: `the cluster refused the change: ${cause.message || cause._tag}` })
    )
  )
})

/**
 * Writes the mode to the database, for when no actor can be reached. A running server finds the change in its outbox. A
 * server that starts later reads the row.
 */
export const throughStore = Effect.fnUntraced(function*(
  username: string,
  override: FanoutMode.Override,
  threshold: FanoutMode.Threshold
) {
  const account = yield* Accounts.find(username)
  const authors = yield* AuthorStore
  const attempt = Effect.gen(function*() {
    const row = yield* authors.load(account.id)
    return row && (yield* authors.setMode(account.id, row.version, changeOf(row, override, threshold)))
  })
  const written = yield* attempt.pipe(Effect.repeat({ until: (result) => result !== undefined, times: ATTEMPTS_MAX }))
  if (written === undefined) return yield* new AdminError({ message: `${username} is being written to; try again` })
  return written.row
})

/** A change between push and pull goes through `both`. */
const changeOf = (row: AuthorRow, override: FanoutMode.Override, threshold: FanoutMode.Threshold) => {
  const heading = FanoutMode.target(row.mode, row.heading, override, row.followers, threshold)
  return { mode: row.mode === heading ? row.mode : "both" as const, heading, override }
}

/**
 * Promotes authors with many followers. Usually the author's actor does that on a follow, but an import bypasses it.
 * Servers find the change in the outbox.
 */
export const promoteCrowded = Effect.fnUntraced(function*(threshold: FanoutMode.Threshold) {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ username: string }>`
    SELECT username FROM authors JOIN accounts ON id = account
    WHERE followers >= ${threshold.promoteAt} AND mode = 0 AND override = 0`
  yield* Effect.forEach(rows, ({ username }) => throughStore(username, "auto", threshold), { discard: true })
})
