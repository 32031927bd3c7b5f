/** Connects to the read replicas of a database. Routing.ts says which reads they get. */
import { Effect, Layer, type Redacted } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as Client from "../db/Client.ts"
import * as LogPosition from "./LogPosition.ts"
import * as Replica from "./Replica.ts"
import type { ReplicaState } from "./ReplicaState.ts"
import * as Routing from "./Routing.ts"

export interface Settings {
  readonly urls: ReadonlyArray<Redacted.Redacted>
  /** For each replica. */
  readonly maxConnections: number
  readonly applicationName: string
  /** False for an operator's command, whose sessions have no time limits. */
  readonly hasLimits?: false
}

const connect = Effect.fnUntraced(function*({ urls, ...settings }: Settings) {
  const primary = yield* SqlClient.SqlClient
  const position = yield* LogPosition.shared(primary)
  const all = yield* Effect.forEach(urls, (url, i) =>
    Effect.flatMap(
      Client.makeStandby({ ...settings, url }),
      (pool) => Replica.make({ pool, connectionsMax: settings.maxConnections, number: i + 1, position })
    ))
  yield* Routing.attach(primary, { all, position })
})

/** Adds replicas to the pool of the primary. It does not wait for them, so they may be down at the start. */
export const layer = (settings: Settings): Layer.Layer<never, SqlError.SqlError, SqlClient.SqlClient> =>
  settings.urls.length === 0 ? Layer.empty : Layer.effectDiscard(connect(settings))

/** Says within a few seconds whether the server at `url` can take reads, and if not, why. Fails if the primary does. */
export const check = (url: Redacted.Redacted): Effect.Effect<ReplicaState, SqlError.SqlError, SqlClient.SqlClient> =>
  Effect.scoped(Effect.gen(function*() {
    const primary = yield* SqlClient.SqlClient
    const pool = yield* Client.makeStandby({ url, maxConnections: 1, applicationName: "rookery check" })
    return yield* Replica.examine(pool, LogPosition.read(primary), Replica.long.catchUpMillis)
  }))
