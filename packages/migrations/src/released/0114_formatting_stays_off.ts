/** A server that upgrades ignores `content_type`, as it always did, until its owner turns formatting on. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `0069_confirmation_stays_off.ts` explains the times and the row's version. */
const keepOff = `
DO $$ BEGIN
  IF to_regclass('rookery_migrations') IS NULL THEN RETURN; END IF;
  IF EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 1 AND created_at <> now()) THEN
    ALTER TABLE server_options DISABLE TRIGGER replicated;
    INSERT INTO server_options VALUES ('formatting', 'false') ON CONFLICT DO NOTHING;
    ALTER TABLE server_options ENABLE TRIGGER replicated;
    PERFORM replicated_record('server_options', '{"name": "formatting"}', 0, own_datacenter());
  END IF;
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.asVoid(sql.unsafe(keepOff)))
