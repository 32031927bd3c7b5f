-- Saves the parts of the old version in the edit history.
CREATE FUNCTION parts_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE post_edits SET parts = OLD.parts WHERE post_id = OLD.id AND version = OLD.version;
  RETURN NULL;
END $$;
CREATE TRIGGER parts_edited AFTER UPDATE OF version ON posts FOR EACH ROW
  WHEN (old.parts IS NOT NULL) EXECUTE FUNCTION parts_edited();

-- Erases the parts together with the text of a deleted post.
CREATE FUNCTION parts_erased() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.parts := lasting_parts(NEW.parts);
  RETURN NEW;
END $$;
CREATE TRIGGER parts_erased BEFORE UPDATE OF text ON posts FOR EACH ROW
  WHEN (new.parts IS NOT NULL AND new.deleted_at IS NOT NULL AND new.text = '') EXECUTE FUNCTION parts_erased();

-- Records whom a followers-only post mentions, so that they find it on the author's profile.
CREATE FUNCTION private_mentioned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' AND NOT is_followers_only(NEW.visibility) THEN RETURN NULL; END IF;
  IF TG_OP = 'UPDATE' THEN
    DELETE FROM private_mentions d USING jsonb_array_elements(OLD.mentions) m
    WHERE d.account = (m->>'id')::bigint AND d.author = OLD.author AND d.post_id = OLD.id;
  END IF;
  IF NEW.deleted_at IS NULL THEN
    INSERT INTO private_mentions (account, author, post_id)
    SELECT DISTINCT (m->>'id')::bigint, NEW.author, NEW.id FROM jsonb_array_elements(NEW.mentions) m ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER private_mentioned AFTER INSERT ON posts FOR EACH ROW
  WHEN (new.mentions IS NOT NULL) EXECUTE FUNCTION private_mentioned();
CREATE TRIGGER private_mentioned_anew AFTER UPDATE OF mentions, deleted_at ON posts FOR EACH ROW
  WHEN (is_followers_only(new.visibility) AND (new.mentions IS NOT NULL OR old.mentions IS NOT NULL))
  EXECUTE FUNCTION private_mentioned();

-- Takes private posts out of the counters again, since one cached number serves every viewer. All who read a post
-- read its comments and, in a group, its replies, so those stay counted.
CREATE FUNCTION uncount_private() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$;
CREATE TRIGGER private_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (NOT is_open(new.visibility) AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL)
  EXECUTE FUNCTION uncount_private();
CREATE TRIGGER private_posted AFTER INSERT ON posts FOR EACH ROW
  WHEN (NOT is_open(new.visibility)) EXECUTE FUNCTION uncount_private();

-- Notes a reply whose id is older than that of its parent (EarlyReplies.ts).
CREATE FUNCTION early_reply_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO early_replies SELECT NEW.reply_to >> 48, NEW.id >> 48 WHERE NEW.id >> 48 < NEW.reply_to >> 48 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER early_reply_posted AFTER INSERT OR UPDATE OF reply_to ON posts FOR EACH ROW
  WHEN (new.id < new.reply_to) EXECUTE FUNCTION early_reply_posted();

-- Reads a post from any partition, without making the calling statement open them all (RecentPosts.ts).
CREATE FUNCTION post_by_id(wanted bigint) RETURNS SETOF posts LANGUAGE plpgsql STABLE ROWS 1 AS $$
BEGIN
  RETURN QUERY SELECT * FROM posts WHERE id = wanted;
END $$;

-- Locks a post against changes until the transaction ends. False if the post is deleted or missing.
CREATE FUNCTION share_lock_post(wanted bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT deleted_at IS NULL FROM posts WHERE id = wanted FOR SHARE) IS TRUE;
END $$;

-- Whether older posts exist. It is a function for the same reason.
CREATE FUNCTION has_posts_below(bound bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT max(id) FROM posts WHERE id < bound) IS NOT NULL;
END $$;
