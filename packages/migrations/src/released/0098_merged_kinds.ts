/** A notification knows all its causes, also while it is filtered, and lasts as long as one of them does. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Numbers of notifications. */
const [mention, update, status, quote, quotedUpdate] = [4, 5, 6, 11, 12]

/** As in `0072_one_notification`, except that two filtered causes merge too. */
const merge = `
CREATE OR REPLACE FUNCTION merge_notification() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  kinds smallint[] := ARRAY[${mention}, ${quote}, ${status}]::smallint[];
  post bigint := NEW.object;
  known notifications;
  best smallint;
BEGIN
  IF NEW.kind = ANY (kinds) THEN
    SELECT * INTO known FROM notifications
    WHERE account = NEW.account AND kind = ANY (kinds) AND object = post AND from_account = NEW.from_account
      AND NOT withdrawn
    ORDER BY kind <> NEW.kind LIMIT 1;
  ELSE
    IF NEW.kind = ${quotedUpdate} THEN SELECT quoted INTO post FROM quotes WHERE post_id = NEW.object; END IF;
    SELECT * INTO known FROM notifications
    WHERE account = NEW.account AND kind IN (${mention}, ${update}) AND object = post AND from_account = NEW.from_account
      AND arrived = pg_current_xact_id() AND NOT filtered LIMIT 1;
  END IF;
  IF known.id IS NULL OR known.kind = NEW.kind THEN RETURN NEW; END IF;
  IF (NEW.filtered AND NOT known.filtered) OR NEW.kind = ANY (known.merged) THEN RETURN NULL; END IF;
  IF known.filtered AND NOT NEW.filtered THEN
    DELETE FROM notifications WHERE account = NEW.account AND id = known.id;
    DELETE FROM notification_requests r
    WHERE r.account = NEW.account AND r.from_account = NEW.from_account AND NOT r.accepted AND NOT EXISTS (
      SELECT FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered);
    NEW.merged := known.kind || known.merged;
    RETURN NEW;
  END IF;
  best := CASE WHEN array_position(kinds, NEW.kind) < array_position(kinds, known.kind) THEN NEW.kind ELSE known.kind END;
  DELETE FROM notifications
  WHERE account = NEW.account AND kind = best AND object = post AND from_account = NEW.from_account AND withdrawn;
  UPDATE notifications SET kind = best, merged = array_remove(ARRAY[known.kind, NEW.kind] || known.merged, best)
  WHERE account = NEW.account AND id = known.id;
  IF NOT NEW.filtered THEN PERFORM queue_push(NEW.account, ARRAY[known.id], known.kind || known.merged); END IF;
  RETURN NULL;
END $$`

const fallBack = `
CREATE FUNCTION keep_merged_notification() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF OLD.kind = ${mention} AND ${quote} = ANY (OLD.merged)
      AND NOT EXISTS (SELECT FROM quotes WHERE post_id = OLD.object AND revoked) THEN
    OLD.kind := ${quote};
  ELSIF ${status} = ANY (OLD.merged) THEN
    OLD.kind := ${status};
  ELSE
    RETURN NEW;
  END IF;
  OLD.merged := array_remove(OLD.merged, OLD.kind);
  RETURN OLD;
END $$`

const trigger = `
CREATE TRIGGER keep_merged_notification BEFORE UPDATE OF withdrawn ON notifications FOR EACH ROW
WHEN (NEW.withdrawn AND NOT OLD.withdrawn AND OLD.merged IS NOT NULL) EXECUTE FUNCTION keep_merged_notification()`

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([merge, fallBack, trigger], (text) => sql.unsafe(text), { discard: true })
)
