/** Only admitted newcomers make a crowd. All their mentions are recorded, so that a surge can hold and vouching release them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const madeAt = (id: string): string => `to_timestamp(((${id} >> 22) + 1735689600000) / 1000.0)`

const joinedAt = (id: string): string => `least(${madeAt(id)}, (SELECT created_at FROM sign_ups WHERE account = ${id}))`

/** Pending sign-ups are cheap to skip, so they have the wider limit. */
const admitted = (range: string, order: "ASC" | "DESC"): string => `ARRAY(
    SELECT account FROM (
      SELECT account, pending FROM sign_ups WHERE ${range} ORDER BY account ${order} LIMIT 1000
    ) near WHERE NOT pending LIMIT 200)`

const signUps = [
  "ALTER TABLE sign_ups ADD COLUMN group_only boolean NOT NULL DEFAULT false",
  "ALTER TABLE sign_up_hold ADD COLUMN prolonged_at timestamptz",
  `CREATE OR REPLACE FUNCTION is_newcomer(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  span CONSTANT interval := '72 hours';
  made_at timestamptz := ${madeAt("who")};
  joined sign_ups;
BEGIN
  IF made_at <= now() - span THEN RETURN false; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = who) THEN RETURN false; END IF;
  SELECT * INTO joined FROM sign_ups WHERE account = who;
  IF NOT FOUND THEN
    RETURN made_at > now() - interval '30 seconds' AND is_remote(who)
      AND NOT EXISTS (SELECT FROM app_accounts WHERE account = who) AND NOT EXISTS (SELECT FROM groups WHERE account = who);
  END IF;
  IF joined.vouched OR joined.created_at <= now() - span
      OR EXISTS (SELECT FROM sign_up_decisions WHERE account = who AND approved) THEN
    RETURN false;
  END IF;
  IF joined.invited_by IS NULL OR joined.group_only THEN RETURN true; END IF;
  RETURN NOT EXISTS (SELECT FROM account_roles WHERE account = joined.invited_by) AND (
    ${joinedAt("joined.invited_by")} > joined.created_at - span
    OR EXISTS (SELECT FROM restrictions WHERE account = joined.invited_by AND (limited OR suspended_at IS NOT NULL)));
END $$`,
  `CREATE OR REPLACE FUNCTION sign_up_applied() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_up_hold WHERE actor IS NULL AND ends_at > now()) AND spam_protection() THEN
      RETURN NULL;
    END IF;
    IF EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) AND spam_protection() AND joined_in_crowd(NEW.account)
        AND NOT EXISTS (SELECT FROM sign_up_hold WHERE ends_at > now())
        AND NOT EXISTS (SELECT FROM server_options WHERE name = 'sign_up' AND value <> '"open"') THEN
      RETURN NULL;
    END IF;
    IF (TG_OP = 'INSERT' OR NOT OLD.confirmed) AND NOT EXISTS (
      SELECT FROM sign_ups u WHERE pending AND confirmed AND account <> NEW.account
        AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)
        AND u.created_at >= coalesce(
          (SELECT prolonged_at FROM sign_up_hold WHERE ends_at > now() AND prolonged_at <= NEW.created_at), '-infinity')
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $$`
]

const crowds = [
  `CREATE FUNCTION is_active_newcomer(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
  RETURN NOT EXISTS (SELECT FROM accounts WHERE id = who AND disabled_at IS NOT NULL) AND is_newcomer(who);
END $$`,
  `CREATE FUNCTION is_crowd(people bigint[]) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  class_size CONSTANT integer := 40;
BEGIN
  IF cardinality(people) <= class_size THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM unnest(people) who WHERE is_active_newcomer(who) OFFSET class_size);
END $$`,
  `CREATE OR REPLACE FUNCTION joined_in_crowd(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  six_hours CONSTANT bigint := 21600000::bigint << 22;
BEGIN
  RETURN is_crowd(${admitted("account BETWEEN who - six_hours AND who", "DESC")}
    || ${admitted("account BETWEEN who + 1 AND who + six_hours", "ASC")});
END $$`,
  `CREATE FUNCTION surge_first_id() RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
  surge_size CONSTANT integer := 50;
  ninety_minutes CONSTANT bigint := 5400000::bigint << 22;
  lowest bigint := (
    SELECT (extract(epoch FROM surge_began_at) * 1000 - 1735689600000)::bigint << 22 FROM sign_up_hold
    WHERE ends_at > now() AND (actor IS NULL OR surge_began_at > now() - interval '7 hours'));
BEGIN
  IF lowest IS NULL OR NOT spam_protection() THEN RETURN NULL; END IF;
  IF NOT EXISTS (
    SELECT FROM (
      SELECT confirmed FROM sign_ups WHERE account BETWEEN lowest AND lowest + ninety_minutes ORDER BY account LIMIT 1000
    ) near WHERE confirmed OFFSET surge_size - 1
  ) THEN RETURN NULL; END IF;
  RETURN CASE WHEN is_crowd(${admitted("account >= lowest", "ASC")}) THEN lowest END;
END $$`,
  `CREATE OR REPLACE FUNCTION discounts_newcomers() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  established integer;
BEGIN
  IF NOT spam_protection() THEN RETURN false; END IF;
  SELECT count(*) INTO established FROM (
    SELECT FROM (SELECT id, disabled_at FROM accounts ORDER BY id LIMIT 100) oldest
    WHERE disabled_at IS NULL AND NOT is_newcomer(id) AND NOT EXISTS (SELECT FROM groups WHERE account = oldest.id OFFSET 0)
    LIMIT 10) found;
  IF server_is_young() THEN
    IF established < 10 THEN RETURN false; END IF;
  ELSIF established >= 3 THEN
    RETURN true;
  END IF;
  RETURN is_crowd(${admitted("true", "DESC")});
END $$`
]

const allowance = 5
const isRecent = "created_at > now() - interval '24 hours'"

const verdicts = [
  `ALTER TABLE newcomer_mentions
    ADD COLUMN counted boolean NOT NULL DEFAULT true, ADD COLUMN is_message boolean NOT NULL DEFAULT false`,
  `CREATE FUNCTION knows_newcomer(hearer bigint, other bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active)
    OR EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted)
    OR EXISTS (
      SELECT FROM (
        SELECT post_id FROM post_mentions WHERE account = ANY (ARRAY[other]) ORDER BY account DESC, post_id DESC LIMIT 20
      ) m, post_by_id(m.post_id) p WHERE p.author = hearer AND p.deleted_at IS NULL);
END $$`,
  `CREATE FUNCTION crowd_allowance(hearer bigint, in_review boolean DEFAULT false)
RETURNS integer LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN ${allowance} - count(*) FROM (
    SELECT FROM newcomer_mentions WHERE recipient = hearer AND NOT held AND ${isRecent}
      AND (in_crowd OR counted AND NOT in_review) AND is_active_newcomer(sender) LIMIT ${allowance}) shown;
END $$`,
  "DROP FUNCTION newcomer_verdict",
  `CREATE FUNCTION newcomer_verdict(hearer bigint, other bigint, post bigint, private boolean DEFAULT false)
RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  is_to_staff boolean;
  is_exempt boolean := false;
  is_counted boolean := false;
  is_in_crowd boolean := false;
  is_held boolean;
BEGIN
  IF NOT spam_protection() OR NOT is_newcomer(other) THEN RETURN 0; END IF;
  IF knows_newcomer(hearer, other) THEN RETURN 0; END IF;
  SELECT held INTO is_held FROM newcomer_mentions WHERE sender = other AND recipient = hearer AND post_id = post;
  IF FOUND THEN RETURN is_held::int; END IF;

  is_to_staff := EXISTS (SELECT FROM account_roles WHERE account = hearer);
  IF is_to_staff AND private
      AND NOT EXISTS (SELECT FROM newcomer_mentions WHERE sender = other AND recipient = hearer AND is_message) THEN
    is_exempt := (other >= surge_first_id()) IS NOT TRUE;
  END IF;
  IF NOT is_exempt AND (is_to_staff OR is_newcomer(hearer)) THEN
    is_in_crowd := joined_in_crowd(other);
    is_exempt := NOT is_in_crowd;
  END IF;
  IF NOT is_exempt THEN
    SELECT count(*) FILTER (WHERE recipient = hearer) < ${allowance}
      AND count(DISTINCT recipient) FILTER (WHERE recipient <> hearer) < ${allowance}
    INTO is_counted FROM newcomer_mentions m WHERE sender = other AND counted AND ${isRecent}
      AND NOT EXISTS (SELECT FROM accounts WHERE id = m.recipient AND disabled_at IS NOT NULL OFFSET 0);
  END IF;
  IF is_counted THEN
    is_in_crowd := is_in_crowd OR joined_in_crowd(other);
    is_held := is_in_crowd AND crowd_allowance(hearer) = 0;
  ELSE
    is_held := NOT is_exempt;
  END IF;
  INSERT INTO newcomer_mentions (sender, recipient, post_id, held, in_crowd, counted, is_message)
  VALUES (other, hearer, post, is_held, is_in_crowd, is_counted, private IS TRUE) ON CONFLICT DO NOTHING;
  RETURN is_held::int;
END $$`,
  `CREATE OR REPLACE FUNCTION mention_verdict(hearer bigint, other bigint, post bigint, thread bigint, private boolean)
RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  result smallint := notice_verdict(hearer, other, 4::smallint, private);
  was_held boolean;
BEGIN
  IF result = 2 AND NOT (private AND hears(hearer, other)) THEN RETURN 2; END IF;
  IF EXISTS (SELECT FROM restrictions WHERE account = other AND limited) THEN
    result := greatest(result, limited_verdict(hearer, other));
  END IF;
  IF private THEN
    SELECT filtered INTO was_held FROM notifications WHERE account = hearer AND kind = 4 AND object = post
      AND from_account BETWEEN other AND other ORDER BY from_account LIMIT 1;
    IF FOUND THEN RETURN was_held::int; END IF;
  END IF;
  IF result = 0 THEN result := newcomer_verdict(hearer, other, post, private); END IF;
  IF result = 0 OR NOT private THEN RETURN result; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = other) AND NOT EXISTS (SELECT FROM groups WHERE account = hearer)
      OR has_messaged(hearer, other, thread) THEN
    RETURN keeps_out(hearer, other)::int;
  END IF;
  RETURN result;
END $$`
]

const vouching = [
  "CREATE TABLE newcomer_releases (sender bigint PRIMARY KEY)",
  `CREATE FUNCTION queue_newcomer_release() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO newcomer_releases VALUES (NEW.account) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER queue_newcomer_release AFTER INSERT ON sign_up_decisions FOR EACH ROW
    WHEN (NEW.approved AND NOT NEW.mail) EXECUTE FUNCTION queue_newcomer_release()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...signUps, ...crowds, ...verdicts, ...vouching], (text) => sql.unsafe(text), { discard: true })
)
