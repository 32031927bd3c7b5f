/** On a server that skipped release 0.4, `FOR_YOU_WEIGHT_SIMILAR_LIKES=0` also turns `related_posts` off. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `0080_for_you_tuning` came with `related_posts`, and runs in this transaction for such a server.
 * `0069_confirmation_stays_off.ts` explains the times and the row's version. The row is no option of the owner. It is
 * in this table so that it reaches datacenters that are added later.
 */
const tie = `
DO $$ BEGIN
  IF to_regclass('rookery_migrations') IS NULL THEN RETURN; END IF;
  IF EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 80 AND created_at = now())
      AND EXISTS (SELECT FROM rookery_migrations WHERE migration_id = 1 AND created_at <> now()) THEN
    ALTER TABLE server_options DISABLE TRIGGER replicated;
    INSERT INTO server_options VALUES ('related_posts_tied', 'true') ON CONFLICT DO NOTHING;
    ALTER TABLE server_options ENABLE TRIGGER replicated;
    PERFORM replicated_record('server_options', '{"name": "related_posts_tied"}', 0, own_datacenter());
  END IF;
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.asVoid(sql.unsafe(tie)))
