/** Counts the posts of public groups, and tells members of a private one when a post that they quoted is edited. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

/**
 * A group's counter is the sum of its rows. A writer replaces those that nobody else has locked, so it never waits, and
 * batches that name groups in different orders cannot deadlock. There are at most as many rows as writers at once.
 */
const table = `
CREATE TABLE group_counts (
  id bigint GENERATED ALWAYS AS IDENTITY,
  group_id bigint NOT NULL,
  posts integer NOT NULL,
  last_post bigint NOT NULL,
  PRIMARY KEY (group_id, id)
)`

const isCounted = (row: string): string =>
  `${row}.parts -> 'group' IS NOT NULL AND ${row}.deleted_at IS NULL AND is_open(${row}.visibility)`

const fill = `
INSERT INTO group_counts (group_id, posts, last_post)
SELECT (p.parts ->> 'group')::bigint, count(*), max(p.id) FROM posts p
WHERE (p.parts ->> 'group')::bigint IS NOT NULL AND ${isCounted("p")} GROUP BY 1`

const count = `
CREATE FUNCTION group_post_counted() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN ${isCounted("NEW")} THEN 1 ELSE -1 END;
  target bigint := CASE change WHEN 1 THEN NEW.parts ELSE OLD.parts END ->> 'group';
BEGIN
  IF current_setting('rookery.repartitioning', true) = 'on' THEN RETURN NULL; END IF;
  WITH taken AS (
    DELETE FROM group_counts WHERE group_id = target
      AND id = ANY (ARRAY(SELECT id FROM group_counts WHERE group_id = target FOR UPDATE SKIP LOCKED))
    RETURNING posts, last_post
  )
  INSERT INTO group_counts (group_id, posts, last_post)
  SELECT target, coalesce(sum(posts), 0) + change, greatest(max(last_post), coalesce(NEW.id, OLD.id)) FROM taken;
  RETURN NULL;
END $$`

const trigger = (name: string, event: string, condition: string): string => `
CREATE TRIGGER ${name} AFTER ${event} ON posts FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION group_post_counted()`

const quotedEdited = `
CREATE OR REPLACE FUNCTION quoted_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM quote_notify(12, NEW.author, false, array_agg(q.author), array_agg(q.post_id)) FROM (
    SELECT post_id, (SELECT author FROM posts p WHERE p.id = post_id AND p.deleted_at IS NULL) AS author FROM quotes
    WHERE quoted = NEW.id AND NOT revoked AND NOT is_remote(post_id) ORDER BY post_id DESC LIMIT 10000
  ) q WHERE q.author IS NOT NULL AND (is_open(NEW.visibility)
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = q.author AND m.post_id = NEW.id)
  OR (is_in_private_group(NEW.visibility, NEW.parts)
    AND EXISTS (SELECT FROM follows f WHERE f.follower = q.author AND f.followee = (NEW.parts ->> 'group')::bigint AND f.active))
  OR (is_followers_only(NEW.visibility)
    AND EXISTS (SELECT FROM follows f WHERE f.follower = q.author AND f.followee = NEW.author AND f.active))) HAVING count(*) > 0;
  RETURN NULL;
END $$`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  const statements = [
    table,
    fill,
    count,
    trigger("group_post_counted", "INSERT", isCounted("new")),
    trigger("group_post_recounted", "UPDATE OF deleted_at, parts", `(${isCounted("old")}) <> (${isCounted("new")})`),
    trigger("group_post_uncounted", "DELETE", isCounted("old")),
    quotedEdited
  ]
  for (const statement of statements) yield* sql.unsafe(statement)
})
