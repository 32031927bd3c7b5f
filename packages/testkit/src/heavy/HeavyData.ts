/**
 * A data set with a viewer who has as much of everything as the limits allow, and a light viewer to compare with.
 * `Names.ts` has the sizes, and `Story.ts` says who did what.
 */
import * as Client from "@rookery/store/db/Client"
import { Array as Arrays, Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { addRows } from "../hot/HotData.ts"
import * as Names from "./Names.ts"
import * as Story from "./Story.ts"

/** `ANALYZE` samples 300 times as many rows. That is more than any table has, so each load gets the same plans. */
const statisticsTarget = 1_100

const fill = Effect.fnUntraced(function*(names: Names.Names) {
  const sql = yield* SqlClient.SqlClient
  const { group, heavy, light, owner, person } = names
  yield* addRows(
    sql,
    [owner, heavy, light, ...Arrays.makeBy(Names.people, person), ...Arrays.makeBy(heavy.sizes.groups, group)],
    [...Story.community(names), ...Story.groups(names), ...Story.viewers(names)]
  )
  yield* sql`UPDATE accounts SET admin = true, role = 'owner' WHERE id = ${BigInt(owner.id)}`
  // Each statement above wrote one kind of post. A real server stores posts in the order of their ids.
  yield* sql`CLUSTER posts USING posts_pkey`
  yield* sql`VACUUM`
  yield* sql.withTransaction(
    Effect.andThen(sql.unsafe(`SET LOCAL default_statistics_target = ${statisticsTarget}`), sql`ANALYZE`)
  )
  return names
})

/** Fills a migrated, empty database on which no server runs yet. It needs a superuser. */
export const load = (databaseUrl: string, now: number) =>
  Effect.provide(
    fill(Names.make(now)),
    Client.operatorLayer({ url: Redacted.make(databaseUrl), applicationName: "heavy data" })
  )
