/**
 * The optional content of posts and of their earlier versions (domain/posts/Parts.ts). NULL for plain posts, reposts
 * and remote posts. A column without a default changes only the catalog, also in archived partitions.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const columns = ["ALTER TABLE posts ADD COLUMN parts jsonb", "ALTER TABLE post_edits ADD COLUMN parts jsonb"]

/**
 * Adds the parts to the version that an edit saves. As a trigger, it also covers edits by runners that do not know the
 * column. It runs at the end of the statement, when the row in `post_edits` exists.
 */
const history = [
  `CREATE FUNCTION parts_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE post_edits SET parts = OLD.parts WHERE post_id = OLD.id AND version = OLD.version;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER parts_edited AFTER UPDATE OF version ON posts FOR EACH ROW
   WHEN (OLD.parts IS NOT NULL) EXECUTE FUNCTION parts_edited()`
]

/** When such a process deletes an account, it erases only the texts of its posts. */
const erasure = [
  `CREATE FUNCTION parts_erased() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.parts := NULL;
  RETURN NEW;
END $$`,
  `CREATE TRIGGER parts_erased BEFORE UPDATE OF text ON posts FOR EACH ROW
   WHEN (NEW.parts IS NOT NULL AND NEW.deleted_at IS NOT NULL AND NEW.text = '') EXECUTE FUNCTION parts_erased()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([...columns, ...history, ...erasure], (text) => sql.unsafe(text), { discard: true })
  // While a partition is archived, its copy needs the same columns.
  const copies = yield* sql<{ name: string }>`SELECT name || '_packed' AS name FROM past_parts WHERE NOT live`
  yield* Effect.forEach(copies, ({ name }) => sql.unsafe(`ALTER TABLE ${name} ADD COLUMN parts jsonb`), {
    discard: true
  })
})
