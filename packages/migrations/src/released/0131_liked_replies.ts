/** Finds the most liked replies to a post without reading all of them. The rows for existing posts come from a fill. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE liked_replies (post_id bigint PRIMARY KEY, parent bigint NOT NULL, likes integer NOT NULL)",
  "CREATE INDEX liked_replies_of_parent ON liked_replies (parent, likes)",
  `CREATE FUNCTION note_liked_reply() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  answered bigint := (SELECT reply_to FROM posts WHERE id = NEW.post_id);
BEGIN
  IF answered IS NULL THEN RETURN NULL; END IF;
  INSERT INTO liked_replies VALUES (NEW.post_id, answered, NEW.likes) ON CONFLICT (post_id) DO UPDATE SET likes = excluded.likes;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER likes_began AFTER INSERT ON post_counts FOR EACH ROW WHEN (new.likes >= 4) EXECUTE FUNCTION note_liked_reply()",
  // The condition says that the highest bits of the two numbers differ, and that one number is at least 4.
  `CREATE TRIGGER likes_doubled AFTER UPDATE OF likes ON post_counts FOR EACH ROW
     WHEN ((new.likes # old.likes) > (new.likes & old.likes | 3)) EXECUTE FUNCTION note_liked_reply()`,
  "INSERT INTO table_fills SELECT 'liked_replies', min(id), min(id) - 1, max(id) FROM posts HAVING min(id) IS NOT NULL"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  for (const statement of statements) yield* sql.unsafe(statement)
})
