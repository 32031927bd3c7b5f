/** Lets reads skip the partitions of old months. The rows of `early_replies` for existing posts come from a fill. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE table_fills (name text PRIMARY KEY, first_id bigint NOT NULL, done_to bigint NOT NULL, last_id bigint NOT NULL)",
  "CREATE TABLE early_replies (parent_period integer NOT NULL, period integer NOT NULL, PRIMARY KEY (parent_period, period))",
  `CREATE FUNCTION early_reply_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO early_replies SELECT NEW.reply_to >> 48, NEW.id >> 48 WHERE NEW.id >> 48 < NEW.reply_to >> 48 ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER early_reply_posted AFTER INSERT OR UPDATE OF reply_to ON posts FOR EACH ROW WHEN (new.id < new.reply_to)
     EXECUTE FUNCTION early_reply_posted()`,
  "INSERT INTO table_fills SELECT 'early_replies', min(id), min(id) - 1, max(id) FROM posts HAVING min(id) IS NOT NULL",
  `CREATE FUNCTION post_by_id(wanted bigint) RETURNS SETOF posts LANGUAGE plpgsql STABLE ROWS 1 AS $$
BEGIN
  RETURN QUERY SELECT * FROM posts WHERE id = wanted;
END $$`,
  `CREATE FUNCTION has_posts_below(bound bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT max(id) FROM posts WHERE id < bound) IS NOT NULL;
END $$`,
  `DO $$ DECLARE part regclass; BEGIN
     FOR part IN SELECT inhrelid FROM pg_inherits WHERE inhparent = 'posts'::regclass LOOP
       EXECUTE format('ALTER TABLE %s SET (autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 5000)', part);
     END LOOP;
   END $$`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  for (const statement of statements) yield* sql.unsafe(statement)
})
