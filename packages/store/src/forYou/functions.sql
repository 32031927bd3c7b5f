-- Logs new likes of recent posts, up to 100 in a row.
CREATE FUNCTION engagement_liked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO engagements (account, post_id, kind, more_accounts, more_posts)
  SELECT accounts[1], posts[1], :engagement.like, nullif(accounts[2:], '{}'), nullif(posts[2:], '{}') FROM (
    SELECT array_agg(account) AS accounts, array_agg(post_id) AS posts FROM (
      SELECT account, post_id, (row_number() OVER () - 1) / 100 AS part FROM new_rows
        WHERE post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
    ) numbered GROUP BY part
  ) parts WHERE NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false');
  RETURN NULL;
END $$;
CREATE TRIGGER engagement_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT
  EXECUTE FUNCTION engagement_liked();

-- Logs the likes that people of other datacenters give or take back.
CREATE FUNCTION engagement_liked_elsewhere() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT NEW.account, NEW.post_id, CASE WHEN NEW.active THEN :engagement.like ELSE -:engagement.like END
      WHERE is_remote(NEW.account) AND NEW.active <> coalesce(OLD.active, false)) AS e (account, post_id, kind)
        WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
          AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $$;
CREATE TRIGGER engagement_liked_elsewhere AFTER INSERT OR UPDATE OF active ON remote_likes FOR EACH ROW
  EXECUTE FUNCTION engagement_liked_elsewhere();

-- Logs a repost or reply, or its deletion.
CREATE FUNCTION engagement_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' AND (NOT is_open(NEW.visibility) OR NEW.deleted_at IS NOT NULL OR current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on'
    OR (NEW.repost_of IS NULL AND NEW.reply_to_author = NEW.author)) THEN RETURN NULL; END IF;
  IF NEW.repost_of IS NULL THEN
    IF EXISTS (SELECT FROM post_by_id(NEW.reply_to) p WHERE p.author = NEW.author) THEN RETURN NULL; END IF;
  END IF;
  INSERT INTO engagements (account, post_id, kind)
  SELECT * FROM (SELECT NEW.author, coalesce(NEW.repost_of, NEW.reply_to),
      CASE WHEN NEW.repost_of IS NULL THEN :engagement.reply ELSE :engagement.repost END * CASE WHEN NEW.deleted_at IS NULL THEN 1 ELSE -1 END
    WHERE NEW.id >= ((date_part('epoch', now()) * 1000)::bigint - 1735862400000) << 22 OR NEW.deleted_at IS NOT NULL) AS e (account, post_id, kind)
  WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
    AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
  RETURN NULL;
END $$;
CREATE TRIGGER engagement_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (is_open(new.visibility) AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author)
    AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL) EXECUTE FUNCTION engagement_posted();
CREATE TRIGGER engagement_posted AFTER INSERT ON posts FOR EACH ROW
  WHEN (new.repost_of IS NOT NULL OR new.reply_to_author IS NOT NULL) EXECUTE FUNCTION engagement_posted();

-- Logs a like that is taken back.
CREATE FUNCTION engagement_unliked() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT OLD.account, OLD.post_id, -:engagement.like) AS e (account, post_id, kind)
      WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
        AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $$;
CREATE TRIGGER engagement_unliked AFTER DELETE ON likes FOR EACH ROW EXECUTE FUNCTION engagement_unliked();

-- Adds posts to those that a reader has seen. They are kept in parts, so that a write changes only the newest one. A new
-- part deletes those that have only posts below the id `oldest`, or are not needed for the latest `most` posts.
CREATE FUNCTION for_you_mark_seen(reader bigint, marked bigint[], oldest bigint, most integer) RETURNS void LANGUAGE plpgsql AS $$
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
END $$;
