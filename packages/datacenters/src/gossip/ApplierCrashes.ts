/**
 * Tells repair when a runner crashed while it applied changes, since its queue of `LaterRequests.ts` is lost. A row of
 * `cluster_settings` exists while an origin's applier runs, so the next applier finds one only after a crash.
 */
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import type { ScanStore } from "./ScanStore.ts"

const retries = { times: 5, schedule: Schedule.spaced(1_000) }

/** Limits the delay of a runner's stop. */
const deleteMillisMax = 1_000

/** An applier also ends while its runner goes on: when its shard moves, or after a pause that outlasts the shard's lock. */
const endNotRecorded =
  "this runner could not record that it no longer applies a datacenter's changes; repair will check for lost ones"

export const make = Effect.fnUntraced(function*(scans: Pick<ScanStore, "noteLoss">) {
  const sql = yield* SqlClient.SqlClient
  return Effect.fnUntraced(function*(origin: number, applying: Effect.Effect<void>) {
    // Two appliers can overlap for a moment, and each may delete only its own row.
    const [name, holder] = [`applier:${origin}`, randomUUID()]
    yield* Effect.gen(function*() {
      if ((yield* sql`SELECT FROM cluster_settings WHERE name = ${name}`).length > 0) yield* scans.noteLoss()
      yield* sql`
        INSERT INTO cluster_settings (name, value) VALUES (${name}, ${holder})
        ON CONFLICT (name) DO UPDATE SET value = excluded.value`
    }).pipe(
      Effect.retry(retries),
      Effect.catch((error) => Effect.logWarning("repair may not learn of a crash, and may find lost data late", error))
    )
    yield* Effect.ensuring(
      applying,
      sql`DELETE FROM cluster_settings WHERE name = ${name} AND value = ${holder}`.pipe(
        Effect.timeout(deleteMillisMax),
        Effect.catch((error) => Effect.logInfo(endNotRecorded, error))
      )
    )
  })
})
