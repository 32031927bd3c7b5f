/** Lets the owner say that the clock is right. */
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as ClockWatch from "./ClockWatch.ts"

/** The owner's device need not be exact. */
const differenceMillisMax = 3_600_000

export const make = Effect.map(SqlClient.SqlClient, (sql) => operations("ClockStore", {
  /** Confirms the clock if it shows about `millis`. Otherwise returns what it shows. */
  confirmAt: (millis: number): Sql<number | null> =>
    Effect.flatMap(
      ClockWatch.read(sql),
      ({ now }) =>
        Math.abs(now - millis) > differenceMillisMax ? Effect.succeed(now) : Effect.as(ClockWatch.confirm(sql), null)
    )
}))

export class ClockStore extends Context.Service<ClockStore>()("rookery/store/ClockStore", { make }) {}
