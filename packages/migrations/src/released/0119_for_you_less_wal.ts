/**
 * A first page of "For you" wrote its whole ranking to the WAL, and all that its reader had seen. Earlier versions know
 * only `for_you_lists.entries` and `for_you_seen`, so these are written instead while such a process runs.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // Free space keeps the new version of a row on its page. Only then the WAL leaves out the ids that it had before.
  `CREATE TABLE for_you_seen_parts (
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    id bigint GENERATED ALWAYS AS IDENTITY,
    post_ids bigint[] NOT NULL,
    PRIMARY KEY (account, id)
  ) WITH (fillfactor = 70)`,
  "ALTER TABLE for_you_lists ADD COLUMN placed bigint[]",
  // A ranking has about 7 kB. Compressing it and cutting it into chunks costs more than the rest of its write.
  `CREATE UNLOGGED TABLE for_you_rankings (
    account bigint NOT NULL,
    id bigint NOT NULL,
    entries text NOT NULL,
    PRIMARY KEY (account, id),
    FOREIGN KEY (account, id) REFERENCES for_you_lists ON DELETE CASCADE
  ) WITH (toast_tuple_target = 8160)`,
  `CREATE FUNCTION for_you_mark_seen(reader bigint, marked bigint[], oldest bigint, most integer) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  part_size CONSTANT integer := 100;
  added bigint[];
BEGIN
  IF NOT processes_have_level(2) THEN
    INSERT INTO for_you_seen AS s (account, post_ids) VALUES (reader, marked)
    ON CONFLICT (account) DO UPDATE SET post_ids = marked || ARRAY(
      SELECT id FROM unnest(s.post_ids) id WHERE id >= oldest AND id <> ALL(marked) LIMIT most - cardinality(marked));
    RETURN;
  END IF;
  added := ARRAY(
    SELECT post FROM unnest(marked) post
    WHERE post NOT IN (SELECT unnest(post_ids) FROM for_you_seen_parts WHERE account = reader));
  IF added = '{}' THEN RETURN; END IF;
  UPDATE for_you_seen_parts SET post_ids = added || post_ids
  WHERE account = reader AND id = (SELECT max(id) FROM for_you_seen_parts WHERE account = reader)
    AND cardinality(post_ids) < part_size;
  IF FOUND THEN RETURN; END IF;
  DELETE FROM for_you_seen WHERE account = reader AND oldest > ALL(post_ids);
  DELETE FROM for_you_seen_parts WHERE account = reader AND (oldest > ALL(post_ids) OR id <= (
    SELECT id FROM for_you_seen_parts WHERE account = reader ORDER BY id DESC OFFSET most / part_size LIMIT 1));
  INSERT INTO for_you_seen_parts (account, post_ids) VALUES (reader, added);
END $$`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // The locks can deadlock with a writer. A savepoint releases them before the next attempt.
  const lock = Effect.andThen(
    sql`LOCK TABLE accounts IN SHARE ROW EXCLUSIVE MODE`,
    sql`LOCK TABLE for_you_lists IN ACCESS EXCLUSIVE MODE`
  )
  yield* Effect.retry(sql.withTransaction(lock), { times: 10 })
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
