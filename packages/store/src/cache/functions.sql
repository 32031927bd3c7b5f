-- Adds a key to the change log, and keeps the log at about 50,000 rows. A transaction with more changes logs "all".
-- A key that repeats the transaction's previous one is skipped.
CREATE FUNCTION log_cache_change(of_kind text, changed text) RETURNS void LANGUAGE plpgsql STRICT AS $$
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
END $$;

-- Deletes old changes, and logs their transactions, so that a reader can tell whether it has missed one.
-- Row 0 is the log's epoch, and stays. A bitmap scan would pass the limit, and mark no index entry as dead.
CREATE FUNCTION prune_cache_changes(up_to bigint)
RETURNS void LANGUAGE sql SET enable_bitmapscan TO 'off' SET enable_seqscan TO 'off' AS $$
  WITH gone AS (
    DELETE FROM cache_changes WHERE id = ANY(ARRAY(
      SELECT id FROM cache_changes WHERE id BETWEEN 1 AND up_to ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED
    )) RETURNING xid
  )
  INSERT INTO cache_changes (kind, key) SELECT 'pruned', array_agg(DISTINCT xid)::text FROM gone HAVING count(*) > 0
$$;

-- The changes that a snapshot did not see, and the mutes that have ended since. Ids commit out of order, so they cannot
-- serve as a cursor. An open transaction costs one index lookup, however old it is.
CREATE FUNCTION cache_changes_since(seen pg_snapshot, seen_at timestamptz)
RETURNS TABLE(kind text, key text) LANGUAGE plpgsql STABLE STRICT SET enable_seqscan TO 'off' AS $$
BEGIN
  RETURN QUERY
  SELECT CASE c.kind WHEN 'pruned' THEN 'all' ELSE c.kind END, c.key FROM (
    SELECT * FROM cache_changes WHERE xid >= pg_snapshot_xmax(seen)
    UNION ALL SELECT * FROM cache_changes WHERE xid = ANY(ARRAY(SELECT pg_snapshot_xip(seen)))
  ) c WHERE CASE c.kind
    WHEN 'pruned' THEN EXISTS (SELECT FROM unnest(c.key::xid8[]) x WHERE NOT pg_visible_in_snapshot(x, seen)) ELSE true END
  UNION SELECT unnest('{viewer, notifications}'::text[]), account::text FROM mutes
  WHERE expires_at > seen_at AND expires_at <= now();
END $$;

-- Logs a changed row. The arguments are the kind of change, and the columns that hold its keys.
CREATE FUNCTION cached_row_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE old_row jsonb; new_row jsonb; name text;
BEGIN
  -- Runners announce an import as a whole.
  IF TG_OP <> 'DELETE' AND current_setting('rookery.importing', true) = 'on' THEN RETURN NULL; END IF;
  old_row := to_jsonb(OLD) - 'gossip_version';
  new_row := to_jsonb(NEW) - 'gossip_version';
  IF old_row = new_row THEN RETURN NULL; END IF;
  IF TG_NARGS = 1 THEN PERFORM log_cache_change(TG_ARGV[0], ''); END IF;
  FOREACH name IN ARRAY TG_ARGV[1:] LOOP
    PERFORM log_cache_change(TG_ARGV[0], old_row ->> name),
      log_cache_change(TG_ARGV[0], nullif(new_row ->> name, old_row ->> name));
  END LOOP;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_account AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON accounts FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'id');
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON app_accounts FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_counters AFTER UPDATE OF followers, followers_elsewhere ON authors FOR EACH ROW
  WHEN (NOT is_remote(new.account)) EXECUTE FUNCTION cached_row_changed('counters', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON blocks FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'account', 'target');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON conversation_mutes FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON filters FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE OF account, tag ON followed_tags FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE OF follower, followee, active, reblogs, languages ON follows
  FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'follower');
CREATE TRIGGER cached_account AFTER INSERT OR DELETE ON groups FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON list_members FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'owner');
CREATE TRIGGER cached_notifications AFTER INSERT OR UPDATE ON markers FOR EACH ROW
  WHEN (new.timeline = :marker.notifications) EXECUTE FUNCTION cached_row_changed('notifications', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON mutes FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('viewer', 'account');
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE OF token_hash, app_id, account, scopes, revoked_at ON oauth_tokens
  FOR EACH ROW
  WHEN (old.revoked_at IS NULL) EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_all AFTER TRUNCATE ON oauth_tokens FOR EACH STATEMENT EXECUTE FUNCTION cached_row_changed('all');
CREATE TRIGGER cached_token AFTER DELETE OR UPDATE OF token_hash, app_id, account, scopes, revoked_at ON oauth_tokens FOR EACH ROW
  WHEN (old.revoked_at IS NULL AND old.account IS NULL) EXECUTE FUNCTION cached_row_changed('token', 'token_hash');
CREATE TRIGGER cached_post AFTER INSERT OR DELETE OR UPDATE ON pins FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('post', 'post_id');
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE OF options, multiple, hide_totals, expires_at ON polls FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('post', 'post_id');
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE ON quotes FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('post', 'post_id', 'quoted');
CREATE TRIGGER cached_counters AFTER UPDATE OF following, private_groups ON readers FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('counters', 'account');
CREATE TRIGGER cached_account AFTER INSERT OR DELETE OR UPDATE ON restrictions FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON sign_ups FOR EACH ROW
  EXECUTE FUNCTION cached_row_changed('account', 'account');

-- Logs a changed post. A deletion also lowers the counters of its author, its group and its parent.
CREATE FUNCTION cached_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- The row of a remote post expires, while the post stays.
  IF TG_OP = 'DELETE' AND is_remote(OLD.id) THEN RETURN NULL; END IF;
  PERFORM log_cache_change('post', OLD.id::text);
  IF TG_OP = 'DELETE' OR NEW.deleted_at IS NOT NULL THEN
    PERFORM log_cache_change('counters', OLD.author::text), log_cache_change('counters', OLD.parts ->> 'group'),
      log_cache_change('post', coalesce(OLD.repost_of, OLD.reply_to)::text);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE ON posts FOR EACH ROW
  WHEN (old.deleted_at IS NULL) EXECUTE FUNCTION cached_post_changed();

-- The row of a remote group can arrive after its follows, which become memberships only then.
CREATE FUNCTION cached_group_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_cache_change('viewer', follower::text) FROM follows WHERE followee = NEW.account AND active;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_viewer AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION cached_group_arrived();

-- Logs the bucket of a username that has appeared or disappeared (ProfileNames.ts). The name itself must not outlast its account.
CREATE FUNCTION cached_username_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('rookery.importing', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM log_cache_change('usernames', left(encode(sha256(convert_to(name, 'UTF8')), 'hex'), 3))
  FROM unnest(ARRAY[OLD.username_key, nullif(NEW.username_key, OLD.username_key)]) name;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_username AFTER UPDATE OF username_key, disabled_at ON accounts FOR EACH ROW
  WHEN (old.username_key <> new.username_key OR old.disabled_at IS DISTINCT FROM new.disabled_at)
  EXECUTE FUNCTION cached_username_changed();
CREATE TRIGGER cached_usernames AFTER INSERT OR DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_username_changed();
CREATE TRIGGER cached_usernames AFTER INSERT OR DELETE OR UPDATE ON former_usernames FOR EACH ROW
  EXECUTE FUNCTION cached_username_changed();

-- Logs a saved marker with its version, so that fronts which have it from the bus keep it. Any other change drops it.
CREATE FUNCTION cached_marker_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' OR (NEW.account = OLD.account AND NEW.timeline = OLD.timeline AND NEW.version > OLD.version) THEN
    PERFORM log_cache_change('marker', concat_ws(' ', NEW.account, NEW.timeline, NEW.version));
  ELSIF NEW IS DISTINCT FROM OLD THEN
    PERFORM log_cache_change('marker', OLD.account::text), log_cache_change('marker', NEW.account::text);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_marker AFTER INSERT OR DELETE OR UPDATE ON markers FOR EACH ROW EXECUTE FUNCTION cached_marker_changed();

-- Logs accounts, 50 in a row, so that a large audience does not flood the log.
CREATE FUNCTION log_people(of_kind text, people bigint[]) RETURNS void LANGUAGE plpgsql STRICT AS $$
BEGIN
  FOR i IN 1..cardinality(people) BY 50 LOOP
    PERFORM log_cache_change(of_kind, array_to_string(people[i:i + 49], ' '));
  END LOOP;
END $$;

-- Logs those of the people who have any notification.
CREATE FUNCTION log_notified_among(people bigint[]) RETURNS void LANGUAGE plpgsql SET enable_seqscan TO 'off' AS $$
BEGIN
  PERFORM log_people('notifications', array_agg(DISTINCT person)) FROM unnest(people) person
  WHERE EXISTS (SELECT FROM notifications WHERE account = person OFFSET 0);
END $$;

-- The people whom a sender has notified of one post or subject, or of anything if it is null. Likes and reposts count as
-- being about nothing. With 5,000 notifications or more, or while an upgrade builds the index, it logs "allNotifications".
CREATE FUNCTION notified_by(sender bigint, about bigint)
RETURNS bigint[] LANGUAGE plpgsql SET enable_seqscan TO 'off' SET enable_bitmapscan TO 'off' SET jit TO 'off' AS $$
DECLARE
  rows_max CONSTANT int := 5000;
  people bigint[];
BEGIN
  IF NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('notifications_of_sender') AND indisvalid) THEN
    PERFORM log_cache_change('allNotifications', '');
    RETURN NULL;
  END IF;
  people := ARRAY(
    SELECT account FROM notifications WHERE from_account + 0 = sender AND (filtered OR NOT dismissed)
      AND object * (kind > :notification.reblog)::int BETWEEN coalesce(about, -9223372036854775807) AND coalesce(about, 9223372036854775807)
    LIMIT rows_max);
  IF cardinality(people) = rows_max THEN PERFORM log_cache_change('allNotifications', ''); END IF;
  RETURN ARRAY(SELECT DISTINCT unnest(people));
END $$;

-- Logs the owners of the notifications that a statement has written. Only a new, unfiltered one has a live event.
CREATE FUNCTION cached_notifications_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM log_people(CASE WHEN filtered THEN 'notifications' ELSE 'notified' END, array_agg(DISTINCT account))
    FROM added WHERE NOT dismissed GROUP BY filtered;
  ELSIF TG_OP = 'DELETE' THEN
    PERFORM log_people('notifications', array_agg(DISTINCT account)) FROM removed WHERE filtered OR NOT dismissed;
  ELSIF EXISTS (TABLE added) THEN
    PERFORM log_people('notifications', array_agg(DISTINCT account)) FROM (TABLE added UNION ALL TABLE removed) n
    WHERE filtered OR NOT dismissed;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_added AFTER INSERT ON notifications REFERENCING NEW TABLE AS added FOR EACH STATEMENT
  EXECUTE FUNCTION cached_notifications_changed();
CREATE TRIGGER cached_changed AFTER UPDATE ON notifications REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT
  EXECUTE FUNCTION cached_notifications_changed();
CREATE TRIGGER cached_removed AFTER DELETE ON notifications REFERENCING OLD TABLE AS removed FOR EACH STATEMENT
  EXECUTE FUNCTION cached_notifications_changed();

-- Logs the people whose notifications a row hides or shows. The arguments are the columns that name them.
CREATE FUNCTION cached_receiver_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_notified_among(array_agg((to_jsonb(coalesce(NEW, OLD)) ->> name)::bigint)) FROM unnest(TG_ARGV) name;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER DELETE ON app_messages FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON blocks FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account', 'target');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON conversation_mutes FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON filters FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON group_roles FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON login_methods FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications_unread AFTER DELETE ON markers FOR EACH ROW
  WHEN (old.timeline = :marker.notifications) EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON mutes FOR EACH ROW
  EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF attempt_at ON scheduled_posts FOR EACH ROW
  WHEN (old.attempt_at IS NULL) EXECUTE FUNCTION cached_receiver_changed('account');

-- Logs a follower who gains or loses access to posts of which they were notified: a group's, followers-only ones, or
-- comments. Only the newest 500 notifications of each kind are searched, and 100 for comments. Fronts drop the count after any follow.
CREATE FUNCTION cached_notified_follow()
RETURNS trigger LANGUAGE plpgsql SET enable_seqscan TO 'off' SET enable_sort TO 'off' AS $$
BEGIN
  IF NEW.active = coalesce(OLD.active, false) OR is_remote(NEW.follower) THEN RETURN NULL; END IF;
  -- Newcomers follow many people before their first notification. For them, one lookup replaces six.
  IF NOT EXISTS (SELECT FROM notifications WHERE account = NEW.follower) THEN RETURN NULL; END IF;
  IF EXISTS (SELECT FROM groups WHERE account = NEW.followee) OR EXISTS (
    SELECT FROM unnest(
      '{:notification.mention, :notification.update, :notification.status, :notification.poll, :notification.quote}'::smallint[]
    ) k, LATERAL (
      SELECT from_account, object, row_number() OVER (ORDER BY object DESC ROWS UNBOUNDED PRECEDING) AS place
      FROM notifications WHERE account = NEW.follower AND kind = k ORDER BY object DESC LIMIT 500) n
    WHERE n.from_account = NEW.followee OR CASE WHEN k IN (:notification.mention, :notification.quote) AND n.place <= 100
      THEN EXISTS (SELECT FROM post_by_id(n.object) c WHERE c.parts -> 'commentOn' IS NOT NULL OFFSET 0) END
  ) THEN
    PERFORM log_notified_among(ARRAY[NEW.follower]);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_notifications AFTER INSERT OR UPDATE OF active ON follows FOR EACH ROW
  WHEN (current_setting('rookery.importing', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION cached_notified_follow();

-- The people who were notified of the comments on a post. Its thread's first post is `thread`. If the thread has 1,000
-- replies or more, it logs "allNotifications".
CREATE FUNCTION notified_of_comments(root bigint, thread bigint) RETURNS bigint[] LANGUAGE plpgsql AS $$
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
END $$;

-- Logs those who were notified of a changed post, or of its comments. A new text matters only to people with filters.
CREATE FUNCTION cached_notified_post() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan TO 'off' AS $$
DECLARE
  people bigint[] := notified_by(OLD.author, OLD.id);
BEGIN
  IF TG_OP = 'UPDATE' AND NEW.deleted_at IS NULL AND (NEW.author, NEW.visibility, NEW.mentions, NEW.conversation)
      IS NOT DISTINCT FROM (OLD.author, OLD.visibility, OLD.mentions, OLD.conversation) THEN
    people := ARRAY(SELECT p FROM unnest(people) p WHERE EXISTS (SELECT FROM filters WHERE account = p OFFSET 0));
  ELSIF EXISTS (
    SELECT FROM unnest('{:notification.favourite, :notification.reblog, :notification.quoted_update}'::smallint[]) k, LATERAL (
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
END $$;
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE ON posts FOR EACH ROW
  WHEN (old.deleted_at IS NULL AND old.repost_of IS NULL) EXECUTE FUNCTION cached_notified_post();

-- Logs those whom an account has notified, when it arrives, is suspended, returns or is deleted. The argument is the column
-- of its id. Reports about a deleted account leave the staff's notifications, a group takes its members' posts along,
-- and a person the comments on their posts.
CREATE FUNCTION cached_sender_changed() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;
CREATE TRIGGER cached_sender AFTER UPDATE OF disabled_at, gone, username ON accounts FOR EACH ROW
  WHEN ((old.disabled_at IS NULL) <> (new.disabled_at IS NULL) OR old.gone <> new.gone OR (old.username = '') <> (new.username = ''))
  EXECUTE FUNCTION cached_sender_changed('id');
CREATE TRIGGER cached_sender_deleted AFTER DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_sender_changed('id');
CREATE TRIGGER cached_sender AFTER UPDATE OF disabled ON authors FOR EACH ROW
  WHEN (old.disabled <> new.disabled) EXECUTE FUNCTION cached_sender_changed('account');
CREATE TRIGGER cached_sender_arrived AFTER INSERT ON authors FOR EACH ROW
  WHEN (is_remote(new.account)) EXECUTE FUNCTION cached_sender_changed('account');

-- Logs the people whose notifications depend on a group's event, a report, a quote, or the staff's second factor.
CREATE FUNCTION cached_subject_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE TG_TABLE_NAME
  WHEN 'group_events' THEN
    PERFORM log_people('notifications', notified_by(OLD.sender, -OLD.id));
  WHEN 'reports' THEN
    PERFORM log_people('notifications', notified_by(sender, -OLD.id)) FROM unnest(ARRAY[OLD.reporter, OLD.target]) sender;
  WHEN 'group_reports' THEN
    PERFORM log_people('notifications', notified_by((SELECT reporter FROM reports WHERE id = OLD.report), -OLD.report));
  WHEN 'quotes' THEN
    PERFORM log_notified_among(array_agg(p.author)) FROM unnest(ARRAY[OLD.post_id, OLD.quoted]) post, post_by_id(post) p;
  WHEN 'server_options' THEN
    PERFORM log_notified_among(array_agg(account)) FROM account_roles
    WHERE coalesce(NEW.name, OLD.name) = 'staff_second_factor';
  END CASE;
  RETURN NULL;
END $$;
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF withdrawn ON group_events FOR EACH ROW
  EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF resolved ON group_reports FOR EACH ROW
  EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER cached_notifications AFTER UPDATE OF revoked ON quotes FOR EACH ROW
  WHEN (old.revoked <> new.revoked) EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF resolved_at ON reports FOR EACH ROW
  EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON server_options FOR EACH ROW
  EXECUTE FUNCTION cached_subject_changed();
