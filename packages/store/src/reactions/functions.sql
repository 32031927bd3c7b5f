-- Subtracts and adds counts of reactions, which are objects of names and numbers. Null stands for none.
CREATE FUNCTION change_reactions(counts jsonb, minus jsonb, plus jsonb) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN (SELECT jsonb_object_agg(key, total) FROM (
    SELECT key, sum(value::int * sign) AS total
    FROM (VALUES (counts, 1), (minus, -1), (plus, 1)) part (entries, sign), jsonb_each(entries) GROUP BY key
  ) sums WHERE total <> 0);
END $$;

-- Moves one like of a post from one emoji to another. Null stands for no emoji, or no like.
CREATE FUNCTION move_reaction(post bigint, old_emoji text, new_emoji text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  minus jsonb := CASE WHEN old_emoji IS NOT NULL THEN jsonb_build_object(old_emoji, 1) END;
  plus jsonb := CASE WHEN new_emoji IS NOT NULL THEN jsonb_build_object(new_emoji, 1) END;
BEGIN
  IF old_emoji IS NOT DISTINCT FROM new_emoji THEN RETURN; END IF;
  IF new_emoji IS NULL THEN
    UPDATE post_counts SET reactions = change_reactions(reactions, minus, NULL) WHERE post_id = post;
  ELSE
    INSERT INTO post_counts AS c (post_id, reactions) VALUES (post, plus)
    ON CONFLICT (post_id) DO UPDATE SET reactions = change_reactions(c.reactions, minus, plus);
  END IF;
END $$;

-- Counts the emoji of a like. If only that has changed, it tells the post's datacenter and the webhooks.
CREATE FUNCTION count_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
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
    SELECT home_of(NEW.post_id), :gossip.Like, NEW.account, gossip_like(r) FROM changed WHERE home_of(NEW.post_id) IS NOT NULL;
    PERFORM queue_webhooks('favourite.updated', false, NEW.account, NEW.post_id)
    WHERE current_setting('rookery.importing', true) IS DISTINCT FROM 'on';
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER reaction_added AFTER INSERT ON likes FOR EACH ROW
  WHEN (new.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction();
CREATE TRIGGER reaction_changed AFTER UPDATE ON likes FOR EACH ROW
  WHEN (old.emoji IS DISTINCT FROM new.emoji) EXECUTE FUNCTION count_reaction();
CREATE TRIGGER reaction_removed AFTER DELETE ON likes FOR EACH ROW
  WHEN (old.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction();

-- Counts the emoji of a like that a post has from another datacenter. Rows without a place are likes of people here.
CREATE FUNCTION count_remote_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM move_reaction(coalesce(NEW.post_id, OLD.post_id), CASE WHEN OLD.active AND OLD.place IS NOT NULL THEN OLD.emoji END,
    CASE WHEN NEW.active AND NEW.place IS NOT NULL THEN NEW.emoji END);
  RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER remote_reaction_added AFTER INSERT ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN (new.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();
CREATE CONSTRAINT TRIGGER remote_reaction_changed AFTER UPDATE ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN (old.emoji IS NOT NULL OR new.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();
CREATE CONSTRAINT TRIGGER remote_reaction_removed AFTER DELETE ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN (old.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();

-- The emoji of a person's newest reactions by post id, or null. It may not sort, so only the index by account will do.
CREATE FUNCTION newest_reactions(who bigint, most integer) RETURNS json LANGUAGE plpgsql STABLE SET enable_sort TO 'off' AS $$
BEGIN
  RETURN (SELECT json_object_agg(post_id, emoji) FROM (
    SELECT post_id, emoji FROM likes WHERE account = ANY (ARRAY[who]) AND emoji IS NOT NULL
    ORDER BY account DESC, post_id DESC LIMIT most) newest);
END $$;

-- Queues a person who has reactions, when a block, a ban or a suspension begins or ends (ReactionReviews.ts).
CREATE FUNCTION review_reactions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  INSERT INTO reaction_reviews (account) SELECT who
  WHERE newest_reactions(who, 1) IS NOT NULL OR EXISTS (SELECT FROM withheld_reactions WHERE account = who);
  RETURN NULL;
END $$;
CREATE TRIGGER review_reactions AFTER UPDATE OF disabled ON authors FOR EACH ROW
  WHEN (old.disabled <> new.disabled) EXECUTE FUNCTION review_reactions('account');
CREATE TRIGGER review_reactions AFTER INSERT OR DELETE ON blocks FOR EACH ROW EXECUTE FUNCTION review_reactions('target');
