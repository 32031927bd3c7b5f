/** A server that upgrades from before `0059_sign_up` lets new accounts in without a confirmation, as it always did. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `now()` is the time of this transaction, which also runs `0059_sign_up` for such a server. In a new database it runs
 * the first migration too. A restore loads the times of the backup before it migrates.
 *
 * The row gets the oldest possible version. So a datacenter that upgrades late does not undo the owner's choice.
 */
const keepOff = `
DO $$ BEGIN
  IF to_regclass('rookery_migrations') IS NULL THEN RETURN; END IF;
  IF EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 59 AND created_at = now())
      AND EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 1 AND created_at <> now()) THEN
    ALTER TABLE server_options DISABLE TRIGGER replicated;
    INSERT INTO server_options VALUES ('confirm_emails', 'false');
    ALTER TABLE server_options ENABLE TRIGGER replicated;
    PERFORM replicated_record('server_options', '{"name": "confirm_emails"}', 0, own_datacenter());
  END IF;
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.asVoid(sql.unsafe(keepOff)))
