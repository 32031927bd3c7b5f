-- This feature's SQL functions and their triggers, as the migrations leave them. To change one, replace it in a new
-- migration. "npm test -- test/releases/migrations -u" then writes this file again, and keeps the comments.

-- Makes fronts drop their copies of an account that has become a group.
CREATE FUNCTION group_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (NEW.account, 7, '{}', clock_timestamp());
  RETURN NULL;
END $function$;
CREATE TRIGGER group_changed AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION group_changed();

-- Writes the outbox row by which a group delivers a post, an edit or a deletion. Keeps what belongs to a private post private.
CREATE FUNCTION group_post_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  target bigint := NEW.parts ->> 'group';
  task smallint := CASE WHEN TG_OP = 'INSERT' THEN 0 WHEN NEW.deleted_at IS NOT NULL THEN 1 ELSE 2 END;
BEGIN
  IF is_in_private_group(NEW.visibility, NEW.parts) AND task = 1 THEN
    UPDATE media SET group_id = target WHERE id IN (SELECT (m ->> 'id')::bigint FROM jsonb_array_elements(NEW.media) m);
  ELSIF is_in_private_group(NEW.visibility, NEW.parts) THEN
    DELETE FROM post_mentions WHERE post_id = NEW.id;
    UPDATE post_tags SET visibility = NEW.visibility WHERE post_id = NEW.id AND visibility <> NEW.visibility;
  END IF;
  IF task <> 0 THEN
    INSERT INTO post_changes (post_id, author, kind) VALUES (NEW.id, target, CASE task WHEN 1 THEN 2 ELSE 3 END);
  END IF;
  INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
  SELECT account, task, NEW.id,
    jsonb_build_object('replyTo', NULL, 'repostOf', NULL, 'visibility', visibility_number('private')), clock_timestamp()
  FROM authors WHERE account = target;
  RETURN NULL;
END $function$;
CREATE TRIGGER group_post_changed AFTER UPDATE OF version, deleted_at ON posts FOR EACH ROW WHEN ((new.parts -> 'group'::text) IS NOT NULL AND old.deleted_at IS NULL AND (new.deleted_at IS NOT NULL OR new.version <> old.version)) EXECUTE FUNCTION group_post_changed();
CREATE TRIGGER group_posted AFTER INSERT ON posts FOR EACH ROW WHEN ((new.parts -> 'group'::text) IS NOT NULL AND new.deleted_at IS NULL AND current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION group_post_changed();

-- Narrows a post that an earlier version writes to a private group, or edits there.
CREATE FUNCTION group_post_kept_private()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  target bigint;
BEGIN
  IF NEW.parts -> 'group' IS NULL THEN
    SELECT g.account INTO target
    FROM jsonb_array_elements(NEW.mentions) m JOIN groups g ON g.account = (m ->> 'id')::bigint AND g.private
    WHERE lower(m ->> 'username') = lower(substring(NEW.text FROM '^\s*.([A-Za-z0-9_]+)'));
    IF NOT FOUND THEN RETURN NEW; END IF;
    NEW.visibility := visibility_number('direct');
    IF TG_OP = 'INSERT' AND NEW.reply_to IS NULL
      AND EXISTS (SELECT FROM follows WHERE follower = NEW.author AND followee = target AND active) THEN
      NEW.parts := coalesce(NEW.parts, '{}') || jsonb_build_object('group', target::text);
    END IF;
  END IF;
  NEW.mentions := NULL;
  RETURN NEW;
END $function$;
CREATE TRIGGER group_addressed BEFORE INSERT ON posts FOR EACH ROW WHEN (new.mentions IS NOT NULL AND new.text ~ '^\s*[@\uff20]'::text AND (new.parts -> 'group'::text) IS NULL) EXECUTE FUNCTION group_post_kept_private();
CREATE TRIGGER group_mentioned BEFORE UPDATE OF mentions ON posts FOR EACH ROW WHEN (new.mentions IS NOT NULL AND is_message_or_in_private_group(new.visibility) AND ((new.parts -> 'group'::text) IS NOT NULL OR old.mentions IS NULL)) EXECUTE FUNCTION group_post_kept_private();
