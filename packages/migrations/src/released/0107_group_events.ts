/**
 * Notifications about groups, and about decided reports. The transaction that causes one writes a row of `group_events`.
 * The table is replicated, so each datacenter notifies its own people. A notification shows for as long as its row holds.
 * Kinds 13 to 18 are `group.invitation`, `.request`, `.approval`, `.removal`, `.post_removal` and `report.decision`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `account` is the person whom it is about. `sender` is the inviter, the person who asks, or the group. */
const table = [
  `CREATE TABLE group_events (
    id bigint PRIMARY KEY DEFAULT global_id(),
    group_id bigint NOT NULL,
    kind smallint NOT NULL,
    account bigint NOT NULL,
    sender bigint NOT NULL,
    withdrawn boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE INDEX group_events_of_person ON group_events (group_id, account)",
  "SELECT replicate_table('group_events')",
  "ALTER TABLE mail_choices ADD COLUMN groups boolean"
]

const record = `
CREATE FUNCTION record_group_event(place bigint, what integer, person bigint, other bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM groups WHERE account = place) THEN RETURN; END IF;
  UPDATE group_events SET withdrawn = false
  WHERE group_id = place AND account = person AND kind = what AND sender = other AND withdrawn
    AND created_at > now() - interval '1 day';
  IF FOUND THEN RETURN; END IF;
  DELETE FROM group_events WHERE group_id = place AND account = person AND kind = what AND kind <> 17;
  INSERT INTO group_events (group_id, kind, account, sender) VALUES (place, what, person, other);
END $$`

const end = `
CREATE FUNCTION end_group_event(place bigint, what integer, person bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM follows WHERE follower = person AND followee = place AND active) THEN
    UPDATE group_events SET withdrawn = true WHERE group_id = place AND account = person AND kind = what AND NOT withdrawn;
    RETURN;
  END IF;
  DELETE FROM group_events WHERE group_id = place AND account = person AND kind = what;
  IF what = 14 THEN PERFORM record_group_event(place, 15, person, place); END IF;
END $$`

/** The ends wait for the commit, when it is known whether the person has become a member. */
const causes = [
  `CREATE FUNCTION group_invitation_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(coalesce(NEW.group_id, OLD.group_id)) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN PERFORM record_group_event(NEW.group_id, 13, NEW.account, NEW.inviter);
  ELSE PERFORM end_group_event(OLD.group_id, 13, OLD.account);
  END IF;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER group_invited AFTER INSERT ON group_invitations FOR EACH ROW WHEN (NEW.inviter <> NEW.account)
    EXECUTE FUNCTION group_invitation_changed()`,
  `CREATE CONSTRAINT TRIGGER group_invitation_ended AFTER DELETE ON group_invitations DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.inviter <> OLD.account) EXECUTE FUNCTION group_invitation_changed()`,
  `CREATE FUNCTION group_request_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  place bigint := coalesce(NEW.target, OLD.target);
BEGIN
  IF is_remote(place) OR NOT EXISTS (SELECT FROM groups WHERE account = place) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN PERFORM record_group_event(place, 14, NEW.account, NEW.account);
  ELSIF NOT EXISTS (SELECT FROM follow_requests WHERE account = OLD.account AND target = place) THEN
    PERFORM end_group_event(place, 14, OLD.account);
  END IF;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER group_requested AFTER INSERT ON follow_requests FOR EACH ROW EXECUTE FUNCTION group_request_changed()",
  `CREATE CONSTRAINT TRIGGER group_request_ended AFTER DELETE ON follow_requests DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION group_request_changed()`,
  `CREATE FUNCTION group_post_removed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.post_id) OR current_setting('rookery.applying', true) = 'moderation_log' THEN RETURN NULL; END IF;
  PERFORM record_group_event(place, 17, NEW.account, place)
  FROM (SELECT (parts ->> 'group')::bigint FROM posts WHERE id = NEW.post_id) p (place) WHERE place IS NOT NULL;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER group_post_removed AFTER INSERT ON moderation_log FOR EACH ROW
    WHEN (NEW.action = 'delete_post' AND NEW.actor IS DISTINCT FROM NEW.account) EXECUTE FUNCTION group_post_removed()`
]

/** A datacenter gets older events at its upgrade, or when it is added. They are no news any more. */
const notify = [
  `CREATE FUNCTION notify_of_group_event() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY[NEW.account];
  verdict smallint := 0;
BEGIN
  IF NEW.kind = 14 THEN people := ARRAY(SELECT account FROM group_roles WHERE group_id = NEW.group_id); END IF;
  people := ARRAY(
    SELECT p FROM unnest(people) p WHERE NOT is_remote(p) AND NOT silences_group(p, NEW.group_id) AND (
      NEW.sender = NEW.group_id OR hears(p, NEW.sender) OR NOT EXISTS (SELECT FROM authors WHERE account = NEW.sender)));
  IF people = '{}' THEN RETURN NULL; END IF;
  IF NEW.kind = 13 AND hears(NEW.account, NEW.sender) THEN
    verdict := greatest(notice_verdict(NEW.account, NEW.sender, NEW.kind, false),
      (SELECT limited_verdict(NEW.account, NEW.sender) FROM restrictions WHERE account = NEW.sender AND limited));
  END IF;
  IF verdict = 0 THEN
    PERFORM notify_about(people, NEW.kind, NEW.id, NEW.sender, CASE WHEN NEW.kind = 14 THEN
      concat_ws('-', 'group.request', NEW.group_id, floor(extract(epoch FROM now()) / 43200)) END);
  ELSIF verdict = 1 THEN
    WITH held AS (
      INSERT INTO notifications (account, kind, object, from_account, filtered)
      VALUES (NEW.account, NEW.kind, -NEW.id, NEW.sender, true) ON CONFLICT DO NOTHING RETURNING account, from_account
    )
    INSERT INTO notification_requests (account, from_account) SELECT * FROM held
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false;
  END IF;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER notify_of_group_event AFTER INSERT OR UPDATE ON group_events FOR EACH ROW
    WHEN (NOT NEW.withdrawn AND NEW.kind >= 13 AND NEW.kind <= 17 AND NEW.created_at > now() - interval '7 days')
    EXECUTE FUNCTION notify_of_group_event()`,
  `CREATE FUNCTION notify_of_decision() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM notify_about(ARRAY[reporter], 18, id, reporter, NULL) FROM reports
  WHERE id = (to_jsonb(NEW) ->> TG_ARGV[0])::bigint AND reporter IS NOT NULL AND resolved_by IS DISTINCT FROM reporter;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved_at ON reports FOR EACH ROW
    WHEN (OLD.resolved_at IS NULL AND NEW.resolved_at IS NOT NULL) EXECUTE FUNCTION notify_of_decision('id')`,
  `CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved ON group_reports FOR EACH ROW
    WHEN (NEW.resolved AND NOT OLD.resolved) EXECUTE FUNCTION notify_of_decision('report')`
]

/** Earlier versions ask `shows_staff_notification` about all that is no post. It hides the kinds that they do not know. */
const shows = [
  `CREATE FUNCTION shows_own_notification(hearer bigint, what smallint, subject bigint) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF what = 18 THEN
    RETURN EXISTS (SELECT FROM reports WHERE id = subject AND resolved_at IS NOT NULL)
      OR EXISTS (SELECT FROM group_reports WHERE report = subject AND resolved);
  END IF;
  RETURN what < 18 AND EXISTS (
    SELECT FROM group_events e JOIN authors g ON g.account = e.group_id AND NOT g.disabled
    WHERE e.id = subject AND NOT e.withdrawn AND NOT silences_group(hearer, e.group_id)
      AND (e.sender = e.group_id OR hears(hearer, e.sender))
      AND (e.kind <> 14 OR EXISTS (SELECT FROM group_roles r WHERE r.group_id = e.group_id AND r.account = hearer)
        AND EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = e.group_id AND active)));
END $$`,
  `CREATE OR REPLACE FUNCTION shows_staff_notification(hearer bigint, what smallint, subject bigint, sender bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN what = 10 OR (what IN (8, 9) AND EXISTS (SELECT FROM accounts WHERE id = hearer AND (admin OR role IS NOT NULL))
    AND (has_second_factor(hearer) OR NOT needs_second_factor(hearer))
    AND EXISTS (SELECT FROM accounts WHERE id = sender AND NOT gone AND username <> '')
    AND (what <> 8 OR EXISTS (SELECT FROM reports r JOIN accounts a ON a.id = r.target WHERE r.id = subject)));
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...table, record, end, ...causes, ...notify, ...shows], (text) => sql.unsafe(text), {
      discard: true
    })
)
