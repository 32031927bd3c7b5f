/**
 * Lets a datacenter apply another's restrictions before its private posts. Blocks and removed followers between
 * datacenters also become rows of a replicated table, and what arrives ahead of them gets a queue.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const tables = [
  "ALTER TABLE replicated_cursors ADD COLUMN complete_to bigint NOT NULL DEFAULT 0",
  `CREATE TABLE access_changes (
     id bigint PRIMARY KEY DEFAULT global_id(),
     kind smallint NOT NULL,
     account bigint NOT NULL,
     target bigint,
     version bigint NOT NULL,
     verdict smallint,
     created_at timestamptz NOT NULL DEFAULT now())`,
  "CREATE INDEX access_changes_age ON access_changes (created_at)",
  "CREATE INDEX access_changes_locks ON access_changes (account, version) WHERE kind = 1",
  "SELECT replicate_table('access_changes')",
  "CREATE TABLE unapplied_access_changes (id bigint PRIMARY KEY)",
  `CREATE TABLE gossip_waiting (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     origin smallint NOT NULL,
     positions jsonb,
     message bytea,
     digest bytea,
     confirmed boolean NOT NULL DEFAULT false,
     notifications jsonb,
     attempts integer NOT NULL DEFAULT 0,
     created_at timestamptz NOT NULL DEFAULT now())`,
  "CREATE INDEX gossip_waiting_of_origin ON gossip_waiting (origin, id)",
  "CREATE UNIQUE INDEX gossip_waiting_digest ON gossip_waiting (digest, confirmed)",
  "ALTER TABLE backfills ADD COLUMN is_repeat boolean NOT NULL DEFAULT false",
  "CREATE TABLE waiting_markings (marking bigint PRIMARY KEY)"
]

const accessChanges = [
  `CREATE FUNCTION access_change_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.account) AND (NEW.target IS NULL OR NOT is_remote(NEW.target)) THEN
    INSERT INTO unapplied_access_changes VALUES (NEW.id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER access_change_arrived AFTER INSERT ON access_changes FOR EACH ROW EXECUTE FUNCTION access_change_arrived()",
  `CREATE OR REPLACE FUNCTION gossip_answered(f bigint, e bigint, said smallint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  r remote_follows;
  had_access boolean;
BEGIN
  SELECT * INTO r FROM remote_follows
  WHERE follower = f AND followee = e AND active AND (answer_version, verdict) < (version, said) FOR NO KEY UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  had_access := gossip_verdict(r) = 2 OR (gossip_verdict(r) = 0 AND NOT r.asked);
  UPDATE remote_follows SET answer_version = version, verdict = said WHERE follower = f AND followee = e RETURNING * INTO r;
  PERFORM gossip_put(home_of(f), 6::smallint, e, gossip_answer(r));
  IF had_access = (said = 2) THEN RETURN; END IF;
  IF said = 2 AND NOT EXISTS (SELECT FROM groups WHERE account = e) THEN RETURN; END IF;
  IF EXISTS (SELECT FROM accounts WHERE id = e AND disabled_at IS NULL) AND EXISTS (SELECT FROM accounts WHERE id = f AND NOT gone) THEN
    INSERT INTO access_changes (kind, account, target, version, verdict) VALUES (6, e, f, r.version, said);
  END IF;
END $$`,
  `CREATE OR REPLACE FUNCTION gossip_blocked() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  b blocks := CASE WHEN TG_OP = 'DELETE' THEN OLD ELSE NEW END;
  sent remote_blocks;
BEGIN
  IF is_remote(b.account) OR NOT is_remote(b.target) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN
    PERFORM gossip_answered(b.target, b.account, 3::smallint);
    IF EXISTS (SELECT FROM remote_follows WHERE follower = b.account AND followee = b.target AND active) THEN
      PERFORM gossip_follow_changed(b.account, b.target, false, false);
    END IF;
  END IF;
  INSERT INTO remote_blocks AS r (account, target, version, active)
  VALUES (b.account, b.target, nextval('gossip_versions'), TG_OP = 'INSERT')
  ON CONFLICT (account, target) DO UPDATE SET version = excluded.version, active = excluded.active RETURNING r.* INTO sent;
  PERFORM gossip_put(home_of(b.target), 7::smallint, b.account, gossip_block(sent));
  IF sent.active THEN
    INSERT INTO access_changes (kind, account, target, version) VALUES (7, b.account, b.target, sent.version);
  END IF;
  RETURN NULL;
END $$`,
  `CREATE OR REPLACE FUNCTION gossip_profile() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.remote THEN RETURN NULL; END IF;
  PERFORM gossip_put(-1::smallint, 1::smallint, NEW.id, gossip_account(NEW));
  IF TG_OP = 'UPDATE' AND NEW.locked AND NOT OLD.locked THEN
    INSERT INTO access_changes (kind, account, version) VALUES (1, NEW.id, NEW.gossip_version);
  END IF;
  RETURN NULL;
END $$`,
  `CREATE OR REPLACE FUNCTION gossip_settle(f bigint, e bigint) RETURNS integer LANGUAGE plpgsql AS $$
DECLARE
  r remote_follows; v smallint; done integer := 0; visible boolean; pending boolean; needs_approval boolean;
  stood boolean := EXISTS (SELECT FROM follows WHERE follower = f AND followee = e AND active);
  waited boolean := EXISTS (SELECT FROM follow_requests WHERE account = f AND target = e);
  blocked boolean := EXISTS (SELECT FROM blocks WHERE (account = f AND target = e) OR (account = e AND target = f));
BEGIN
  IF is_remote(f) THEN PERFORM gossip_decide(f, e); END IF;
  SELECT * INTO r FROM remote_follows WHERE follower = f AND followee = e;
  IF NOT FOUND THEN RETURN 0; END IF;
  v := gossip_verdict(r);
  needs_approval := r.asked;
  IF v = 0 AND r.active AND NOT r.asked AND NOT is_remote(f) THEN
    needs_approval := EXISTS (SELECT FROM accounts WHERE id = e AND locked)
      OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited);
  END IF;
  visible := r.active AND NOT blocked AND (v = 2 OR (v = 0 AND NOT needs_approval AND NOT is_remote(f)));
  pending := r.active AND NOT blocked AND NOT visible AND v < 3 AND (v = 1 OR needs_approval);
  IF visible <> stood THEN
    IF is_remote(f) THEN PERFORM gossip_far_edge(f, e, visible); ELSE PERFORM gossip_own_edge(f, e, visible); END IF;
    done := done + CASE WHEN visible THEN 1 ELSE 2 END;
  END IF;
  IF pending AND NOT waited THEN
    INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify, languages)
    SELECT f, e, a.no, b.no, coalesce(x.reblogs, true), coalesce(x.notify, false), x.languages
    FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follows x ON x.follower = f AND x.followee = e WHERE a.id = f;
    done := done + 4;
  ELSIF waited AND NOT pending THEN
    DELETE FROM follow_requests WHERE account = f AND target = e;
    done := done + 8;
  END IF;
  RETURN done;
END $$`
]

const heldNotifications = [
  `CREATE OR REPLACE FUNCTION quotes_added() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH counted AS (
    INSERT INTO quote_counts AS c SELECT quoted, count(*) FROM added WHERE is_open AND NOT revoked GROUP BY 1 ORDER BY 1
    ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + excluded.quotes RETURNING post_id
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT min(p.author), 7, jsonb_build_object('posts', jsonb_agg(post_id::text)), clock_timestamp()
  FROM counted CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = post_id AND deleted_at IS NULL LIMIT 1) p
  HAVING count(*) > 0;
  IF current_setting('rookery.holds_notifications', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM notify_of_quotes(array_agg(post_id)) FROM added HAVING count(*) > 0;
  RETURN NULL;
END $$`,
  `CREATE OR REPLACE FUNCTION quoted_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('rookery.holds_notifications', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM notify_audience(12, NEW.id, NEW.author, NULL);
  RETURN NULL;
END $$`
]

const markings = [
  `CREATE FUNCTION notify_of_marking(m important_posts) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY(
    SELECT follower FROM follows
    WHERE followee = m.group_id AND active AND follower <> m.marked_by AND NOT is_remote(follower)
      AND NOT silences_group(follower, m.group_id)
      AND (hears(follower, m.author) OR NOT EXISTS (SELECT FROM authors WHERE account = m.author)));
BEGIN
  WITH renewed AS (
    UPDATE notifications n SET id = DEFAULT, created_at = now(), arrived = pg_current_xact_id(), dismissed = false,
      merged = CASE WHEN n.kind = 6 OR 6 = ANY (n.merged) THEN n.merged ELSE n.merged || 6::smallint END
    WHERE n.account = ANY (people) AND n.kind IN (4, 6, 11) AND n.object = m.post_id AND n.from_account = m.author
      AND NOT n.withdrawn AND NOT n.filtered
    RETURNING n.id, n.account
  ), made AS (
    INSERT INTO notifications (account, kind, object, from_account)
    SELECT person, 6, m.post_id, m.author FROM unnest(people) person
    WHERE person NOT IN (SELECT account FROM renewed) ORDER BY person
    ON CONFLICT DO NOTHING RETURNING id, account
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(n.id::text)), clock_timestamp()
  FROM (TABLE renewed UNION ALL TABLE made) n JOIN accounts a ON a.id = n.account;
END $$`,
  `CREATE OR REPLACE FUNCTION notify_of_important_post() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.group_id) AND is_remote(NEW.post_id) AND processes_have_level(6) THEN
    INSERT INTO waiting_markings VALUES (NEW.id) ON CONFLICT DO NOTHING;
  ELSE
    PERFORM notify_of_marking(NEW);
  END IF;
  RETURN NULL;
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...tables, ...accessChanges, ...heldNotifications, ...markings], (text) => sql.unsafe(text), {
      discard: true
    })
)
