/** Names the conditions of `posts/AudienceSql.ts` for functions and triggers. What these do stays the same. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

/** With `RETURN`, Postgres stores the parsed body. The planner inlines it, and then matches partial indexes. */
const named = (signature: string, type: string, body: string): string =>
  `CREATE FUNCTION ${signature} RETURNS ${type} LANGUAGE sql IMMUTABLE PARALLEL SAFE RETURN ${body}`

/** With literals, since the condition of a trigger is planned again for each statement. */
const ofVisibility = (name: string, comparison: string): string =>
  named(`${name}(visibility smallint)`, "boolean", `visibility ${comparison}`)

const byGroup = (name: string, test: string): string =>
  named(
    `${name}(visibility smallint, parts jsonb)`,
    "boolean",
    `is_message_or_in_private_group(visibility) AND parts -> 'group' ${test}`
  )

const conditions = [
  named(
    "visibility_number(name text)",
    "smallint",
    "array_position('{public,unlisted,private,direct}'::text[], name) - 1"
  ),
  ofVisibility("is_public", "= 0"),
  ofVisibility("is_open", "<= 1"),
  ofVisibility("is_followers_only", "= 2"),
  ofVisibility("is_open_to_followers", "<= 2"),
  ofVisibility("is_message_or_in_private_group", "= 3"),
  byGroup("is_message", "IS NULL"),
  byGroup("is_in_private_group", "IS NOT NULL")
]

const functions = [
  `
CREATE OR REPLACE FUNCTION gossip_destinations(visibility smallint, mentions jsonb) RETURNS SETOF smallint LANGUAGE sql STABLE AS $$
  SELECT -1::smallint WHERE is_open_to_followers(visibility)
  UNION ALL
  SELECT DISTINCT home_of((m->>'id')::bigint) FROM jsonb_array_elements(mentions) m
  WHERE is_message_or_in_private_group(visibility) AND is_remote((m->>'id')::bigint) AND home_of((m->>'id')::bigint) IS NOT NULL
$$`,
  `
CREATE OR REPLACE FUNCTION gossip_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND is_open_to_followers(t.visibility)), n.media IS NOT NULL)
    || gossip_group(n.parts)
  FROM new_rows n CROSS JOIN LATERAL gossip_recipients(n.visibility, n.mentions, n.parts) d
  WHERE NOT is_remote(n.author) ORDER BY n.id;
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION gossip_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND is_open_to_followers(t.visibility)), n.media IS NOT NULL)
    || gossip_group(n.parts)
  FROM new_rows n JOIN old_rows o ON o.id = n.id
  CROSS JOIN LATERAL (
    SELECT gossip_recipients(n.visibility, n.mentions, n.parts) UNION SELECT gossip_destinations(o.visibility, o.mentions)
  ) x (d)
  WHERE n.version <> o.version AND n.deleted_at IS NULL AND NOT is_remote(n.author)
  UNION ALL
  SELECT -1, 4, n.id, gossip_tombstone(n.id, n.author, n.deleted_at) FROM new_rows n JOIN old_rows o ON o.id = n.id
  WHERE n.deleted_at IS NOT NULL AND o.deleted_at IS NULL AND NOT is_remote(n.author);
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION gossip_references(post bigint, version integer, visibility smallint) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN coalesce((SELECT jsonb_build_object('quoted', quoted::text) FROM quotes WHERE post_id = post), '{}') || coalesce(
    (SELECT jsonb_build_object('link', jsonb_build_object('id', link::text, 'host', host)) FROM post_links WHERE post_id = post),
    CASE WHEN version > 1 AND is_public(visibility) THEN '{"link": null}' ELSE '{}' END::jsonb) || coalesce(
    (SELECT '{"imported": true}'::jsonb FROM posts WHERE id = post AND parts -> 'createdAt' IS NOT NULL), '{}');
END $$`,
  `
CREATE OR REPLACE FUNCTION gossip_recipients(visibility smallint, mentions jsonb, parts jsonb) RETURNS SETOF smallint LANGUAGE sql STABLE AS $$
  SELECT gossip_destinations FROM gossip_destinations(visibility, mentions)
  UNION ALL
  SELECT number FROM gossip_datacenters WHERE is_in_private_group(visibility, parts) AND NOT own AND answers_reads
$$`,
  `
CREATE OR REPLACE FUNCTION group_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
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
END $$`,
  `
CREATE OR REPLACE FUNCTION group_post_kept_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint;
BEGIN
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
CREATE OR REPLACE FUNCTION card_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  card jsonb := CASE WHEN NEW.deleted_at IS NULL THEN NEW.parts -> 'card' END;
  dropped bigint := substring(OLD.parts -> 'card' #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
  added bigint := substring(card #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
BEGIN
  PERFORM FROM media WHERE id IN (dropped, added) ORDER BY id FOR UPDATE;
  DELETE FROM card_pictures WHERE picture = dropped AND post_id = NEW.id;
  INSERT INTO card_pictures SELECT added, NEW.id WHERE added IS NOT NULL ON CONFLICT DO NOTHING;
  UPDATE media SET expires_at = NULL WHERE id = added AND state = 1 AND expires_at IS NOT NULL;
  UPDATE media SET expires_at = now() + interval '2 days'
  WHERE id = dropped AND expires_at IS NULL AND NOT EXISTS (SELECT FROM card_pictures WHERE picture = dropped);
  DELETE FROM post_links WHERE post_id = NEW.id;
  INSERT INTO post_links SELECT NEW.id, NEW.author, link_id(card ->> 'url'), rtrim(host, '.')
  FROM substring(card ->> 'url' FROM '://([^/:]+)') AS host WHERE host IS NOT NULL AND is_public(NEW.visibility);
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION notify_of_quotes(ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  PERFORM quote_notify_each(11, array_agg(p.author), array_agg(is_message_or_in_private_group(p.visibility)), array_agg(o.author), array_agg(q.post_id))
  FROM quotes q
  CROSS JOIN LATERAL (SELECT author, visibility FROM posts WHERE id = q.post_id AND deleted_at IS NULL LIMIT 1) p
  CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = q.quoted AND deleted_at IS NULL LIMIT 1) o
  WHERE q.post_id = ANY (ids) AND NOT q.revoked AND (is_open(p.visibility)
    OR EXISTS (SELECT FROM post_mentions m WHERE m.account = o.author AND m.post_id = q.post_id OFFSET 0)
    OR (is_followers_only(p.visibility)
      AND EXISTS (SELECT FROM follows f WHERE f.follower = o.author AND f.followee = p.author AND f.active OFFSET 0)))
  HAVING count(*) > 0;
END $$`,
  `
CREATE OR REPLACE FUNCTION quoted_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM quote_notify(12, NEW.author, false, array_agg(q.author), array_agg(q.post_id)) FROM (
    SELECT post_id, (SELECT author FROM posts p WHERE p.id = post_id AND p.deleted_at IS NULL) AS author FROM quotes
    WHERE quoted = NEW.id AND NOT revoked AND NOT is_remote(post_id) ORDER BY post_id DESC LIMIT 10000
  ) q WHERE q.author IS NOT NULL AND (is_open(NEW.visibility)
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = q.author AND m.post_id = NEW.id)
  OR (is_followers_only(NEW.visibility)
    AND EXISTS (SELECT FROM follows f WHERE f.follower = q.author AND f.followee = NEW.author AND f.active))) HAVING count(*) > 0;
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION webhook_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('status.created', NOT is_open(visibility), author, id) FROM added
  WHERE deleted_at IS NULL AND NOT is_remote(id);
  RETURN NULL;
END $$`,
  `
CREATE OR REPLACE FUNCTION webhook_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks(CASE WHEN NEW.deleted_at IS NULL THEN 'status.updated' ELSE 'status.deleted' END,
    NOT is_open(NEW.visibility), NEW.author, NEW.id)
  WHERE NOT is_remote(NEW.id);
  RETURN NULL;
END $$`
]

const triggers = [
  `
CREATE OR REPLACE TRIGGER engagement_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (is_open(new.visibility) AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author)
    AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL)
  EXECUTE FUNCTION engagement_posted()`,
  `
CREATE OR REPLACE TRIGGER engagement_posted AFTER INSERT ON posts FOR EACH ROW
  WHEN (is_open(new.visibility) AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author) AND new.deleted_at IS NULL
    AND current_setting('rookery.quiet', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION engagement_posted()`,
  `
CREATE OR REPLACE TRIGGER group_mentioned BEFORE UPDATE OF mentions ON posts FOR EACH ROW
  WHEN (new.mentions IS NOT NULL AND is_message_or_in_private_group(new.visibility) AND ((new.parts -> 'group') IS NOT NULL OR old.mentions IS NULL))
  EXECUTE FUNCTION group_post_kept_private()`,
  `
CREATE OR REPLACE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
  WHEN (new.edited_at IS DISTINCT FROM old.edited_at AND NOT is_message(new.visibility, new.parts)
    AND (strpos(new.text, '://') > 0 OR (new.parts -> 'card') IS NOT NULL))
  EXECUTE FUNCTION link_queued()`,
  `
CREATE OR REPLACE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW
  WHEN (strpos(new.text, '://') > 0 AND NOT is_message(new.visibility, new.parts))
  EXECUTE FUNCTION link_queued()`,
  `
CREATE OR REPLACE TRIGGER private_mentioned AFTER INSERT ON posts FOR EACH ROW
  WHEN (is_followers_only(new.visibility) AND new.mentions IS NOT NULL)
  EXECUTE FUNCTION private_mentioned()`,
  `
CREATE OR REPLACE TRIGGER private_mentioned_anew AFTER UPDATE OF mentions, deleted_at ON posts FOR EACH ROW
  WHEN (is_followers_only(new.visibility) AND (new.mentions IS NOT NULL OR old.mentions IS NOT NULL))
  EXECUTE FUNCTION private_mentioned()`,
  `
CREATE OR REPLACE TRIGGER private_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
  WHEN (NOT is_open(new.visibility)
    AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL)
  EXECUTE FUNCTION uncount_private()`,
  `
CREATE OR REPLACE TRIGGER private_posted AFTER INSERT ON posts FOR EACH ROW
  WHEN (NOT is_open(new.visibility) AND new.deleted_at IS NULL
    AND current_setting('rookery.quiet', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION uncount_private()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  for (const statement of [...conditions, ...functions, ...triggers]) yield* sql.unsafe(statement)
})
