/** The queue of deleted posts whose content is to be erased. A trigger fills it, so that earlier releases do too. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE post_erasures (
    post_id bigint PRIMARY KEY, deleted_at timestamptz NOT NULL DEFAULT now(), due_at timestamptz NOT NULL DEFAULT now())`,
  "CREATE INDEX post_erasures_age ON post_erasures (deleted_at)",
  `CREATE FUNCTION erasure_queued() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO post_erasures (post_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER erasure_queued AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
   WHEN (OLD.deleted_at IS NULL AND NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION erasure_queued()`,
  "CREATE TABLE erasure_backlog (begins_at timestamptz NOT NULL, last_author bigint NOT NULL, last_post bigint NOT NULL)",
  "INSERT INTO erasure_backlog SELECT now() + interval '7 days', 0, 0 FROM posts HAVING min(deleted_at) IS NOT NULL",
  "CREATE TABLE erased_imports (hash text PRIMARY KEY)",
  `CREATE FUNCTION lasting_parts(parts jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT jsonb_object_agg(key, parts -> key) FROM unnest(ARRAY['createdAt', 'group', 'hiddenReplies']) key
  WHERE parts -> key IS NOT NULL
$$`,
  `CREATE OR REPLACE FUNCTION parts_erased() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.parts := lasting_parts(NEW.parts);
  RETURN NEW;
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
