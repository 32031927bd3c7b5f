/** Decides whether the server behind a connection has all the data that the primary had at a WAL position. */
import { Effect } from "effect"
import type { SqlConnection, SqlError } from "effect/sql"
import { type Identity, identityColumns, type LogPosition } from "./LogPosition.ts"

export interface ReplicaState {
  /** `lagging` passes by itself. `refused` means that the server is not a streaming standby of this primary. */
  readonly kind: "ready" | "lagging" | "refused" | "unreachable"
  /** For people: what is the case, and what to change. */
  readonly reason: string
  /** Missing if the server cannot be compared with the primary. */
  readonly lag?: { readonly bytes: number; readonly seconds: number }
}

/** What a server says about itself. */
export interface Replay extends Identity {
  readonly isStandby: boolean
  readonly isStreaming: boolean
  /** The timeline that it receives. Null if the user may not know. */
  readonly timeline: number | null
  readonly bytes: bigint | null
  /** Unix time in seconds of the last commit that it has replayed, by the primary's clock. */
  readonly time: number
}

// Only the receiver knows the current timeline. The control file, which every user may read, lags by a checkpoint.
const replayQuery = `
  SELECT ${identityColumns}, pg_is_in_recovery() AS "isStandby", r.pid IS NOT NULL AS "isStreaming",
    r.received_tli AS timeline, (pg_last_wal_replay_lsn() - '0/0')::int8 AS bytes,
    date_part('epoch', coalesce(pg_last_xact_replay_timestamp(), pg_postmaster_start_time())) AS time
  FROM (SELECT) one LEFT JOIN pg_stat_wal_receiver r ON true`

export const replayOf = (connection: SqlConnection.Connection): Effect.Effect<Replay, SqlError.SqlError> =>
  Effect.map(connection.execute(replayQuery, [], undefined), ([row]) => row as Replay)

const objection = (replay: Replay, primary: LogPosition): string | undefined => {
  if (replay.cluster !== primary.cluster) return "it belongs to another Postgres cluster than DATABASE_URL"
  if (replay.database !== primary.database) {
    return `its URL names the database "${replay.database}" instead of "${primary.database}"`
  }
  if (replay.schema !== primary.schema) return "its user has another search_path than that of DATABASE_URL"
  if (!replay.isStandby) return "it is a primary, not a standby"
  if (!replay.isStreaming) return "it does not stream from a primary: check its primary_conninfo and its log"
  if (replay.timeline === null) {
    return "its user may not see which timeline it follows: run GRANT pg_read_all_stats TO that user on the primary"
  }
  if (replay.timeline !== primary.timeline) {
    return `it follows timeline ${replay.timeline}, but the primary writes timeline ${primary.timeline}`
  }
  return undefined
}

export const ready: ReplicaState = { kind: "ready", reason: "it is up to date", lag: { bytes: 0, seconds: 0 } }

const stateOf = (replay: Replay, primary: LogPosition): ReplicaState => {
  const reason = objection(replay, primary)
  if (reason !== undefined) return { kind: "refused", reason }
  const bytes = Number(primary.bytes - (replay.bytes ?? 0n))
  if (bytes <= 0) return ready
  const seconds = Math.max(0, primary.time - replay.time)
  return { kind: "lagging", reason: `it is ${seconds.toFixed(1)} s and ${bytes} bytes behind`, lag: { bytes, seconds } }
}

/**
 * Waits about `millis` at most for the server to replay `position`. After `ready`, later statements on this connection
 * see every commit before it. Another connection of the same pool may lead to another server.
 */
export const catchUp = (
  connection: SqlConnection.Connection,
  position: LogPosition,
  millis: number
): Effect.Effect<ReplicaState, SqlError.SqlError> =>
  Effect.gen(function*() {
    for (let waited = 0, pause = 1;; waited += pause, pause = Math.min(2 * pause, millis - waited)) {
      const state = stateOf(yield* replayOf(connection), position)
      if (state.kind !== "lagging" || waited >= millis) return state
      yield* Effect.sleep(pause)
    }
  })

/**
 * As `catchUp`, but also finds a standby of a copy of the primary. Such a copy has the same identity and timeline, and
 * shows only by being ahead. `earlier` must have been read before `position`.
 */
export const examine = (
  connection: SqlConnection.Connection,
  earlier: Replay,
  position: LogPosition,
  millis: number
): Effect.Effect<ReplicaState, SqlError.SqlError> =>
  objection(earlier, position) === undefined && (earlier.bytes ?? 0n) > position.bytes
    ? Effect.succeed({ kind: "refused", reason: "it is ahead of the primary, so it follows another server" })
    : catchUp(connection, position, millis)
