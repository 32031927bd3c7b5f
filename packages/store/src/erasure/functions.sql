-- Generated from the migrations by "npm test -- test/releases/migrations -u". Edit only the comments, which it keeps.
-- This feature's SQL functions and their triggers. To change one, replace it in a new migration.

-- Queues a deleted post for the erasure of its content (PostErasure.ts).
CREATE FUNCTION erasure_queued()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO post_erasures (post_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $function$;
CREATE TRIGGER erasure_queued AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (old.deleted_at IS NULL AND new.deleted_at IS NOT NULL) EXECUTE FUNCTION erasure_queued();

-- The parts that a tombstone keeps. They are ids and times. Any other part, also of a later version, is content.
CREATE FUNCTION lasting_parts(parts jsonb)
 RETURNS jsonb
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT jsonb_object_agg(key, parts -> key) FROM unnest(ARRAY['createdAt', 'group', 'hiddenReplies']) key
  WHERE parts -> key IS NOT NULL
$function$;
