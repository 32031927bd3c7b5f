/**
 * Adds an index and a table for profile pages. With them, a page for a stranger reads no posts that are hidden from
 * them.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

const open = "CREATE INDEX posts_open_of_author ON posts (author, id DESC) WHERE deleted_at IS NULL AND visibility <= 1"

/**
 * Followers-only posts by the people they mention, who may see them without following. A copy of `posts.mentions`;
 * privateRecount.ts adds older posts.
 */
const mentions = `
CREATE TABLE private_mentions (
  account bigint NOT NULL,
  author bigint NOT NULL,
  post_id bigint NOT NULL,
  PRIMARY KEY (account, author, post_id)
)`

/** Fills the table by a trigger, so that it includes posts that older processes write during an upgrade. */
const mentioned = `
CREATE FUNCTION private_mentioned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'UPDATE' THEN
    DELETE FROM private_mentions d USING jsonb_array_elements(OLD.mentions) m
    WHERE d.account = (m->>'id')::bigint AND d.author = OLD.author AND d.post_id = OLD.id;
  END IF;
  IF NEW.deleted_at IS NULL THEN
    INSERT INTO private_mentions (account, author, post_id)
    SELECT DISTINCT (m->>'id')::bigint, NEW.author, NEW.id FROM jsonb_array_elements(NEW.mentions) m ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$`

const triggers = [
  `CREATE TRIGGER private_mentioned AFTER INSERT ON posts FOR EACH ROW
   WHEN (NEW.visibility = 2 AND NEW.mentions IS NOT NULL) EXECUTE FUNCTION private_mentioned()`,
  `CREATE TRIGGER private_mentioned_anew AFTER UPDATE OF mentions, deleted_at ON posts FOR EACH ROW
   WHEN (NEW.visibility = 2 AND (NEW.mentions IS NOT NULL OR OLD.mentions IS NOT NULL)) EXECUTE FUNCTION private_mentioned()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  yield* Effect.forEach([open, mentions, mentioned, ...triggers], (text) => sql.unsafe(text), { discard: true })
})
