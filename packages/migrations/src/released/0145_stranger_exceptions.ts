/**
 * Safety mode holds accepted senders. A class reaches the staff, and newcomers' invitations count against their
 * allowance. A surge causes no second mail with cells.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const functions = [
  `CREATE OR REPLACE FUNCTION notice_verdict(hearer bigint, other bigint, what smallint, private boolean)
RETURNS smallint LANGUAGE plpgsql STABLE AS $$
DECLARE
  policy notification_policies;
  result smallint := 0;
  followed boolean;
BEGIN
  IF what = 7 AND hearer = other THEN RETURN 0; END IF;
  IF NOT hears(hearer, other) THEN RETURN 2; END IF;
  IF what IN (5, 6, 7) THEN RETURN 0; END IF;
  IF NOT EXISTS (SELECT FROM notification_policies WHERE account = hearer)
      AND NOT EXISTS (SELECT FROM safety_modes WHERE account = hearer AND ends_at > now()) THEN
    RETURN 0;
  END IF;
  SELECT * INTO policy FROM notification_policies WHERE account = hearer;
  IF EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted) THEN
    RETURN keeps_out(hearer, other)::int;
  END IF;
  followed := EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active);
  IF NOT followed THEN
    result := policy.not_following;
    IF private THEN result := greatest(result, policy.private_mentions); END IF;
    IF policy.new_accounts > result AND to_timestamp(((other >> 22) + 1735689600000) / 1000.0) > now() - interval '30 days' THEN
      result := policy.new_accounts;
    END IF;
  END IF;
  IF policy.not_followers > result AND what <> 2 AND
    NOT EXISTS (SELECT FROM follows WHERE follower = other AND followee = hearer AND active) THEN
    result := policy.not_followers;
  END IF;
  RETURN greatest(result, keeps_out(hearer, other)::int);
END $$`,
  `CREATE OR REPLACE FUNCTION newcomer_verdict(hearer bigint, other bigint, post bigint) RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  allowance CONSTANT integer := 5;
  since CONSTANT timestamptz := now() - interval '24 hours';
  sent record;
  is_in_crowd boolean;
  is_held boolean;
  is_of_intake boolean;
BEGIN
  IF NOT spam_protection() OR NOT is_newcomer(other) THEN RETURN 0; END IF;
  IF EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active)
      OR EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted)
      OR EXISTS (
        SELECT FROM (
          SELECT post_id FROM post_mentions WHERE account = ANY (ARRAY[other]) ORDER BY account DESC, post_id DESC LIMIT 20
        ) m, post_by_id(m.post_id) p WHERE p.author = hearer AND p.deleted_at IS NULL) THEN
    RETURN 0;
  END IF;
  SELECT bool_or(held) FILTER (WHERE recipient = hearer AND post_id = post) AS was_held, bool_or(in_crowd) AS in_crowd,
    count(*) FILTER (WHERE created_at > since AND recipient = hearer) AS posts,
    count(DISTINCT recipient) FILTER (WHERE created_at > since AND recipient <> hearer) AS other_people
  INTO sent FROM newcomer_mentions WHERE sender = other;
  IF sent.was_held IS NOT NULL THEN RETURN sent.was_held::int; END IF;
  is_held := sent.posts >= allowance OR sent.other_people >= allowance;
  is_of_intake := is_newcomer(hearer) OR EXISTS (SELECT FROM account_roles WHERE account = hearer);
  IF is_held AND NOT is_of_intake THEN RETURN 1; END IF;
  is_in_crowd := sent.in_crowd IS TRUE OR joined_in_crowd(other);
  IF NOT is_in_crowd AND is_of_intake THEN RETURN 0; END IF;
  IF is_held THEN RETURN 1; END IF;
  is_held := is_in_crowd AND EXISTS (
    SELECT FROM newcomer_mentions WHERE recipient = hearer AND NOT held AND created_at > since OFFSET allowance - 1);
  INSERT INTO newcomer_mentions VALUES (other, hearer, post, is_held, is_in_crowd) ON CONFLICT DO NOTHING;
  RETURN is_held::int;
END $$`,
  `CREATE OR REPLACE FUNCTION sign_up_applied() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_up_hold WHERE surge_began_at IS NOT NULL AND ends_at > now()) AND spam_protection() THEN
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
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $$`,
  `CREATE OR REPLACE FUNCTION notify_of_group_event() RETURNS trigger LANGUAGE plpgsql AS $$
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
    IF verdict = 0 THEN verdict := newcomer_verdict(NEW.account, NEW.sender, -NEW.id); END IF;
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
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(functions, (text) => sql.unsafe(text), { discard: true })
)
