/** What "For you" has learned from this datacenter's engagement. It is derived, so backups leave it out. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`CREATE TABLE for_you_tuning (one boolean PRIMARY KEY DEFAULT true CHECK (one), tuning jsonb NOT NULL)`
  // A list has about 7 kB. Compressing it and cutting it into chunks costs more than the rest of its write.
  yield* sql`ALTER TABLE for_you_lists SET (toast_tuple_target = 8160)`
})
