/** Generated from the functions.sql files by "npm run migrations". Do not edit. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `SET LOCAL check_function_bodies = off`,
  `DROP TRIGGER IF EXISTS notify_of_log_entry ON moderation_log`,
  `DROP TRIGGER IF EXISTS notify_of_group_event ON group_events`,
  `DROP TRIGGER IF EXISTS marked_post_edited ON posts`,
  `DROP TRIGGER IF EXISTS keep_app_ids ON webhook_deliveries`,
  `DROP TRIGGER IF EXISTS cached_notifications_unread ON markers`,
  `DROP TRIGGER IF EXISTS cached_notifications ON scheduled_posts`,
  `DROP TRIGGER IF EXISTS cached_notifications ON mutes`,
  `DROP TRIGGER IF EXISTS cached_notifications ON login_methods`,
  `DROP TRIGGER IF EXISTS cached_notifications ON group_roles`,
  `DROP TRIGGER IF EXISTS cached_notifications ON filters`,
  `DROP TRIGGER IF EXISTS cached_notifications ON conversation_mutes`,
  `DROP TRIGGER IF EXISTS cached_notifications ON blocks`,
  `DROP TRIGGER IF EXISTS cached_notifications ON app_messages`,
  `DROP TRIGGER IF EXISTS cached_notifications ON account_roles`,
  `DROP TRIGGER IF EXISTS tell_of_log_entry ON moderation_log`,
  `DROP TRIGGER IF EXISTS cached_renamed ON accounts`,
  `DROP FUNCTION IF EXISTS tell_of_log_entry()`,
  `DROP FUNCTION IF EXISTS silences_group(bigint,bigint)`,
  `DROP FUNCTION IF EXISTS shows_staff_notification(bigint,smallint,bigint,bigint)`,
  `DROP FUNCTION IF EXISTS shows_own_notification(bigint,smallint,bigint)`,
  `DROP FUNCTION IF EXISTS record_group_event(bigint,integer,bigint,bigint)`,
  `DROP FUNCTION IF EXISTS quote_notify_each(integer,bigint[],boolean[],bigint[],bigint[])`,
  `DROP FUNCTION IF EXISTS queue_webhooks(text,boolean,bigint,bigint)`,
  `DROP FUNCTION IF EXISTS notify_audience(integer,bigint,bigint,bigint)`,
  `DROP FUNCTION IF EXISTS notify_about(bigint[],integer,bigint,bigint,text)`,
  `DROP FUNCTION IF EXISTS notice_verdict(bigint,bigint,smallint,boolean)`,
  `DROP FUNCTION IF EXISTS newcomer_verdict(bigint,bigint,bigint,boolean)`,
  `DROP FUNCTION IF EXISTS mention_verdict(bigint,bigint,bigint,bigint,boolean)`,
  `DROP FUNCTION IF EXISTS mail_about(bigint[],text,bigint)`,
  `DROP FUNCTION IF EXISTS log_people(text,bigint[])`,
  `DROP FUNCTION IF EXISTS log_cache_change(text,text)`,
  `DROP FUNCTION IF EXISTS limited_verdict(bigint,bigint)`,
  `DROP FUNCTION IF EXISTS knows_newcomer(bigint,bigint)`,
  `DROP FUNCTION IF EXISTS hears(bigint,bigint)`,
  `DROP FUNCTION IF EXISTS gossip_has_references()`,
  `DROP FUNCTION IF EXISTS gossip_answered(bigint,bigint,smallint)`,
  `DROP FUNCTION IF EXISTS end_group_event(bigint,integer,bigint)`,
  `DROP FUNCTION IF EXISTS crowd_allowance(bigint,boolean)`,
  `DROP FUNCTION IF EXISTS cached_hearer_changed()`,
  `CREATE OR REPLACE FUNCTION account_machines()
 RETURNS SETOF integer
 LANGUAGE sql
 STABLE
AS $function$
  SELECT m.machine::integer FROM machine_leases m WHERE m.holder = 'shared'
    AND NOT EXISTS (SELECT FROM machine_leases part WHERE part.machine = 1024 + m.machine * 16 OFFSET 0)
$function$`,
  `CREATE OR REPLACE FUNCTION account_record_erased()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     DELETE FROM appeals WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanction_posts WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanctions WHERE account = OLD.id;
     DELETE FROM account_roles WHERE account = OLD.id;
     RETURN NULL;
   END $function$`,
  `CREATE OR REPLACE FUNCTION app_account_erased()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE app_accounts SET external_id = NULL, account = NULL, deleted_account = OLD.id WHERE account = OLD.id;
  UPDATE app_groups SET external_id = NULL, account = NULL WHERE account = OLD.id;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION backfill_author()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL);
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION backfill_listed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    AND NOT EXISTS (SELECT FROM authors WHERE account = NEW.account AND followers > 0)
    AND NOT EXISTS (SELECT FROM list_members m WHERE m.account = NEW.account AND m.id < NEW.id);
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION backfill_tag()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO backfills (datacenter, tag) SELECT number, NEW.tag FROM gossip_datacenters
  WHERE NOT own AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    AND NOT EXISTS (SELECT FROM followed_tags f WHERE f.tag = NEW.tag AND f.id < NEW.id);
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION cached_notified_follow()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
AS $function$
BEGIN
  IF NEW.active = coalesce(OLD.active, false) OR is_remote(NEW.follower) THEN RETURN NULL; END IF;
  -- Newcomers follow many people before their first notification. For them, one lookup replaces six.
  IF NOT EXISTS (SELECT FROM notifications WHERE account = NEW.follower) THEN RETURN NULL; END IF;
  IF EXISTS (SELECT FROM groups WHERE account = NEW.followee) OR EXISTS (
    SELECT FROM unnest(
      '{4, 5, 6, 7, 11}'::smallint[]
    ) k, LATERAL (
      SELECT from_account, object, row_number() OVER (ORDER BY object DESC ROWS UNBOUNDED PRECEDING) AS place
      FROM notifications WHERE account = NEW.follower AND kind = k ORDER BY object DESC LIMIT 500) n
    WHERE n.from_account = NEW.followee OR CASE WHEN k IN (4, 11) AND n.place <= 100
      THEN EXISTS (SELECT FROM post_by_id(n.object) c WHERE c.parts -> 'commentOn' IS NOT NULL OFFSET 0) END
  ) THEN
    PERFORM log_notified_among(ARRAY[NEW.follower]);
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION cached_notified_post()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
DECLARE
  people bigint[] := notified_by(OLD.author, OLD.id);
BEGIN
  IF TG_OP = 'UPDATE' AND NEW.deleted_at IS NULL AND (NEW.author, NEW.visibility, NEW.mentions, NEW.conversation)
      IS NOT DISTINCT FROM (OLD.author, OLD.visibility, OLD.mentions, OLD.conversation) THEN
    people := ARRAY(SELECT p FROM unnest(people) p WHERE EXISTS (SELECT FROM filters WHERE account = p OFFSET 0));
  ELSIF EXISTS (
    SELECT FROM unnest('{0, 1, 12}'::smallint[]) k, LATERAL (
      SELECT FROM notifications WHERE account = OLD.author AND kind = k AND object = OLD.id ORDER BY from_account LIMIT 1) n
  ) THEN
    people := people || OLD.author;
  END IF;
  IF is_followers_only(OLD.visibility) AND (NEW.deleted_at, NEW.visibility, NEW.mentions)
      IS DISTINCT FROM (OLD.deleted_at, OLD.visibility, OLD.mentions) THEN
    people := people || notified_of_comments(OLD.id, coalesce(OLD.conversation, OLD.id));
  END IF;
  PERFORM log_people('notifications', people);
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION cached_receiver_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_notified_among(array_agg((to_jsonb(coalesce(NEW, OLD)) ->> name)::bigint)) FROM unnest(TG_ARGV) name;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION cached_sender_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  changed bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  PERFORM log_people('notifications', notified_by(changed, NULL));
  IF TG_OP = 'DELETE' THEN PERFORM log_notified_among(ARRAY(SELECT account FROM account_roles)); END IF;
  IF EXISTS (SELECT FROM group_events WHERE group_id = changed)
      OR TG_OP <> 'INSERT' AND EXISTS (SELECT FROM groups WHERE account = changed)
      OR EXISTS (
        SELECT FROM (SELECT id, visibility FROM posts WHERE author = changed AND deleted_at IS NULL ORDER BY id DESC LIMIT 500) p
        WHERE is_followers_only(p.visibility) AND EXISTS (
          SELECT FROM posts c WHERE c.reply_to = p.id AND c.parts -> 'commentOn' IS NOT NULL OFFSET 0)) THEN
    PERFORM log_cache_change('allNotifications', '');
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION check_none_missed(wanted bigint, written bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF written < wanted THEN RAISE serialization_failure USING MESSAGE = 'another transaction has changed a row'; END IF;
  RETURN true;
END $function$`,
  `CREATE OR REPLACE FUNCTION count_reaction()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM move_reaction(coalesce(NEW.post_id, OLD.post_id), OLD.emoji, NEW.emoji);
  IF TG_OP = 'UPDATE' AND current_setting('rookery.quiet', true) IS DISTINCT FROM 'on' THEN
    WITH changed AS (
      -- A like from before a split may have no record yet.
      INSERT INTO remote_likes AS r (account, post_id, version, active, emoji)
      SELECT NEW.account, NEW.post_id, nextval('gossip_versions'), true, NEW.emoji WHERE is_remote(NEW.post_id)
      ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, emoji = excluded.emoji RETURNING r
    )
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT home_of(NEW.post_id), 8, NEW.account, gossip_like(r) FROM changed WHERE home_of(NEW.post_id) IS NOT NULL;
    PERFORM queue_webhooks('favourite.updated', false, NEW.account, NEW.post_id)
    WHERE current_setting('rookery.importing', true) IS DISTINCT FROM 'on';
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION crowd_allowance(receiver bigint, in_review boolean DEFAULT false)
 RETURNS integer
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN 5 - count(*) FROM (
    SELECT FROM newcomer_mentions WHERE recipient = receiver AND NOT held AND created_at > now() - interval '24 hours'
      AND (in_crowd OR counted AND NOT in_review) AND is_active_newcomer(sender) LIMIT 5) shown;
END $function$`,
  `CREATE OR REPLACE FUNCTION end_group_event(of_group bigint, of_kind integer, person bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT EXISTS (SELECT FROM follows WHERE follower = person AND followee = of_group AND active) THEN
    UPDATE group_events SET withdrawn = true WHERE group_id = of_group AND account = person AND kind = of_kind AND NOT withdrawn;
    RETURN;
  END IF;
  DELETE FROM group_events WHERE group_id = of_group AND account = person AND kind = of_kind;
  IF of_kind = 14 THEN PERFORM record_group_event(of_group, 15, person, of_group); END IF;
END $function$`,
  `CREATE OR REPLACE FUNCTION engagement_liked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO engagements (account, post_id, kind, more_accounts, more_posts)
  SELECT accounts[1], posts[1], 1, nullif(accounts[2:], '{}'), nullif(posts[2:], '{}') FROM (
    SELECT array_agg(account) AS accounts, array_agg(post_id) AS posts FROM (
      SELECT account, post_id, (row_number() OVER () - 1) / 100 AS part FROM new_rows
        WHERE post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
    ) numbered GROUP BY part
  ) parts WHERE NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false');
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION engagement_liked_elsewhere()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT NEW.account, NEW.post_id, CASE WHEN NEW.active THEN 1 ELSE -1 END
      WHERE is_remote(NEW.account) AND NEW.active <> coalesce(OLD.active, false)) AS e (account, post_id, kind)
        WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
          AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$`,
  `CREATE OR REPLACE FUNCTION engagement_unliked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT OLD.account, OLD.post_id, -1) AS e (account, post_id, kind)
      WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
        AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$`,
  `CREATE OR REPLACE FUNCTION for_you_mark_seen(reader bigint, marked bigint[], oldest bigint, most integer)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  part_size CONSTANT integer := 100;
  added bigint[];
BEGIN
  added := ARRAY(
    SELECT post FROM unnest(marked) post
    WHERE post NOT IN (SELECT unnest(post_ids) FROM for_you_seen_parts WHERE account = reader));
  IF added = '{}' THEN RETURN; END IF;
  UPDATE for_you_seen_parts SET post_ids = added || post_ids
  WHERE account = reader AND id = (SELECT max(id) FROM for_you_seen_parts WHERE account = reader)
    AND cardinality(post_ids) < part_size;
  IF FOUND THEN RETURN; END IF;
  DELETE FROM for_you_seen_parts WHERE account = reader AND (oldest > ALL(post_ids) OR id <= (
    SELECT id FROM for_you_seen_parts WHERE account = reader ORDER BY id DESC OFFSET most / part_size LIMIT 1));
  INSERT INTO for_you_seen_parts (account, post_ids) VALUES (reader, added);
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_answered(f bigint, e bigint, new_verdict smallint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  r remote_follows;
  had_access boolean;
BEGIN
  SELECT * INTO r FROM remote_follows
  WHERE follower = f AND followee = e AND active AND (answer_version, verdict) < (version, new_verdict) FOR NO KEY UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  had_access := gossip_verdict(r) = 2 OR (gossip_verdict(r) = 0 AND NOT r.asked);
  UPDATE remote_follows SET answer_version = version, verdict = new_verdict WHERE follower = f AND followee = e RETURNING * INTO r;
  PERFORM gossip_put(home_of(f), 6::smallint, e, gossip_answer(r));
  IF had_access = (new_verdict = 2) THEN RETURN; END IF;
  IF new_verdict = 2 AND NOT EXISTS (SELECT FROM groups WHERE account = e) THEN RETURN; END IF;
  IF EXISTS (SELECT FROM accounts WHERE id = e AND disabled_at IS NULL) AND EXISTS (SELECT FROM accounts WHERE id = f AND NOT gone) THEN
    INSERT INTO access_changes (kind, account, target, version, verdict) VALUES (6, e, f, r.version, new_verdict);
  END IF;
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_decide(f bigint, e bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  new_verdict smallint;
  invited boolean;
BEGIN
  IF NOT EXISTS (SELECT FROM remote_follows WHERE follower = f AND followee = e AND active AND answer_version < version) THEN
    RETURN;
  END IF;
  DELETE FROM group_invitations WHERE group_id = e AND account = f;
  invited := FOUND;
  SELECT CASE
    WHEN a.disabled_at IS NOT NULL OR EXISTS (SELECT FROM blocks WHERE account = e AND target = f) THEN 3
    WHEN invited THEN 2
    WHEN a.locked OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited)
      THEN 1 ELSE 2 END INTO new_verdict
  FROM accounts a WHERE a.id = e;
  PERFORM gossip_answered(f, e, coalesce(new_verdict, 3)::smallint);
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_edge_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  before boolean := TG_OP <> 'INSERT' AND OLD.active;
  after boolean := TG_OP <> 'DELETE' AND NEW.active;
  f bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.follower ELSE NEW.follower END;
  e bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.followee ELSE NEW.followee END;
BEGIN
  IF before = after OR is_remote(f) = is_remote(e) THEN RETURN NULL; END IF;
  -- A follow from before a split has no record until the sweep reaches it. Both halves derive this one (split/data/Relations.ts).
  IF before AND EXISTS (SELECT FROM split_sweep) THEN
    INSERT INTO remote_follows (follower, followee, version, active, answer_version, verdict)
    VALUES (f, e, 1, true, 1, 2) ON CONFLICT DO NOTHING;
  END IF;
  IF is_remote(e) THEN PERFORM gossip_follow_changed(f, e, after, false);
  ELSE PERFORM gossip_answered(f, e, CASE WHEN after THEN 2 ELSE 3 END::smallint);
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_enable(names text[], me smallint, machines smallint[], former jsonb)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  problem text;
  is_known boolean;
  one former_machines;
  owner text := format('(%L::smallint[])[((id >> 12) & 1023) + 1]', machines);
BEGIN
  LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE;
  problem := topology_problem(me, machines, former);
  IF problem IS NOT NULL THEN RAISE EXCEPTION '%', problem; END IF;
  is_known := (SELECT count(*) FROM gossip_datacenters WHERE homes = machines) = cardinality(names);
  PERFORM gossip_start(names, me, machines);
  -- 0.11 deletes the old posts of every datacenter that has answers_reads.
  UPDATE gossip_datacenters SET answers_reads = NULL WHERE own AND answers_reads;
  IF former = coalesce((SELECT jsonb_agg(f ORDER BY datacenter) FROM former_machines f), '[]') AND (is_known OR former = '[]') THEN RETURN; END IF;
  DELETE FROM former_machines;
  FOR one IN INSERT INTO former_machines SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) RETURNING * LOOP
    owner := format('CASE WHEN id < %s AND ((id >> 12) & 1023) BETWEEN %s AND %s THEN %s::smallint ELSE %s END',
      id_at(one.until + 1, 0), one.first, one.last, one.datacenter, owner);
  END LOOP;
  EXECUTE format('CREATE OR REPLACE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT nullif(%s, -1)', owner));
  EXECUTE format('CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT %s <> %s', owner, me));
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_group(parts jsonb)
 RETURNS jsonb
 LANGUAGE plpgsql
 STABLE
AS $function$
DECLARE
  root bigint := parts ->> 'commentOn';
  root_author text;
BEGIN
  IF parts IS NULL THEN RETURN '{}'; END IF;
  IF root IS NOT NULL THEN SELECT author INTO root_author FROM post_by_id(root); END IF;
  RETURN jsonb_strip_nulls(jsonb_build_object('group', parts -> 'group', 'commentOn', parts -> 'commentOn', 'onlyMe', parts -> 'onlyMe',
    'rootAuthor', root_author,
    'groupMentions', CASE WHEN has_audience_mark(parts) THEN jsonb_path_query_array(parts, '$.groupMentions[*].id') END,
    'narrowed', CASE WHEN parts -> 'narrowed' IS NOT NULL THEN coalesce(parts #> '{narrowed,quietVersion}', '0') END));
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_own_edge(f bigint, e bigint, visible boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  step integer := CASE WHEN visible THEN 1 ELSE -1 END;
  edge follows; set_version bigint; edge_number bigint;
BEGIN
  INSERT INTO follows AS x (follower, followee, follower_no, followee_no, follower_shard, active, reblogs, notify, languages)
  SELECT f, e, a.no, b.no, a.shard, visible, coalesce(q.reblogs, true), coalesce(q.notify, false), q.languages
  FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follow_requests q ON q.account = f AND q.target = e WHERE a.id = f
  ON CONFLICT (follower, followee) DO UPDATE SET active = visible, version = x.version + 1, id = excluded.id, created_at = now()
  RETURNING x.* INTO edge;
  UPDATE readers SET follow_version = follow_version + 1, following = following + step WHERE account = f
  RETURNING follow_version INTO set_version;
  UPDATE authors SET edge_sequence = edge_sequence + 1, followers = followers + step WHERE account = e
  RETURNING edge_sequence INTO edge_number;
  INSERT INTO gossip_marks (kind, key) VALUES (2, f) ON CONFLICT DO NOTHING;
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (f, 3, jsonb_build_object(
    'follower', f::text, 'followerNo', edge.follower_no, 'followerShard', edge.follower_shard, 'followee', e::text,
    'followeeNo', edge.followee_no, 'active', visible, 'version', edge.version, 'sequence', edge_number,
    'followVersion', set_version), clock_timestamp());
  PERFORM gossip_tell_window(f, e, false);
END $function$`,
  `CREATE OR REPLACE FUNCTION gossip_post(id bigint, author bigint, version integer, visibility smallint, sensitive boolean, reply_to bigint, reply_to_author bigint, repost_of bigint, conversation bigint, edited_at timestamp with time zone, mentions jsonb, tags jsonb, pictures boolean)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'version', version, 'visibility', visibility,
    'sensitive', sensitive, 'replyTo', reply_to::text, 'replyToAuthor', reply_to_author::text, 'repostOf', repost_of::text,
    'conversation', conversation::text, 'editedAt', coalesce(millis_of(edited_at), 0),
    'mentions', coalesce(jsonb_path_query_array(mentions, '$[*].id'), '[]'), 'tags', coalesce(tags, '[]'), 'pictures', pictures)
    || CASE WHEN repost_of IS NULL THEN gossip_references(id, version, visibility) ELSE '{}' END
$function$`,
  `CREATE OR REPLACE FUNCTION gossip_recipients(visibility smallint, mentions jsonb, parts jsonb)
 RETURNS SETOF smallint
 LANGUAGE sql
 STABLE
AS $function$
  SELECT gossip_destinations FROM gossip_destinations(visibility, mentions)
  UNION ALL
  SELECT number FROM gossip_datacenters WHERE is_message_or_in_private_group(visibility) AND has_audience_mark(parts) AND NOT own
$function$`,
  `CREATE OR REPLACE FUNCTION gossip_settle(f bigint, e bigint)
 RETURNS integer
 LANGUAGE plpgsql
AS $function$
DECLARE
  r remote_follows; v smallint; done integer := 0; visible boolean; pending boolean; needs_approval boolean;
  was_following boolean := EXISTS (SELECT FROM follows WHERE follower = f AND followee = e AND active);
  was_pending boolean := EXISTS (SELECT FROM follow_requests WHERE account = f AND target = e);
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
  IF visible <> was_following THEN
    IF is_remote(f) THEN PERFORM gossip_far_edge(f, e, visible); ELSE PERFORM gossip_own_edge(f, e, visible); END IF;
    done := done + CASE WHEN visible THEN 1 ELSE 2 END;
  END IF;
  IF pending AND NOT was_pending THEN
    INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify, languages)
    SELECT f, e, a.no, b.no, coalesce(x.reblogs, true), coalesce(x.notify, false), x.languages
    FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follows x ON x.follower = f AND x.followee = e WHERE a.id = f;
    done := done + 4;
  ELSIF was_pending AND NOT pending THEN
    DELETE FROM follow_requests WHERE account = f AND target = e;
    done := done + 8;
  END IF;
  RETURN done;
END $function$`,
  `CREATE OR REPLACE FUNCTION group_post_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  target bigint := NEW.parts ->> 'group';
  task smallint := CASE WHEN TG_OP = 'INSERT' THEN 0 WHEN NEW.deleted_at IS NOT NULL THEN 1 ELSE 2 END;
BEGIN
  IF TG_OP = 'INSERT' AND (target IS NULL OR NEW.deleted_at IS NOT NULL OR current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on'
    OR current_setting('rookery.importing', true) IS NOT DISTINCT FROM 'on') THEN RETURN NULL; END IF;
  IF is_in_private_group(NEW.visibility, NEW.parts) AND task = 1 THEN
    UPDATE media SET group_id = target WHERE id IN (SELECT (m ->> 'id')::bigint FROM jsonb_array_elements(NEW.media) m);
  ELSIF is_in_private_group(NEW.visibility, NEW.parts) THEN
    DELETE FROM post_mentions WHERE post_id = NEW.id;
    UPDATE post_tags SET visibility = NEW.visibility WHERE post_id = NEW.id AND visibility <> NEW.visibility;
  END IF;
  IF task <> 0 THEN
    INSERT INTO post_changes (post_id, author, kind)
      VALUES (NEW.id, target, CASE task WHEN 1 THEN 2 ELSE 3 END);
  END IF;
  INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
  SELECT account, task, NEW.id,
    jsonb_build_object('replyTo', NULL, 'repostOf', NULL, 'visibility', visibility_number('private')), clock_timestamp()
  FROM authors WHERE account = target;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION group_post_kept_private()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  target bigint;
BEGIN
  IF TG_OP = 'INSERT' AND (CASE WHEN has_audience_mark(NEW.parts) THEN NEW.parts -> 'group' IS NOT NULL
    ELSE NEW.text !~ '^\\s*[@\\uff20]' END) THEN RETURN NEW; END IF;
  IF NOT has_audience_mark(NEW.parts) THEN
    SELECT g.account INTO target
    FROM jsonb_array_elements(NEW.mentions) m JOIN groups g ON g.account = (m ->> 'id')::bigint AND g.private
    WHERE lower(m ->> 'username') = lower(substring(NEW.text FROM '^\\s*.([A-Za-z0-9_]+)'));
    IF NOT FOUND THEN RETURN NEW; END IF;
    NEW.visibility := visibility_number('direct');
    IF TG_OP = 'INSERT' AND NEW.reply_to IS NULL
      AND EXISTS (SELECT FROM follows WHERE follower = NEW.author AND followee = target AND active) THEN
      NEW.parts := coalesce(NEW.parts, '{}') || jsonb_build_object('group', target::text);
    END IF;
  END IF;
  NEW.mentions := NULL;
  RETURN NEW;
END $function$`,
  `CREATE OR REPLACE FUNCTION group_request_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  of_group bigint := coalesce(NEW.target, OLD.target);
BEGIN
  IF is_remote(of_group) OR NOT EXISTS (SELECT FROM groups WHERE account = of_group) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN PERFORM record_group_event(of_group, 14, NEW.account, NEW.account);
  ELSIF NOT EXISTS (SELECT FROM follow_requests WHERE account = OLD.account AND target = of_group) THEN
    PERFORM end_group_event(of_group, 14, OLD.account);
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION has_audience_mark(parts jsonb)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
RETURN COALESCE((parts ?| '{group,commentOn,onlyMe}'::text[]), false)`,
  `CREATE OR REPLACE FUNCTION has_left_chat(person bigint, members bigint[])
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  IF cardinality(members) < 2 THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM left_chats WHERE account = person AND people = array_remove(members, person));
END $function$`,
  `CREATE OR REPLACE FUNCTION hears(receiver bigint, other bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN receiver <> other AND NOT is_remote(receiver) AND EXISTS (SELECT FROM authors WHERE account = other AND NOT disabled)
    AND NOT EXISTS (SELECT FROM blocks WHERE (account, target) IN ((receiver, other), (other, receiver)))
    AND NOT EXISTS (SELECT FROM mutes m WHERE m.account = receiver AND m.target = other AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $function$`,
  `CREATE OR REPLACE FUNCTION is_copied_by_table(of_table text, post bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM replicated_rows WHERE table_name = of_table AND key = jsonb_build_object('post_id', post));
END $function$`,
  `CREATE OR REPLACE FUNCTION is_message(visibility smallint, parts jsonb)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
RETURN (is_message_or_in_private_group(visibility) AND (NOT has_audience_mark(parts)))`,
  `CREATE OR REPLACE FUNCTION keep_group_owner(target bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  heir bigint;
BEGIN
  PERFORM FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.remote
  WHERE g.account = target AND NOT EXISTS (SELECT FROM account_removals WHERE account = target)
    AND NOT EXISTS (SELECT FROM app_groups WHERE account = target) FOR UPDATE OF g;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM settle_stand_ins(target);
  IF EXISTS (
    SELECT FROM group_roles WHERE group_id = target AND role = 'owner' AND can_act_in_group(account, target)
  ) THEN RETURN false; END IF;
  SELECT r.account INTO heir FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = target
  WHERE r.group_id = target AND can_act_in_group(r.account, target) ORDER BY f.id LIMIT 1;
  IF heir IS NULL AND NOT EXISTS (
    SELECT FROM group_roles r JOIN accounts a ON a.id = r.account LEFT JOIN restrictions x ON x.account = r.account
    JOIN follows f ON f.follower = r.account AND f.followee = target AND f.active
    WHERE r.group_id = target AND r.role = 'owner' AND (
        (x.frozen OR x.suspended_at IS NOT NULL) AND x.review_at IS NOT NULL
        OR a.disabled_at IS NOT NULL AND x.suspended_at IS NULL)
      AND NOT a.gone AND NOT EXISTS (SELECT FROM account_removals WHERE account = r.account)
  ) THEN
    SELECT follower INTO heir FROM follows WHERE followee = target AND active AND can_act_in_group(follower, target)
    ORDER BY id LIMIT 1;
  END IF;
  IF heir IS NULL THEN RETURN false; END IF;
  INSERT INTO group_roles AS r VALUES (target, heir, 'owner', 'member')
  ON CONFLICT (group_id, account) DO UPDATE SET role = 'owner', former_role = coalesce(r.former_role, r.role);
  PERFORM settle_stand_ins(target);
  PERFORM record_group_event(target, 27, heir, target);
  RETURN true;
END $function$`,
  `CREATE OR REPLACE FUNCTION knows_newcomer(receiver bigint, other bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active)
    OR EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted)
    OR EXISTS (
      SELECT FROM (
        SELECT post_id FROM post_mentions WHERE account = ANY (ARRAY[other]) ORDER BY account DESC, post_id DESC LIMIT 20
      ) m, post_by_id(m.post_id) p WHERE p.author = receiver AND p.deleted_at IS NULL)
    OR EXISTS (
      SELECT FROM (
        SELECT reply_to_author, visibility, parts FROM posts WHERE author = receiver AND deleted_at IS NULL AND id > other
        ORDER BY id DESC LIMIT 100
      ) p WHERE reply_to_author = other AND (NOT is_message_or_in_private_group(visibility) OR parts ? 'commentOn'));
END $function$`,
  `CREATE OR REPLACE FUNCTION lasting_parts(parts jsonb)
 RETURNS jsonb
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT jsonb_object_agg(key, parts -> key) FROM unnest(
    ARRAY['commentOn', 'createdAt', 'group', 'hiddenReplies', 'narrowed', 'onlyMe', 'quotePolicy', 'replyPolicy']) key
  WHERE parts -> key IS NOT NULL
$function$`,
  `CREATE OR REPLACE FUNCTION limited_verdict(receiver bigint, other bigint)
 RETURNS smallint
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  IF EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active)
      OR EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted) THEN
    RETURN 0;
  END IF;
  RETURN coalesce((SELECT limited_accounts FROM notification_policies WHERE account = receiver), 1);
END $function$`,
  `CREATE OR REPLACE FUNCTION log_cache_change(of_kind text, changed text)
 RETURNS void
 LANGUAGE plpgsql
 STRICT
AS $function$
DECLARE
  rows_max CONSTANT int := 50000;
  written int := coalesce(nullif(current_setting('rookery.cache_changes', true), ''), '0');
  newest bigint;
BEGIN
  IF written > rows_max OR current_setting('rookery.cache_change', true) = of_kind || ' ' || changed THEN RETURN; END IF;
  PERFORM set_config('rookery.cache_changes', (written + 1)::text, true),
    set_config('rookery.cache_change', of_kind || ' ' || changed, true);
  INSERT INTO cache_changes (kind, key) VALUES (CASE WHEN written < rows_max THEN of_kind ELSE 'all' END, changed)
    RETURNING id INTO newest;
  -- At a stricter isolation level, a concurrent pruning would fail the writer's transaction.
  IF newest % 250 = 0 AND current_setting('transaction_isolation') = 'read committed' THEN
    PERFORM prune_cache_changes(newest - rows_max);
  END IF;
END $function$`,
  `CREATE OR REPLACE FUNCTION log_people(of_kind text, people bigint[])
 RETURNS void
 LANGUAGE plpgsql
 STRICT
AS $function$
BEGIN
  FOR i IN 1..cardinality(people) BY 50 LOOP
    PERFORM log_cache_change(of_kind, array_to_string(people[i:i + 49], ' '));
  END LOOP;
END $function$`,
  `CREATE OR REPLACE FUNCTION mail_about(people bigint[], of_kind text, subject bigint)
 RETURNS void
 LANGUAGE sql
AS $function$
   INSERT INTO mails (kind, login, language, about)
   SELECT of_kind, a.username, coalesce(u.locale, a.default_language, 'en'), subject
   FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
   WHERE a.id = ANY (people) AND NOT a.remote AND a.email IS NOT NULL $function$`,
  `CREATE OR REPLACE FUNCTION marked_post_edited()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  named bigint[];
BEGIN
  WITH gone AS (DELETE FROM post_mentions WHERE post_id = NEW.id RETURNING account) SELECT array_agg(account) INTO named FROM gone;
  IF named IS NOT NULL THEN
    DELETE FROM notifications WHERE account = ANY (named) AND kind = 4 AND object = NEW.id
      AND from_account = NEW.author AND arrived = pg_current_xact_id();
    DELETE FROM notification_requests r WHERE r.account = ANY (named) AND r.from_account = NEW.author AND NOT r.accepted AND NOT EXISTS (
      SELECT FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered);
  END IF;
  WITH gone AS (DELETE FROM conversation_posts WHERE post_id = NEW.id RETURNING conversation)
  UPDATE conversations v SET last_post = (SELECT max(post_id) FROM conversation_posts WHERE conversation = v.id AND post_id <> NEW.id)
  FROM gone WHERE v.id = gone.conversation;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION mention_verdict(receiver bigint, other bigint, post bigint, thread bigint, private boolean)
 RETURNS smallint
 LANGUAGE plpgsql
AS $function$
DECLARE
  result smallint := notice_verdict(receiver, other, 4::smallint, private);
  was_held boolean;
BEGIN
  IF result = 2 AND NOT (private AND hears(receiver, other)) THEN RETURN 2; END IF;
  IF EXISTS (SELECT FROM restrictions WHERE account = other AND limited) THEN
    result := greatest(result, limited_verdict(receiver, other));
  END IF;
  IF private THEN
    SELECT filtered INTO was_held FROM notifications WHERE account = receiver AND kind = 4 AND object = post
      AND from_account BETWEEN other AND other ORDER BY from_account LIMIT 1;
    IF FOUND THEN RETURN was_held::int; END IF;
  END IF;
  IF result = 0 THEN result := newcomer_verdict(receiver, other, post, private); END IF;
  IF result = 0 OR NOT private THEN RETURN result; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = other) AND NOT EXISTS (SELECT FROM groups WHERE account = receiver)
      OR has_messaged(receiver, other, thread) THEN
    RETURN keeps_out(receiver, other)::int;
  END IF;
  RETURN result;
END $function$`,
  `CREATE OR REPLACE FUNCTION merge_notification()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  kinds smallint[] := ARRAY[4, 11, 6]::smallint[];
  post bigint := NEW.object;
  known notifications;
  best smallint;
BEGIN
  IF NEW.kind = ANY (kinds) THEN
    SELECT n.* INTO known FROM unnest(kinds) k, LATERAL (
      SELECT * FROM notifications WHERE account = NEW.account AND kind = k AND object = post
        AND from_account BETWEEN NEW.from_account AND NEW.from_account ORDER BY from_account LIMIT 1) n
    WHERE NOT withdrawn
    ORDER BY kind <> NEW.kind LIMIT 1;
  ELSE
    IF NEW.kind = 12 THEN SELECT quoted INTO post FROM quotes WHERE post_id = NEW.object; END IF;
    SELECT n.* INTO known FROM unnest(ARRAY[4, 5]) k, LATERAL (
      SELECT * FROM notifications WHERE account = NEW.account AND kind = k AND object = post
        AND from_account BETWEEN NEW.from_account AND NEW.from_account ORDER BY from_account LIMIT 1) n
    WHERE NOT filtered AND (arrived = pg_current_xact_id()
        OR created_at >= (SELECT f.created_at FROM notification_fanouts f WHERE f.post_id = post AND f.kind = NEW.kind))
    LIMIT 1;
  END IF;
  IF known.id IS NULL OR known.kind = NEW.kind THEN RETURN NEW; END IF;
  IF (NEW.filtered AND NOT known.filtered) OR NEW.kind = ANY (known.merged) THEN RETURN NULL; END IF;
  IF known.filtered AND NOT NEW.filtered THEN
    DELETE FROM notifications WHERE account = NEW.account AND id = known.id;
    DELETE FROM notification_requests r
    WHERE r.account = NEW.account AND r.from_account = NEW.from_account AND NOT r.accepted AND NOT EXISTS (
      SELECT FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered);
    NEW.merged := known.kind || known.merged;
    NEW.group_key := NULL;
    RETURN NEW;
  END IF;
  best := CASE WHEN array_position(kinds, NEW.kind) < array_position(kinds, known.kind) THEN NEW.kind ELSE known.kind END;
  DELETE FROM notifications
  WHERE account = NEW.account AND kind = best AND object = post AND from_account = NEW.from_account AND withdrawn;
  UPDATE notifications SET kind = best, merged = array_remove(ARRAY[known.kind, NEW.kind] || known.merged, best), group_key = NULL
  WHERE account = NEW.account AND id = known.id;
  IF NOT NEW.filtered THEN PERFORM queue_push(NEW.account, ARRAY[known.id], known.kind || known.merged); END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION newcomer_verdict(receiver bigint, other bigint, post bigint, private boolean DEFAULT false)
 RETURNS smallint
 LANGUAGE plpgsql
AS $function$
DECLARE
  is_to_staff boolean;
  is_exempt boolean := false;
  is_counted boolean := false;
  is_in_crowd boolean := false;
  is_held boolean;
BEGIN
  IF NOT spam_protection() OR NOT is_newcomer(other) THEN RETURN 0; END IF;
  IF knows_newcomer(receiver, other) THEN RETURN 0; END IF;
  SELECT held INTO is_held FROM newcomer_mentions WHERE sender = other AND recipient = receiver AND post_id = post;
  IF FOUND THEN RETURN is_held::int; END IF;

  is_to_staff := EXISTS (SELECT FROM account_roles WHERE account = receiver);
  IF is_to_staff AND private
      AND NOT EXISTS (SELECT FROM newcomer_mentions WHERE sender = other AND recipient = receiver AND is_message) THEN
    is_exempt := (other >= surge_first_id()) IS NOT TRUE;
  END IF;
  IF NOT is_exempt AND (is_to_staff OR is_newcomer(receiver)) THEN
    is_in_crowd := joined_in_crowd(other);
    is_exempt := NOT is_in_crowd;
  END IF;
  IF NOT is_exempt THEN
    SELECT count(*) FILTER (WHERE recipient = receiver) < 5
      AND count(DISTINCT recipient) FILTER (WHERE recipient <> receiver) < 5
    INTO is_counted FROM newcomer_mentions m WHERE sender = other AND counted AND created_at > now() - interval '24 hours'
      AND NOT EXISTS (SELECT FROM accounts WHERE id = m.recipient AND disabled_at IS NOT NULL OFFSET 0);
  END IF;
  IF is_counted THEN
    is_in_crowd := is_in_crowd OR joined_in_crowd(other);
    is_held := is_in_crowd AND crowd_allowance(receiver) = 0;
  ELSE
    is_held := NOT is_exempt;
  END IF;
  INSERT INTO newcomer_mentions (sender, recipient, post_id, held, in_crowd, counted, is_message)
  VALUES (other, receiver, post, is_held, is_in_crowd, is_counted, private IS TRUE) ON CONFLICT DO NOTHING;
  RETURN is_held::int;
END $function$`,
  `CREATE OR REPLACE FUNCTION notice_verdict(receiver bigint, other bigint, of_kind smallint, private boolean)
 RETURNS smallint
 LANGUAGE plpgsql
 STABLE
AS $function$
DECLARE
  policy notification_policies;
  result smallint := 0;
  followed boolean;
BEGIN
  IF of_kind = 7 AND receiver = other THEN RETURN 0; END IF;
  IF NOT hears(receiver, other) THEN RETURN 2; END IF;
  IF of_kind IN (5, 6, 7) THEN RETURN 0; END IF;
  IF NOT EXISTS (SELECT FROM notification_policies WHERE account = receiver)
      AND NOT EXISTS (SELECT FROM safety_modes WHERE account = receiver AND ends_at > now()) THEN
    RETURN 0;
  END IF;
  SELECT * INTO policy FROM notification_policies WHERE account = receiver;
  IF EXISTS (SELECT FROM notification_requests WHERE account = receiver AND from_account = other AND accepted) THEN
    RETURN keeps_out(receiver, other)::int;
  END IF;
  followed := EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = other AND active);
  IF NOT followed THEN
    result := policy.not_following;
    IF private THEN result := greatest(result, policy.private_mentions); END IF;
    IF policy.new_accounts > result AND to_timestamp(((other >> 22) + 1735689600000) / 1000.0) > now() - interval '30 days' THEN
      result := policy.new_accounts;
    END IF;
  END IF;
  IF policy.not_followers > result AND of_kind <> 2 AND
    NOT EXISTS (SELECT FROM follows WHERE follower = other AND followee = receiver AND active) THEN
    result := policy.not_followers;
  END IF;
  RETURN greatest(result, keeps_out(receiver, other)::int);
END $function$`,
  `CREATE OR REPLACE FUNCTION notifications_of_kinds(receiver bigint, kinds smallint[], sender bigint, most integer)
 RETURNS SETOF notifications
 LANGUAGE plpgsql
 STABLE
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
BEGIN
  RETURN QUERY SELECT * FROM notifications WHERE account = receiver AND kind = ANY (kinds)
    AND from_account BETWEEN coalesce(sender, 0) AND coalesce(sender, 9223372036854775807)
  ORDER BY kind, object, from_account LIMIT most;
END $function$`,
  `CREATE OR REPLACE FUNCTION notified_of_comments(root bigint, thread bigint)
 RETURNS bigint[]
 LANGUAGE plpgsql
AS $function$
DECLARE
  replies_max CONSTANT int := 1000;
  replies int;
  people bigint[];
BEGIN
  SELECT count(DISTINCT c.id), array_agg(DISTINCT person) FILTER (WHERE person IS NOT NULL) INTO replies, people
  FROM (SELECT id, author, parts FROM posts WHERE conversation = thread AND deleted_at IS NULL LIMIT replies_max) c
  LEFT JOIN LATERAL unnest(CASE WHEN c.parts ->> 'commentOn' = root::text THEN notified_by(c.author, c.id) END) person ON true;
  IF replies = replies_max THEN PERFORM log_cache_change('allNotifications', ''); END IF;
  RETURN people;
END $function$`,
  `CREATE OR REPLACE FUNCTION notify_about(people bigint[], of_kind integer, subject bigint, sender bigint, of_group text)
 RETURNS void
 LANGUAGE sql
AS $function$
     WITH made AS (
       INSERT INTO notifications (account, kind, object, from_account, group_key)
       SELECT id, of_kind, -subject, sender, of_group FROM accounts WHERE id = ANY (people) AND NOT remote ORDER BY id
       ON CONFLICT DO NOTHING RETURNING id, account
     )
     INSERT INTO outbox (owner, kind, payload, claimed_until)
     SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(made.id::text)), clock_timestamp()
     FROM made JOIN accounts a ON a.id = made.account $function$`,
  `CREATE OR REPLACE FUNCTION notify_audience(of_kind integer, post bigint, sender bigint, of_group bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  work notification_fanouts := (post, of_kind, sender, of_group, 9223372036854775807, now(), 0);
  room integer := coalesce(nullif(current_setting('rookery.audience_room', true), '')::int, 200);
  part record := audience_slice(work, room + 1);
  must_wait boolean := cardinality(part.places) > room;
BEGIN
  IF part.places IS NULL THEN RETURN false; END IF;
  IF of_kind <> 6 AND NOT must_wait THEN
    must_wait := EXISTS (SELECT FROM notification_fanouts WHERE post_id = post AND kind IN (5, of_kind));
  END IF;
  IF must_wait THEN
    INSERT INTO notification_fanouts VALUES (post, of_kind, sender, of_group, part.places[1])
    ON CONFLICT (post_id, kind) DO UPDATE SET next_place = excluded.next_place, created_at = now();
    RETURN false;
  END IF;
  PERFORM set_config('rookery.audience_room', (room - cardinality(part.places))::text, true);
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(n.id::text)), clock_timestamp()
  FROM notify_slice(work, part.people, part.objects) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
  RETURN FOUND;
END $function$`,
  `CREATE OR REPLACE FUNCTION notify_of_log_entry()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   DECLARE
     person bigint;
   BEGIN
     IF NEW.action = 'change_role' THEN
       PERFORM notify_about(ARRAY[NEW.account], 24, NEW.id, NEW.account, NULL);
       PERFORM mail_about(ARRAY[NEW.account], 'role-changed', NEW.id);
       RETURN NULL;
     END IF;
     FOR person IN SELECT account FROM group_roles
       WHERE group_id = NEW.account AND role = 'owner' AND account IS DISTINCT FROM NEW.actor
     LOOP
       PERFORM notify_about(ARRAY[person], 25, NEW.id, person, NULL);
       PERFORM mail_about(ARRAY[person], 'group-deleted', NEW.id);
     END LOOP;
     RETURN NULL;
   END $function$`,
  `CREATE OR REPLACE FUNCTION notify_of_marking(m important_posts)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  people bigint[] := ARRAY(
    SELECT follower FROM follows
    WHERE followee = m.group_id AND active AND follower <> m.marked_by AND NOT is_remote(follower)
      AND NOT silences_group(follower, m.group_id)
      AND (hears(follower, m.author) OR NOT EXISTS (SELECT FROM authors WHERE account = m.author)));
BEGIN
  WITH renewed AS (
    UPDATE notifications n SET id = DEFAULT, created_at = now(), arrived = pg_current_xact_id(), dismissed = false, group_key = NULL,
      merged = CASE WHEN n.kind = 6 OR 6 = ANY (n.merged)
        THEN n.merged ELSE n.merged || 6::smallint END
    WHERE n.account = ANY (people) AND n.kind IN (4, 6, 11)
      AND n.object = m.post_id AND n.from_account = m.author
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
END $function$`,
  `CREATE OR REPLACE FUNCTION notify_of_quotes(ids bigint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  PERFORM quote_notify_each(11, array_agg(p.author), array_agg(is_message(p.visibility, p.parts)),
    array_agg(o.author), array_agg(q.post_id))
  FROM quotes q
  CROSS JOIN LATERAL (SELECT author, visibility, mentions, parts FROM posts WHERE id = q.post_id AND deleted_at IS NULL LIMIT 1) p
  CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = q.quoted AND deleted_at IS NULL LIMIT 1) o
  WHERE q.post_id = ANY (ids) AND NOT q.revoked AND (is_open(p.visibility)
    OR EXISTS (SELECT FROM post_mentions m WHERE m.account = o.author AND m.post_id = q.post_id OFFSET 0)
    OR reads_comments_on(o.author, (p.parts ->> 'commentOn')::bigint)
    OR (is_followers_only(p.visibility)
      AND EXISTS (SELECT FROM follows f WHERE f.follower = o.author AND f.followee = p.author AND f.active OFFSET 0)))
    AND NOT (is_message(p.visibility, p.parts) AND has_left_chat(o.author,
      ARRAY(SELECT p.author UNION SELECT (m ->> 'id')::bigint FROM jsonb_array_elements(p.mentions) m ORDER BY 1)))
  HAVING count(*) > 0;
END $function$`,
  `CREATE OR REPLACE FUNCTION post_moderated()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   DECLARE
     of_group bigint;
   BEGIN
     IF is_remote(NEW.post_id) OR current_setting('rookery.applying', true) = 'moderation_log' THEN RETURN NULL; END IF;
     SELECT (parts ->> 'group')::bigint INTO of_group FROM posts WHERE id = NEW.post_id;
     IF of_group IS NOT NULL AND NEW.actor IS NOT NULL AND (NOT EXISTS (SELECT FROM account_roles WHERE account = NEW.actor)
         OR EXISTS (SELECT FROM group_roles WHERE group_id = of_group AND account = NEW.actor)) THEN
       PERFORM record_group_event(of_group, 17, NEW.account, of_group);
     ELSE
       INSERT INTO sanctions (account, kind, actor, posts, notify, mail)
       SELECT id, 'delete_statuses', NEW.actor, ARRAY[NEW.post_id], true, disabled_at IS NULL AND NOT EXISTS (
         SELECT FROM sanctions WHERE account = NEW.account AND kind = 'delete_statuses' AND mail
           AND created_at > now() - interval '1 hour')
       FROM accounts WHERE id = NEW.account;
     END IF;
     RETURN NULL;
   END $function$`,
  `CREATE OR REPLACE FUNCTION process_levels()
 RETURNS TABLE(holder text, level integer)
 LANGUAGE sql
 STABLE
AS $function$
  SELECT m.holder, coalesce(l.level, 0)
  FROM machine_leases m LEFT JOIN lease_levels l USING (machine, holder)
  WHERE m.holder <> 'shared' AND m.expires_at > millis_of(now())
$function$`,
  `CREATE OR REPLACE FUNCTION queue_webhooks(of_event text, is_private boolean, who bigint, object_id bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO webhook_deliveries (hook, event, actor, object)
  SELECT id, of_event, who, object_id FROM webhooks WHERE enabled AND of_event = ANY (events) AND (private OR NOT is_private);
END $function$`,
  `CREATE OR REPLACE FUNCTION quote_deleted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH gone AS (DELETE FROM quotes WHERE post_id = OLD.id RETURNING *)
  INSERT INTO ended_relations SELECT post_id, quoted, 'quote' FROM gone WHERE revoked ON CONFLICT DO NOTHING;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION quote_notify_each(of_kind integer, others bigint[], privates boolean[], receivers bigint[], objects bigint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH notified AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, of_kind, c.object, c.other, v.verdict = 1
    FROM unnest(receivers, objects, others, privates) AS c (account, object, other, private)
    CROSS JOIN LATERAL (SELECT CASE of_kind WHEN 11 THEN mention_verdict(c.account, c.other, c.object, NULL, c.private)
      ELSE notice_verdict(c.account, c.other, 5::smallint, c.private) END OFFSET 0) AS v (verdict)
    WHERE v.verdict < 2 AND (of_kind = 12
      OR silences_group(c.account, (SELECT (parts ->> 'group')::bigint FROM posts WHERE id = c.object LIMIT 1)) IS NOT TRUE)
    ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = 12
    RETURNING n.id, n.account, n.from_account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account)
    SELECT DISTINCT account, from_account FROM notified WHERE filtered ORDER BY 1, 2
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', n.ids), clock_timestamp()
  FROM (SELECT account, jsonb_agg(id::text ORDER BY id) AS ids FROM notified WHERE NOT filtered GROUP BY account) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
END $function$`,
  `CREATE OR REPLACE FUNCTION reads_comments_on(who bigint, root bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE STRICT
AS $function$
BEGIN
  RETURN (
    SELECT p.deleted_at IS NULL AND (p.author = who OR is_open_to_followers(p.visibility) AND (
      EXISTS (SELECT FROM follows WHERE follower = who AND followee = p.author AND active)
      OR EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = root)))
    FROM posts p WHERE p.id = root);
END $function$`,
  `CREATE OR REPLACE FUNCTION record_group_event(of_group bigint, of_kind integer, person bigint, other bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT EXISTS (SELECT FROM groups WHERE account = of_group) THEN RETURN; END IF;
  UPDATE group_events SET withdrawn = false
  WHERE group_id = of_group AND account = person AND kind = of_kind AND sender = other AND withdrawn
    AND created_at > now() - interval '1 day';
  IF FOUND THEN RETURN; END IF;
  DELETE FROM group_events WHERE group_id = of_group AND account = person AND kind = of_kind AND kind <> 17;
  INSERT INTO group_events (group_id, kind, account, sender) VALUES (of_group, of_kind, person, other);
END $function$`,
  `CREATE OR REPLACE FUNCTION replicated_has_unnumbered()
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  -- After an upgrade, a runner builds the partial index. Until then, one lookup would read the whole table.
  IF NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('replicated_rows_unnumbered') AND indisvalid) THEN
    RETURN EXISTS (SELECT FROM replicated_tables t
      WHERE (SELECT position FROM replicated_rows WHERE table_name = t.name ORDER BY 1 LIMIT 1) = 0);
  END IF;
  -- The order selects the partial index.
  RETURN (SELECT changed_at FROM replicated_rows WHERE position = 0 ORDER BY 1 LIMIT 1) IS NOT NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION replicated_positions()
 RETURNS SETOF replicated_tables
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF replicated_has_unnumbered() THEN
    PERFORM replicated_number(name) FROM replicated_tables t
    WHERE (SELECT position FROM replicated_rows WHERE table_name = t.name ORDER BY position LIMIT 1) = 0;
  END IF;
  RETURN QUERY SELECT * FROM replicated_tables;
END $function$`,
  `CREATE OR REPLACE FUNCTION settle_sanctions(who bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  was restrictions;
  due restrictions;
BEGIN
  INSERT INTO restrictions (account) VALUES (who) ON CONFLICT (account) DO UPDATE SET account = who RETURNING * INTO was;
  SELECT who, coalesce(bool_or(kind = 'sensitive'), false), coalesce(bool_or(kind = 'silence'), false),
    coalesce(bool_or(kind = 'disable'), false), min(created_at) FILTER (WHERE kind IN ('suspend', 'delete')), min(ends_at)
  INTO due FROM sanctions
  WHERE account = who AND kind <> 'none' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
  IF due.sensitized OR due.limited OR due.frozen OR due.suspended_at IS NOT NULL THEN
    UPDATE restrictions SET sensitized = due.sensitized, limited = due.limited, frozen = due.frozen,
      suspended_at = due.suspended_at, review_at = due.review_at WHERE account = who;
  ELSE
    DELETE FROM restrictions WHERE account = who;
  END IF;
  IF (was.suspended_at IS NULL) <> (due.suspended_at IS NULL) THEN
    WITH changed AS (
      UPDATE accounts SET disabled_at = due.suspended_at
      WHERE id = who AND NOT remote AND (disabled_at IS NULL) <> (due.suspended_at IS NULL)
        -- An account also stays closed while it is being deleted, or filled by a move.
        AND (disabled_at IS NULL OR NOT EXISTS (
          SELECT FROM account_removals WHERE account = who
          UNION ALL SELECT FROM account_moves WHERE successor = who AND NOT finished))
      RETURNING disabled_at
    ) UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = who;
  END IF;
  IF (was.sensitized, was.limited, was.frozen, was.suspended_at IS NULL)
      <> (due.sensitized, due.limited, due.frozen, due.suspended_at IS NULL) THEN
    INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
  END IF;
END $function$`,
  `CREATE OR REPLACE FUNCTION shows_group_role(receiver bigint, subject bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN EXISTS (
    SELECT FROM group_events e JOIN authors g ON g.account = e.group_id AND NOT g.disabled
    JOIN group_roles r ON r.group_id = e.group_id AND r.account = receiver
    WHERE e.id = subject AND (r.role = 'owner') = (e.kind = 27) AND NOT silences_group(receiver, e.group_id));
END $function$`,
  `CREATE OR REPLACE FUNCTION shows_own_notification(receiver bigint, of_kind smallint, subject bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  IF of_kind = 18 THEN
    RETURN EXISTS (SELECT FROM reports WHERE id = subject AND resolved_at IS NOT NULL)
      OR EXISTS (SELECT FROM group_reports WHERE report = subject AND resolved);
  END IF;
  RETURN of_kind < 18 AND EXISTS (
    SELECT FROM group_events e JOIN authors g ON g.account = e.group_id AND NOT g.disabled
    WHERE e.id = subject AND NOT e.withdrawn AND NOT silences_group(receiver, e.group_id)
      AND (e.sender = e.group_id OR hears(receiver, e.sender))
      AND (e.kind <> 14 OR EXISTS (SELECT FROM group_roles r WHERE r.group_id = e.group_id AND r.account = receiver)
        AND EXISTS (SELECT FROM follows WHERE follower = receiver AND followee = e.group_id AND active)));
END $function$`,
  `CREATE OR REPLACE FUNCTION shows_staff_notification(receiver bigint, of_kind smallint, subject bigint, sender bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN of_kind = 10 OR (of_kind IN (8, 9)
    AND EXISTS (SELECT FROM accounts WHERE id = receiver AND (admin OR role IS NOT NULL))
    AND (has_second_factor(receiver) OR NOT needs_second_factor(receiver))
    AND EXISTS (SELECT FROM accounts WHERE id = sender AND NOT gone AND username <> '')
    AND (of_kind <> 8 OR EXISTS (SELECT FROM reports r JOIN accounts a ON a.id = r.target WHERE r.id = subject)));
END $function$`,
  `CREATE OR REPLACE FUNCTION silences_group(receiver bigint, of_group bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE STRICT
AS $function$
BEGIN
  RETURN EXISTS (SELECT FROM blocks WHERE account = receiver AND target = of_group)
    OR EXISTS (SELECT FROM mutes m WHERE m.account = receiver AND m.target = of_group AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $function$`,
  `CREATE OR REPLACE FUNCTION topology_problem(me smallint, machines smallint[], former jsonb)
 RETURNS text
 LANGUAGE plpgsql
 STABLE
AS $function$
DECLARE
  added former_machines;
  lost record;
BEGIN
  -- Only a further split, and so a datacenter that is new here, can take the numbers that a split has handed over.
  IF EXISTS (
    SELECT FROM unnest((SELECT value FROM cluster_settings WHERE name = 'splitMachines')::integer[]) m, gossip_datacenters d
    WHERE d.own AND machines[m + 1] <> d.homes[m + 1] AND machines[m + 1] < (SELECT count(*) FROM gossip_datacenters)
  ) THEN
    RETURN 'the topology takes back machine numbers that a split has handed over, so their accounts and posts would be lost: use the topology from after the split';
  END IF;
  FOR added IN SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) EXCEPT SELECT * FROM former_machines LOOP
    IF added.until > millis_of(clock_timestamp()) THEN RETURN '"until" of "formerMachines" is in the future: give a time that has passed'; END IF;
    CONTINUE WHEN added.datacenter = me OR NOT EXISTS (SELECT FROM used_machines() WHERE machine BETWEEN added.first AND added.last);
    IF EXISTS (
      SELECT FROM (SELECT id FROM accounts WHERE NOT remote UNION ALL SELECT id FROM posts WHERE content <> 1) own
      WHERE id < id_at(added.until + 1, 0) AND ((id >> 12) & 1023) BETWEEN added.first AND added.last AND NOT is_remote(id)
    ) THEN
      RETURN 'the "formerMachines" of another datacenter include accounts or posts of this one: give them an earlier "until"';
    END IF;
  END LOOP;
  SELECT min(machine) AS first, max(machine) AS last, max(used_until) AS until INTO lost FROM used_machines() u
  WHERE NOT is_remote(id_at(used_until, machine)) AND machines[machine + 1] <> me AND NOT EXISTS (
    SELECT FROM jsonb_populate_recordset(NULL::former_machines, former) f
    WHERE f.datacenter = me AND u.machine BETWEEN f.first AND f.last AND u.used_until <= f.until);
  IF lost.first IS NULL THEN RETURN NULL; END IF;
  RETURN format(
    'the topology gives away machine numbers from %s to %s that this database has used, so their accounts and posts would be lost: '
    'keep them in its "machines", or stop its processes and give it "formerMachines" with these numbers and an "until" of %s or later',
    lost.first, lost.last, to_char(to_timestamp(lost.until / 1000 + 1) AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'));
END $function$`,
  `CREATE OR REPLACE FUNCTION uncount_private()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  change integer := CASE WHEN TG_OP = 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  IF TG_OP = 'INSERT' AND (NEW.deleted_at IS NOT NULL OR current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on') THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' AND NEW.repost_of IS NOT NULL THEN
    UPDATE reposts SET private = true WHERE account = NEW.author AND post_id = NEW.repost_of AND wrapper = NEW.id;
  END IF;
  IF is_remote(NEW.id) THEN RETURN NULL; END IF;
  UPDATE authors SET statuses = statuses - change WHERE account = NEW.author;
  IF NEW.repost_of IS NOT NULL THEN
    UPDATE post_counts SET reposts = reposts - change, private_reposts = private_reposts + change WHERE post_id = NEW.repost_of;
  ELSIF NEW.reply_to IS NOT NULL AND NEW.parts -> 'group' IS NULL AND NEW.parts -> 'commentOn' IS NULL THEN
    UPDATE post_counts SET replies = replies - change WHERE post_id = NEW.reply_to;
  END IF;
  RETURN NULL;
END $function$`,
  `CREATE OR REPLACE FUNCTION used_machines()
 RETURNS TABLE(machine integer, used_until bigint)
 LANGUAGE sql
 STABLE
AS $function$
  WITH leased (machine, until) AS (
    SELECT CASE WHEN machine < 1024 THEN machine ELSE (machine - 1024) / 16 END,
      greatest(high_water, CASE WHEN holder <> 'shared' AND expires_at > millis_of(now()) THEN expires_at END)
    FROM machine_leases WHERE high_water > 1
  )
  SELECT machine, max(until) FROM (
    TABLE leased UNION ALL
    SELECT a, least(l.until, (SELECT f.until FROM former_machines f WHERE a BETWEEN f.first AND f.last AND is_remote(id_at(l.until, a))))
    FROM account_machines() a, (SELECT max(until) AS until FROM leased HAVING count(*) > 0) l
  ) used GROUP BY 1
$function$`,
  `CREATE OR REPLACE FUNCTION webhook_keep_app_ids()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW.app_ids := nullif(jsonb_strip_nulls(
    jsonb_build_object('post', (SELECT parts -> 'externalId' FROM posts WHERE id = NEW.object)) || coalesce((
      SELECT jsonb_build_object('app', m.app::text, 'account', m.external_id)
      FROM (SELECT app, external_id FROM app_accounts WHERE account = NEW.actor
        UNION ALL SELECT app, external_id FROM app_groups WHERE account = NEW.object) m
      JOIN webhooks h ON h.id = NEW.hook AND h.private), '{}')), '{}');
  RETURN NEW;
END $function$`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER DELETE ON app_messages FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON blocks FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account', 'target')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON conversation_mutes FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON filters FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON group_roles FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON login_methods FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON mutes FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF attempt_at ON scheduled_posts FOR EACH ROW WHEN (old.attempt_at IS NULL) EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER cached_notifications_unread AFTER DELETE ON markers FOR EACH ROW WHEN (old.timeline = 1) EXECUTE FUNCTION cached_receiver_changed('account')`,
  `CREATE TRIGGER keep_app_ids BEFORE INSERT ON webhook_deliveries FOR EACH ROW WHEN (new.event = 'status.deleted'::text OR new.event = 'account.deleted'::text OR new.event = 'group.deleted'::text) EXECUTE FUNCTION webhook_keep_app_ids()`,
  `CREATE TRIGGER marked_post_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN ((new.parts -> 'commentOn'::text) IS NOT NULL OR (new.parts -> 'onlyMe'::text) IS NOT NULL) EXECUTE FUNCTION marked_post_edited()`,
  `CREATE TRIGGER notify_of_group_event AFTER INSERT OR UPDATE ON group_events FOR EACH ROW WHEN (NOT new.withdrawn AND (new.kind >= 13 AND new.kind <= 17 OR new.kind = 27 OR new.kind = 28) AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_group_event()`,
  `CREATE TRIGGER notify_of_log_entry AFTER INSERT ON moderation_log FOR EACH ROW WHEN ((new.action = ANY (ARRAY['change_role'::text, 'delete_account'::text, 'delete_group'::text])) AND new.actor IS DISTINCT FROM new.account AND new.at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_log_entry()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
