/**
 * One post gives a person one notification, whether it mentions them, quotes them, or rings their bell. A trigger sees
 * to that, since the causes come from several statements, from other datacenters in any order, and from earlier versions.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Numbers of notifications. */
const [mention, update, status, quote, quotedUpdate] = [4, 5, 6, 11, 12]
const ofPost = `ARRAY[${mention}, ${quote}, ${status}]::smallint[]`

/** For each subscription and kind, so that a flood of likes does not displace a mention. */
const waitingMax = 50

/** The kinds that a notification stands for besides its own. */
const column = "ALTER TABLE notifications ADD COLUMN merged smallint[]"

/** A subscription that asks for one of the kinds in `pushed` has had its message. */
const queue = `
CREATE FUNCTION queue_push(person bigint, ids bigint[], pushed smallint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM push_subscriptions WHERE account = person) THEN RETURN; END IF;
  INSERT INTO push_messages (subscription, kind, notification, account)
  SELECT w.subscription, w.kind, w.id, person FROM (
    SELECT s.id AS subscription, k.kind, n.id, row_number() OVER (PARTITION BY s.id, k.kind ORDER BY n.id) AS place
    FROM notifications n JOIN push_subscriptions s ON s.account = n.account AND NOT s.alerts && pushed
    CROSS JOIN LATERAL (SELECT x AS kind FROM unnest(n.kind || n.merged) x WHERE x = ANY (s.alerts) LIMIT 1) k
    WHERE n.account = person AND n.id = ANY (ids)
      AND NOT EXISTS (
        SELECT FROM push_messages m WHERE m.subscription = s.id AND m.kind = ANY (n.merged) AND m.notification = n.id)
      AND CASE s.policy
        WHEN 'all' THEN true
        WHEN 'followed' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.account AND f.followee = n.from_account AND f.active)
        WHEN 'follower' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.from_account AND f.followee = n.account AND f.active)
      END
  ) w
  WHERE w.place + (SELECT count(*) FROM push_messages m WHERE m.subscription = w.subscription AND m.kind = w.kind)
    <= ${waitingMax}
  ON CONFLICT DO NOTHING;
END $$`

const queueForOutbox = `
CREATE OR REPLACE FUNCTION queue_push_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_push(NEW.owner, ARRAY(SELECT jsonb_array_elements_text(NEW.payload->'ids')::bigint), '{}');
  RETURN NULL;
END $$`

/**
 * The first notification stays, and takes the more personal kind. Only a filtered one gives way to one that is not.
 * Notifications of an edit join what the same edit has caused. A repeat of a kind is left to `ON CONFLICT`.
 */
const merge = `
CREATE FUNCTION merge_notification() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  kinds smallint[] := ${ofPost};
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
  IF NEW.filtered OR NEW.kind = ANY (known.merged) THEN RETURN NULL; END IF;
  IF known.filtered THEN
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
  PERFORM queue_push(NEW.account, ARRAY[known.id], known.kind || known.merged);
  RETURN NULL;
END $$`

const trigger = `
CREATE TRIGGER merge_notification BEFORE INSERT ON notifications FOR EACH ROW
WHEN (NEW.kind IN (${mention}, ${update}, ${status}, ${quote}, ${quotedUpdate})) EXECUTE FUNCTION merge_notification()`

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([column, queue, queueForOutbox, merge, trigger], (text) => sql.unsafe(text), { discard: true })
)
