/** What "For you" has learned from this datacenter's engagement. It is derived, so backups leave it out. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * A server that already had "For you" keeps its fixed time scales and weights until its owner turns learning on.
 * `0069_confirmation_stays_off.ts` explains the times and the row's version.
 */
const keepFixed = `
DO $$ BEGIN
  IF to_regclass('rookery_migrations') IS NULL THEN RETURN; END IF;
  IF EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 68 AND created_at <> now()) THEN
    ALTER TABLE server_options DISABLE TRIGGER replicated;
    INSERT INTO server_options VALUES ('for_you_learning', 'false') ON CONFLICT DO NOTHING;
    ALTER TABLE server_options ENABLE TRIGGER replicated;
    PERFORM replicated_record('server_options', '{"name": "for_you_learning"}', 0, own_datacenter());
  END IF;
END $$`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`CREATE TABLE for_you_tuning (one boolean PRIMARY KEY DEFAULT true CHECK (one), tuning jsonb NOT NULL)`
  // A list has about 7 kB. Compressing it and cutting it into chunks costs more than the rest of its write.
  yield* sql`ALTER TABLE for_you_lists SET (toast_tuple_target = 8160)`
  yield* sql.unsafe(keepFixed)
})
