-- Queues a deleted post for the erasure of its content (PostErasure.ts).
CREATE FUNCTION erasure_queued() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO post_erasures (post_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER erasure_queued AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (old.deleted_at IS NULL AND new.deleted_at IS NOT NULL) EXECUTE FUNCTION erasure_queued();

-- The parts that a tombstone keeps. They are ids, times, and who may reply and quote.
-- Any other part, also of a later version, is content.
CREATE FUNCTION lasting_parts(parts jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT jsonb_object_agg(key, parts -> key) FROM unnest(
    ARRAY['commentOn', 'createdAt', 'group', 'hiddenReplies', 'narrowed', 'onlyMe', 'quotePolicy', 'replyPolicy']) key
  WHERE parts -> key IS NOT NULL
$$;
