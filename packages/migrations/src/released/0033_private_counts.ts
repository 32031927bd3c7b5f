/** Takes private and direct posts out of the counters that everybody can read. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"
import { lowestIdAt } from "./lowestIdAt.ts"

/**
 * `private`: only followers may see the repost. `private_reposts` is never shown; at 0, no query has to look for such a
 * repost of the viewer.
 */
const columns = [
  "ALTER TABLE post_counts ADD COLUMN private_reposts integer NOT NULL DEFAULT 0",
  "ALTER TABLE reposts ADD COLUMN private boolean NOT NULL DEFAULT false"
]

/**
 * The statements that publish and delete count every post. This trigger subtracts private ones, in the same transaction
 * and under the same locks. So counters stay correct while older processes run during an upgrade. It skips posts of
 * other datacenters, which send their own counts.
 */
const uncount = `
CREATE FUNCTION uncount_private() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  change integer := CASE WHEN TG_OP = 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  IF TG_OP = 'INSERT' AND NEW.repost_of IS NOT NULL THEN
    UPDATE reposts SET private = true WHERE account = NEW.author AND post_id = NEW.repost_of AND wrapper = NEW.id;
  END IF;
  IF is_remote(NEW.id) THEN RETURN NULL; END IF;
  UPDATE authors SET statuses = statuses - change WHERE account = NEW.author;
  IF NEW.repost_of IS NOT NULL THEN
    UPDATE post_counts SET reposts = reposts - change, private_reposts = private_reposts + change WHERE post_id = NEW.repost_of;
  ELSIF NEW.reply_to IS NOT NULL THEN
    UPDATE post_counts SET replies = replies - change WHERE post_id = NEW.reply_to;
  END IF;
  RETURN NULL;
END $$`

/** Excludes rows that only move to another partition. */
const isNewRow = "current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'"

const triggers = [
  `CREATE TRIGGER private_posted AFTER INSERT ON posts FOR EACH ROW
   WHEN (NEW.visibility >= 2 AND NEW.deleted_at IS NULL AND ${isNewRow}) EXECUTE FUNCTION uncount_private()`,
  `CREATE TRIGGER private_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
   WHEN (NEW.visibility >= 2 AND NEW.deleted_at IS NOT NULL AND OLD.deleted_at IS NULL) EXECUTE FUNCTION uncount_private()`
]

/** Progress of privateRecount.ts: it has checked posts up to `done_to`, and deletes the row at `end_id`. */
const progress = "CREATE TABLE private_recount (done_to bigint NOT NULL, end_id bigint NOT NULL)"

/** How far the clock of another process may be ahead. */
const clockSkewMillis = 2_000

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  yield* Effect.forEach([...columns, uncount, ...triggers, progress], (text) => sql.unsafe(text), { discard: true })
  yield* sql`
    INSERT INTO private_recount (done_to, end_id)
    SELECT 0, ${lowestIdAt(Date.now() + clockSkewMillis)} WHERE EXISTS (SELECT FROM posts)`
})
