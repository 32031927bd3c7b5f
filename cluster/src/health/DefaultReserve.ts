/** Whether the disks have a reserve without a setting. */
import * as Disk from "@rookery/observe/Disk"
import { beganBefore06 } from "@rookery/store/db/ServerAge"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"

export const load: Effect.Effect<void, SqlError.SqlError, SqlClient.SqlClient> = Effect.gen(function*() {
  Disk.setHasDefaultReserve(!(yield* beganBefore06(yield* SqlClient.SqlClient)))
})
