/** The emoji of likes. Triggers count them, since earlier releases take likes back without knowing of an emoji. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const isLoud = "current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'"

/** Counters are locked last, so the likes of other datacenters are counted at the commit. */
const remoteTrigger = (
  name: string,
  operation: string,
  condition: string
): string => `CREATE CONSTRAINT TRIGGER ${name} AFTER ${operation} ON remote_likes DEFERRABLE INITIALLY DEFERRED
   FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION count_remote_reaction()`

const statements = [
  "ALTER TABLE likes ADD COLUMN emoji text",
  "CREATE INDEX reactions_of_account ON likes (account, post_id) INCLUDE (emoji) WHERE emoji IS NOT NULL",
  "CREATE INDEX reactions_of_post ON likes (post_id, emoji, id DESC) INCLUDE (account) WHERE emoji IS NOT NULL",
  "ALTER TABLE remote_likes ADD COLUMN emoji text",
  "CREATE INDEX remote_reactions_of_post ON remote_likes (post_id, emoji, place DESC) WHERE emoji IS NOT NULL",
  "ALTER TABLE post_counts ADD COLUMN reactions jsonb",
  "ALTER TABLE post_counts_elsewhere ADD COLUMN reactions jsonb",
  `CREATE FUNCTION change_reactions(counts jsonb, minus jsonb, plus jsonb) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN (SELECT jsonb_object_agg(key, total) FROM (
    SELECT key, sum(value::int * sign) AS total
    FROM (VALUES (counts, 1), (minus, -1), (plus, 1)) part (entries, sign), jsonb_each(entries) GROUP BY key
  ) sums WHERE total <> 0);
END $$`,
  `CREATE FUNCTION move_reaction(post bigint, old_emoji text, new_emoji text) RETURNS void LANGUAGE plpgsql AS $$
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
END $$`,
  `CREATE FUNCTION count_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM move_reaction(coalesce(NEW.post_id, OLD.post_id), OLD.emoji, NEW.emoji);
  IF TG_OP = 'UPDATE' AND ${isLoud} THEN
    WITH changed AS (
      UPDATE remote_likes r SET version = nextval('gossip_versions'), emoji = NEW.emoji
      WHERE is_remote(NEW.post_id) AND account = NEW.account AND post_id = NEW.post_id RETURNING r
    )
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT home_of(NEW.post_id), 8, NEW.account, gossip_like(r) FROM changed WHERE home_of(NEW.post_id) IS NOT NULL;
    PERFORM queue_webhooks('favourite.updated', false, NEW.account, NEW.post_id)
    WHERE current_setting('rookery.importing', true) IS DISTINCT FROM 'on';
  END IF;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER reaction_added AFTER INSERT ON likes FOR EACH ROW WHEN (NEW.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction()",
  `CREATE TRIGGER reaction_changed AFTER UPDATE ON likes FOR EACH ROW WHEN (OLD.emoji IS DISTINCT FROM NEW.emoji)
   EXECUTE FUNCTION count_reaction()`,
  "CREATE TRIGGER reaction_removed AFTER DELETE ON likes FOR EACH ROW WHEN (OLD.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction()",
  `CREATE FUNCTION count_remote_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM move_reaction(coalesce(NEW.post_id, OLD.post_id), CASE WHEN OLD.active AND OLD.place IS NOT NULL THEN OLD.emoji END,
    CASE WHEN NEW.active AND NEW.place IS NOT NULL THEN NEW.emoji END);
  RETURN NULL;
END $$`,
  remoteTrigger("remote_reaction_added", "INSERT", "NEW.emoji IS NOT NULL"),
  remoteTrigger("remote_reaction_changed", "UPDATE", "OLD.emoji IS NOT NULL OR NEW.emoji IS NOT NULL"),
  remoteTrigger("remote_reaction_removed", "DELETE", "OLD.emoji IS NOT NULL"),
  `CREATE OR REPLACE FUNCTION gossip_like(r remote_likes) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_strip_nulls(jsonb_build_object('account', (r).account::text, 'post', (r).post_id::text, 'version', (r).version,
    'active', (r).active, 'emoji', (r).emoji))
$$`,
  `CREATE OR REPLACE FUNCTION gossip_liked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH changed AS (
    INSERT INTO remote_likes AS r (account, post_id, version, active, emoji)
    SELECT account, post_id, nextval('gossip_versions'), TG_OP = 'INSERT', CASE WHEN TG_OP = 'INSERT' THEN emoji END FROM rows
    WHERE is_remote(post_id) AND NOT is_remote(account) ORDER BY account, post_id
    ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, active = excluded.active, emoji = excluded.emoji RETURNING r
  )
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT home_of((r).post_id), 8, (r).account, gossip_like(r) FROM changed WHERE home_of((r).post_id) IS NOT NULL;
  RETURN NULL;
END $$`,
  `CREATE OR REPLACE FUNCTION gossip_counts(r post_counts_elsewhere) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_strip_nulls(jsonb_build_object('post', (r).post_id::text, 'version', (r).version, 'likes', (r).likes,
    'reposts', (r).reposts, 'replies', (r).replies, 'reactions', (r).reactions))
$$`,
  `CREATE OR REPLACE FUNCTION gossip_counts_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_marks (kind, key) SELECT 0, n.post_id FROM new_rows n JOIN old_rows o ON o.post_id = n.post_id
  WHERE (n.likes, n.reposts, n.replies, n.reactions) IS DISTINCT FROM (o.likes, o.reposts, o.replies, o.reactions) AND (
    (SELECT gossip_sends_counts()) OR is_remote(n.post_id) AND ((n.reposts, n.replies) <> (o.reposts, o.replies) OR EXISTS (
      SELECT FROM post_counts_elsewhere e WHERE e.post_id = n.post_id AND e.datacenter = (SELECT own_datacenter()) OFFSET 0)))
  ORDER BY 2 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
