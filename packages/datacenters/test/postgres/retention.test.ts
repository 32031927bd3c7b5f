/** Which datacenters become sparse if `REMOTE_POST_DAYS` is not set. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Retention from "../../src/rows/Retention.ts"
import * as GossipFixture from "./GossipFixture.ts"

const day = 86_400_000

/** Its first migration is older than the others. */
const upgraded = "UPDATE rookery_migrations SET created_at = created_at - interval '1 minute' WHERE migration_id = 1"

describe("the days for which remote rows are kept", () => {
  it.live.each([
    { name: "are 7 in a new installation", setUp: "SELECT", setting: undefined, days: 7 },
    { name: "have no limit there with the setting 0", setUp: "SELECT", setting: 0, days: null },
    { name: "have no limit after an upgrade", setUp: upgraded, setting: undefined, days: null },
    { name: "follow the setting after an upgrade", setUp: upgraded, setting: 3 * day, days: 3 }
  ])(
    "$name",
    ({ days, setting, setUp }) =>
      Effect.flatMap(GossipFixture.datacenter(0), ({ run }) =>
        run(Effect.gen(function*() {
          const sql = yield* SqlClient.SqlClient
          // The failure rolls everything back, since other tests reuse this database.
          const rows = yield* Effect.flip(sql.withTransaction(Effect.gen(function*() {
            yield* sql.unsafe(setUp)
            yield* Retention.raise(sql, setting)
            return yield* Effect.fail(
              yield* sql`
            SELECT round(((${GossipFixture.idOf(0)} - rows_from) >> 22) / ${day}::float8)::int AS days
            FROM gossip_datacenters WHERE own`
            )
          })))
          assert.deepStrictEqual(rows, [{ days }])
        })))
  )
})
