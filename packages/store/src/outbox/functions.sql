-- Gives each post an outbox row for its fan-out. "reached" has the progress of each, or is null.
CREATE FUNCTION insert_fanouts(ids bigint[], reached bytea[], free_at timestamptz, since timestamptz)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO outbox (owner, kind, post_id, payload, progress, claimed_until, created_at)
  SELECT p.author, :outbox.Fanout, p.id,
    jsonb_build_object('replyTo', p.reply_to::text, 'repostOf', p.repost_of::text, 'visibility', p.visibility),
    coalesce(reached[array_position(ids, p.id)], ''), free_at, since
  FROM posts p WHERE p.id = ANY(ids) ORDER BY p.id;
END $$;

-- Splits the row that the posts of one commit share, when a sweep claims it or its claim is released.
CREATE FUNCTION split_fanouts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM insert_fanouts(
    ARRAY(SELECT jsonb_array_elements_text(OLD.payload -> 'more')::bigint), NULL, clock_timestamp(), OLD.created_at);
  NEW.payload := NEW.payload - 'more';
  RETURN NEW;
END $$;
CREATE TRIGGER split_fanouts BEFORE UPDATE OF claimed_until ON outbox FOR EACH ROW
  WHEN (old.kind = :outbox.Fanout AND (old.payload -> 'more') IS NOT NULL AND (new.attempts <> old.attempts OR new.claimed_until <= clock_timestamp()))
  EXECUTE FUNCTION split_fanouts();
