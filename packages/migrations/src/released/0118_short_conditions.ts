/**
 * Shortens the conditions of the triggers on new posts. Postgres parses and plans each `WHEN` again for every statement,
 * but a function only once for a session. So `WHEN` keeps one test that most posts fail, and the function has the rest.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const isQuiet = "current_setting('rookery.quiet', true) IS NOT DISTINCT FROM 'on'"

/** Only the first statement of each is new. */
const functions = [
  `
CREATE OR REPLACE FUNCTION engagement_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' AND (NOT is_open(NEW.visibility) OR NEW.deleted_at IS NOT NULL OR ${isQuiet}
    OR (NEW.repost_of IS NULL AND NEW.reply_to_author = NEW.author)) THEN RETURN NULL; END IF;
  INSERT INTO engagements (account, post_id, kind)
  SELECT * FROM (SELECT NEW.author, coalesce(NEW.repost_of, NEW.reply_to),
      CASE WHEN NEW.repost_of IS NULL THEN 3 ELSE 2 END * CASE WHEN NEW.deleted_at IS NULL THEN 1 ELSE -1 END
    WHERE NEW.id >= ((date_part('epoch', now()) * 1000)::bigint - 1735862400000) << 22 OR NEW.deleted_at IS NOT NULL) AS e (account, post_id, kind)
  WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22
    AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION group_post_kept_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint;
BEGIN
  IF TG_OP = 'INSERT' AND (NEW.text !~ '^\\s*[@\\uff20]' OR NEW.parts -> 'group' IS NOT NULL) THEN RETURN NEW; END IF;
  IF NEW.parts -> 'group' IS NULL THEN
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
END $$`,
  `
CREATE OR REPLACE FUNCTION group_post_counted() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN NEW.parts -> 'group' IS NOT NULL AND NEW.deleted_at IS NULL AND is_open(NEW.visibility) THEN 1 ELSE -1 END;
  target bigint := CASE change WHEN 1 THEN NEW.parts ELSE OLD.parts END ->> 'group';
BEGIN
  IF TG_OP = 'INSERT' AND change <> 1 THEN RETURN NULL; END IF;
  IF current_setting('rookery.repartitioning', true) = 'on' THEN RETURN NULL; END IF;
  WITH taken AS (
    DELETE FROM group_counts WHERE group_id = target
      AND id = ANY (ARRAY(SELECT id FROM group_counts WHERE group_id = target FOR UPDATE SKIP LOCKED))
    RETURNING posts, last_post
  )
  INSERT INTO group_counts (group_id, posts, last_post)
  SELECT target, coalesce(sum(posts), 0) + change, greatest(max(last_post), coalesce(NEW.id, OLD.id)) FROM taken;
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION group_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint := NEW.parts ->> 'group';
  task smallint := CASE WHEN TG_OP = 'INSERT' THEN 0 WHEN NEW.deleted_at IS NOT NULL THEN 1 ELSE 2 END;
BEGIN
  IF TG_OP = 'INSERT' AND (target IS NULL OR NEW.deleted_at IS NOT NULL OR ${isQuiet}) THEN RETURN NULL; END IF;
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
END $$`,
  `
CREATE OR REPLACE FUNCTION link_queued() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' AND is_message(NEW.visibility, NEW.parts) THEN RETURN NULL; END IF;
  INSERT INTO link_jobs (post_id, author, version) VALUES (NEW.id, NEW.author, NEW.version)
  ON CONFLICT (post_id) DO UPDATE SET version = NEW.version, attempts = 0, queued_at = now(), due_at = now();
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION private_mentioned() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$`,
  `
CREATE OR REPLACE FUNCTION uncount_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN TG_OP = 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  IF TG_OP = 'INSERT' AND (NEW.deleted_at IS NOT NULL OR ${isQuiet}) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' AND NEW.repost_of IS NOT NULL THEN
    UPDATE reposts SET private = true WHERE account = NEW.author AND post_id = NEW.repost_of AND wrapper = NEW.id;
  END IF;
  IF is_remote(NEW.id) THEN RETURN NULL; END IF;
  UPDATE authors SET statuses = statuses - change WHERE account = NEW.author;
  IF NEW.repost_of IS NOT NULL THEN
    UPDATE post_counts SET reposts = reposts - change, private_reposts = private_reposts + change WHERE post_id = NEW.repost_of;
  ELSIF NEW.reply_to IS NOT NULL AND NEW.parts -> 'group' IS NULL THEN
    UPDATE post_counts SET replies = replies - change WHERE post_id = NEW.reply_to;
  END IF;
  RETURN NULL;
END $$`
]

const trigger = (name: string, time: "AFTER" | "BEFORE", condition: string, procedure = name): string =>
  `CREATE OR REPLACE TRIGGER ${name} ${time} INSERT ON posts FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION ${procedure}()`

const triggers = [
  trigger("engagement_posted", "AFTER", "new.repost_of IS NOT NULL OR new.reply_to_author IS NOT NULL"),
  trigger("group_addressed", "BEFORE", "new.mentions IS NOT NULL", "group_post_kept_private"),
  trigger("group_post_counted", "AFTER", "new.parts IS NOT NULL"),
  trigger("group_posted", "AFTER", "new.parts IS NOT NULL", "group_post_changed"),
  trigger("link_published", "AFTER", "strpos(new.text, '://') > 0", "link_queued"),
  trigger("private_mentioned", "AFTER", "new.mentions IS NOT NULL"),
  trigger("private_posted", "AFTER", "NOT is_open(new.visibility)", "uncount_private")
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  for (const statement of [...functions, ...triggers]) yield* sql.unsafe(statement)
})
