/** Safety mode, the allowance of newcomers, and one verdict for a message and its notification. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const safetyMode = [
  "CREATE TABLE safety_modes (account bigint PRIMARY KEY, ends_at timestamptz NOT NULL)",
  "SELECT replicate_table('safety_modes')",
  `CREATE FUNCTION keeps_out(person bigint, other bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM safety_modes WHERE account = person AND ends_at > now()) THEN RETURN false; END IF;
  RETURN person <> other AND NOT EXISTS (SELECT FROM account_roles WHERE account = other)
    AND NOT EXISTS (SELECT FROM follows WHERE follower = person AND followee = other AND active);
END $$`,
  `CREATE OR REPLACE FUNCTION thread_admits(who bigint, first_post bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  locker bigint;
  root record;
BEGIN
  SELECT group_id INTO locker FROM thread_locks WHERE thread = first_post;
  SELECT author, parts INTO root FROM posts WHERE id = first_post AND deleted_at IS NULL;
  IF locker IS NOT NULL OR root.parts -> 'group' IS NOT NULL THEN
    PERFORM FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = r.group_id AND f.active
    WHERE r.group_id = coalesce(locker, (root.parts ->> 'group')::bigint) AND r.account = who;
    IF FOUND OR locker IS NOT NULL THEN RETURN FOUND; END IF;
  END IF;
  PERFORM FROM blocks WHERE (account, target) IN ((who, root.author), (root.author, who));
  IF FOUND OR keeps_out(root.author, who) THEN RETURN false; END IF;
  IF root.parts -> 'replyPolicy' IS NULL THEN RETURN true; END IF;
  RETURN policy_admits(root.parts ->> 'replyPolicy', who, root.author,
    EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = first_post)
    OR coalesce(root.parts -> 'groupMentions' @> jsonb_build_array(jsonb_build_object('id', who::text)), false));
END $$`,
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
    RETURN 0;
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
END $$`
]

const newcomers = [
  `CREATE TABLE newcomer_mentions (
    sender bigint NOT NULL,
    recipient bigint NOT NULL,
    post_id bigint NOT NULL,
    held boolean NOT NULL,
    in_crowd boolean NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (sender, recipient, post_id)
  )`,
  "CREATE INDEX newcomer_mentions_shown ON newcomer_mentions (recipient, created_at) WHERE NOT held",
  "CREATE INDEX newcomer_mentions_age ON newcomer_mentions (created_at)",
  `CREATE FUNCTION newcomer_verdict(hearer bigint, other bigint, post bigint) RETURNS smallint LANGUAGE plpgsql AS $$
DECLARE
  allowance CONSTANT integer := 5;
  since CONSTANT timestamptz := now() - interval '24 hours';
  sent record;
  is_in_crowd boolean;
  is_held boolean;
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
  IF is_held AND NOT is_newcomer(hearer) THEN RETURN 1; END IF;
  is_in_crowd := sent.in_crowd IS TRUE OR joined_in_crowd(other);
  IF NOT is_in_crowd AND is_newcomer(hearer) THEN RETURN 0; END IF;
  IF is_held THEN RETURN 1; END IF;
  is_held := is_in_crowd AND EXISTS (
    SELECT FROM newcomer_mentions WHERE recipient = hearer AND NOT held AND created_at > since OFFSET allowance - 1);
  INSERT INTO newcomer_mentions VALUES (other, hearer, post, is_held, is_in_crowd) ON CONFLICT DO NOTHING;
  RETURN is_held::int;
END $$`
]

const verdicts = [
  `CREATE FUNCTION has_messaged(writer bigint, reader bigint, thread bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN thread IS NOT NULL AND EXISTS (
    SELECT FROM (
      SELECT visibility, mentions FROM post_by_id(thread) WHERE author = writer AND deleted_at IS NULL
      UNION ALL
      (SELECT visibility, mentions FROM posts WHERE conversation = ANY (ARRAY[thread]) AND author = writer AND deleted_at IS NULL
       ORDER BY conversation DESC, author DESC, id DESC LIMIT 100)
    ) own WHERE is_message_or_in_private_group(visibility)
      AND mentions @> jsonb_build_array(jsonb_build_object('id', reader::text)));
END $$`,
  `CREATE FUNCTION mention_verdict(hearer bigint, other bigint, post bigint, thread bigint, private boolean)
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
  IF result = 0 THEN result := newcomer_verdict(hearer, other, post); END IF;
  IF result = 0 OR NOT private THEN RETURN result; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = other) AND NOT EXISTS (SELECT FROM groups WHERE account = hearer)
      OR has_messaged(hearer, other, thread) THEN
    RETURN keeps_out(hearer, other)::int;
  END IF;
  RETURN result;
END $$`,
  `CREATE OR REPLACE FUNCTION quote_notify_each(what integer, others bigint[], privates boolean[], hearers bigint[], objects bigint[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH noticed AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, what, c.object, c.other, v.verdict = 1
    FROM unnest(hearers, objects, others, privates) AS c (account, object, other, private)
    CROSS JOIN LATERAL (SELECT CASE what WHEN 11 THEN mention_verdict(c.account, c.other, c.object, NULL, c.private)
      ELSE notice_verdict(c.account, c.other, 5::smallint, c.private) END OFFSET 0) AS v (verdict)
    WHERE v.verdict < 2 AND (what = 12
      OR silences_group(c.account, (SELECT (parts ->> 'group')::bigint FROM posts WHERE id = c.object LIMIT 1)) IS NOT TRUE)
    ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = 12
    RETURNING n.id, n.account, n.from_account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account)
    SELECT DISTINCT account, from_account FROM noticed WHERE filtered ORDER BY 1, 2
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', n.ids), clock_timestamp()
  FROM (SELECT account, jsonb_agg(id::text ORDER BY id) AS ids FROM noticed WHERE NOT filtered GROUP BY account) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...safetyMode, ...newcomers, ...verdicts], (text) => sql.unsafe(text), { discard: true })
)
