-- Lowers the count for a deleted or revoked quote, and announces a revoked one as a change of its post.
CREATE FUNCTION quote_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint := coalesce(NEW.quoted, OLD.quoted);
  change integer := coalesce(NEW.is_open AND NOT NEW.revoked, false)::int - coalesce(OLD.is_open AND NOT OLD.revoked, false)::int;
BEGIN
  IF change <> 0 THEN
    INSERT INTO quote_counts AS c VALUES (target, change) ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + change;
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT author, :outbox.Account, jsonb_build_object('posts', jsonb_build_array(id::text)), clock_timestamp()
    FROM posts WHERE id = target AND deleted_at IS NULL;
  END IF;
  IF TG_OP = 'INSERT' THEN PERFORM notify_of_quotes(ARRAY[NEW.post_id]); END IF;
  IF NEW.revoked AND OLD.revoked IS NOT TRUE THEN
    UPDATE notifications n SET dismissed = true, withdrawn = true FROM posts o
    WHERE o.id = target AND n.account = o.author AND n.kind = :notification.quote AND n.object = NEW.post_id;
    WITH quoting AS (
      SELECT id, author, visibility FROM posts WHERE id = NEW.post_id AND deleted_at IS NULL
    ), logged AS (
      INSERT INTO post_changes (post_id, author, kind) SELECT id, author, :postChange.edit FROM quoting
    )
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    SELECT author, :outbox.Edited, id, jsonb_build_object('visibility', visibility), clock_timestamp() FROM quoting;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER quote_arrived_revoked AFTER INSERT ON quotes FOR EACH ROW
  WHEN (new.revoked) EXECUTE FUNCTION quote_changed();
CREATE TRIGGER quote_changed AFTER DELETE OR UPDATE ON quotes FOR EACH ROW EXECUTE FUNCTION quote_changed();

-- Removes the quote of a deleted post. A revocation is kept, in case the post is brought back.
CREATE FUNCTION quote_deleted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH gone AS (DELETE FROM quotes WHERE post_id = OLD.id RETURNING *)
  INSERT INTO ended_relations SELECT post_id, quoted, 'quote' FROM gone WHERE revoked ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER quote_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (((old.parts -> 'quote') IS NOT NULL OR old.content = :textLocation.remote) AND old.deleted_at IS NULL AND new.deleted_at IS NOT NULL)
  EXECUTE FUNCTION quote_deleted();

-- Notifies the quoted people who may see these quoting posts.
CREATE FUNCTION notify_of_quotes(ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  PERFORM quote_notify_each(:notification.quote, array_agg(p.author), array_agg(is_message(p.visibility, p.parts)),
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
END $$;

-- Notifies of an edit those who quoted the post and may still see it, unless the transaction holds its notifications.
CREATE FUNCTION quoted_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('rookery.holds_notifications', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM notify_audience(:notification.quoted_update, NEW.id, NEW.author, NULL);
  RETURN NULL;
END $$;
CREATE TRIGGER quoted_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
  WHEN (new.edited_at > old.edited_at OR old.edited_at IS NULL AND new.edited_at IS NOT NULL) EXECUTE FUNCTION quoted_edited();

-- Writes notifications about quotes by each reader's policy, with the outbox rows.
CREATE FUNCTION quote_notify_each(of_kind integer, others bigint[], privates boolean[], receivers bigint[], objects bigint[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH notified AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, of_kind, c.object, c.other, v.verdict = :policy.filter
    FROM unnest(receivers, objects, others, privates) AS c (account, object, other, private)
    CROSS JOIN LATERAL (SELECT CASE of_kind WHEN :notification.quote THEN mention_verdict(c.account, c.other, c.object, NULL, c.private)
      ELSE notice_verdict(c.account, c.other, :notification.update::smallint, c.private) END OFFSET 0) AS v (verdict)
    WHERE v.verdict < :policy.drop AND (of_kind = :notification.quoted_update
      OR silences_group(c.account, (SELECT (parts ->> 'group')::bigint FROM posts WHERE id = c.object LIMIT 1)) IS NOT TRUE)
    ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = :notification.quoted_update
    RETURNING n.id, n.account, n.from_account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account)
    SELECT DISTINCT account, from_account FROM notified WHERE filtered ORDER BY 1, 2
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, :outbox.Notify, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', n.ids), clock_timestamp()
  FROM (SELECT account, jsonb_agg(id::text ORDER BY id) AS ids FROM notified WHERE NOT filtered GROUP BY account) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
END $$;

-- Counts new quotes, and notifies the quoted people, unless the transaction holds its notifications (HeldNotifications.ts).
CREATE FUNCTION quotes_added() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH counted AS (
    INSERT INTO quote_counts AS c SELECT quoted, count(*) FROM added WHERE is_open AND NOT revoked GROUP BY 1 ORDER BY 1
    ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + excluded.quotes RETURNING post_id
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT min(p.author), :outbox.Account, jsonb_build_object('posts', jsonb_agg(post_id::text)), clock_timestamp()
  FROM counted CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = post_id AND deleted_at IS NULL LIMIT 1) p
  HAVING count(*) > 0;
  IF current_setting('rookery.holds_notifications', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM notify_of_quotes(array_agg(post_id)) FROM added HAVING count(*) > 0;
  RETURN NULL;
END $$;
CREATE TRIGGER quotes_added AFTER INSERT ON quotes REFERENCING NEW TABLE AS added FOR EACH STATEMENT
  EXECUTE FUNCTION quotes_added();
