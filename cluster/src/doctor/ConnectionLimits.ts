/** Checks that Postgres, and a pooler before it, allow as many connections as the processes need. */
import * as Client from "@rookery/store/db/Client"
import { sessionOf } from "@rookery/store/db/connections/PooledClient"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { clientName, failure, ok, warning } from "./Check.ts"

export const advice =
  "raise max_connections and the CONNECTION LIMIT of the role and the database, or lower DATABASE_POOL_MAX"

/** What a process needs beside its pool. */
const extra = 2
/** A runner and a front. */
const membersMin = 2
/** Two of each, and one that replaces another in an upgrade. */
const membersAdvised = 5
const openMillisMax = 3_000

/** A pooler tells its clients process ids of its own. */
export const hasPooler = Effect.scoped(Effect.gen(function*() {
  const connection = yield* (yield* SqlClient.SqlClient).reserve
  const [row] = yield* connection.executeValuesUnprepared("SELECT pg_backend_pid()", [])
  return row![0] !== sessionOf(connection).driver.processId
}))

/**
 * How many connections are left for this role in this database. Those of Rookery itself count as free. A process of
 * another cell on this server counts with at least `neighbour`, since its pool grows under load.
 */
const available = Effect.fnUntraced(function*(neighbour: number) {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ count: number }>`
    WITH others AS (
      SELECT usesysid, datid,
        greatest(count(*), CASE WHEN application_name LIKE 'rookery % % %' THEN ${neighbour}::int END) AS n
      FROM pg_stat_activity
      WHERE usesysid IS NOT NULL AND datid IS NOT NULL
        AND NOT (datname = current_database() AND application_name LIKE 'rookery %')
      GROUP BY usesysid, datid, application_name)
    SELECT least(
      current_setting('max_connections')::int - (SELECT coalesce(sum(n), 0) FROM others) - CASE WHEN rolsuper THEN 0
        ELSE current_setting('superuser_reserved_connections')::int + current_setting('reserved_connections')::int END,
      CASE WHEN NOT rolsuper THEN nullif(rolconnlimit, -1) - (SELECT coalesce(sum(n), 0) FROM others WHERE usesysid = r.oid) END,
      CASE WHEN NOT rolsuper THEN nullif(datconnlimit, -1) - (SELECT coalesce(sum(n), 0) FROM others WHERE datid = d.oid) END
    )::int AS count
    FROM pg_roles r, pg_database d WHERE rolname = session_user AND datname = current_database()`
  return Math.max(0, row!.count)
})

/** Only a pooler's administrator can read its limits. So this opens connections until one has to wait. */
const countOpened = Effect.fnUntraced(function*(url: string, wanted: number) {
  const pool = yield* Client.makeStandby({
    url: Redacted.make(url),
    maxConnections: wanted,
    applicationName: clientName
  })
  for (let count = 0; count < wanted; count++) {
    if (yield* Effect.isFailure(Effect.timeout(pool.reserve, openMillisMax))) return count
  }
  return wanted
}, Effect.scoped)

export interface Demand {
  readonly url: string
  readonly poolMax: number
  readonly isCluster: boolean
  /** Whether a server runs. Its connections must not be taken away. */
  readonly isServed: boolean
  /** Whether it is one of several cells, which may share the server. */
  readonly isCell?: boolean
}

export const check = Effect.fnUntraced(function*({ isCell = false, isCluster, isServed, poolMax, url }: Demand) {
  const each = poolMax + extra
  const needed = each * (isCluster ? membersMin : 1)
  const who = isCluster ? `a runner and a front need ${needed}` : `the process needs ${needed}`
  const count = yield* available(isCell ? each : 0)
  if (count < needed) return failure(`${count} connections are available, and ${who}`, advice)
  const processes = Math.floor(count / each)
  const room = `${count} connections are available${
    isCluster ? `, for ${processes} processes with ${each} each` : `; ${who}`
  }`
  const isPooled = yield* hasPooler
  // This check's own pool has one more.
  const opened = isPooled && !isServed ? 1 + (yield* countOpened(url, needed - 1)) : needed
  if (opened < needed) {
    return failure(
      `the pooler gives ${opened} connections, and ${who}`,
      `raise its default_pool_size and max_client_conn to ${each} for each process, or lower DATABASE_POOL_MAX`
    )
  }
  const message = isPooled ? `${room}; the pooler must allow as many` : room
  return isCluster && processes < membersAdvised
    ? warning(message, `two runners, two fronts and a rolling upgrade need ${membersAdvised * each}: ${advice}`)
    : ok(message)
})
