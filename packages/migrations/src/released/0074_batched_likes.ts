/** A batch of likes writes one row into the outbox, and few into the log of engagements, instead of one for each like. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** The number of the outbox task. Each item of its payload is `account local-number notification`. */
const notifyMany = 9

/** Likes in one row of the log. More would be compressed and stored apart, which costs more than it saves. */
const likesInRow = 100

/** The lowest id of the last 14 days. */
const recent = `((date_part('epoch', now()) * 1000)::bigint - ${1_735_689_600_000 + 14 * 86_400_000}) << 22`

const statements = [
  // Further likes of the same statement. Earlier versions read only the first of a row.
  "ALTER TABLE engagements ADD COLUMN more_accounts bigint[], ADD COLUMN more_posts bigint[]",
  `CREATE OR REPLACE FUNCTION engagement_liked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO engagements (account, post_id, kind, more_accounts, more_posts)
  SELECT accounts[1], posts[1], 1, nullif(accounts[2:], '{}'), nullif(posts[2:], '{}') FROM (
    SELECT array_agg(account) AS accounts, array_agg(post_id) AS posts FROM (
      SELECT account, post_id, (row_number() OVER () - 1) / ${likesInRow} AS part FROM new_rows WHERE post_id >= ${recent}
    ) numbered GROUP BY part
  ) parts WHERE NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false');
  RETURN NULL;
END $$`,
  `CREATE FUNCTION queue_push_of_many() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_push(person, array_agg(id), '{}') FROM (
    SELECT split_part(item, ' ', 1)::bigint, split_part(item, ' ', 3)::bigint
    FROM jsonb_array_elements_text(NEW.payload->'items') item
  ) n (person, id)
  WHERE EXISTS (SELECT FROM push_subscriptions s WHERE s.account = person OFFSET 0) GROUP BY person ORDER BY person;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER queue_push_of_many AFTER INSERT ON outbox FOR EACH ROW WHEN (NEW.kind = ${notifyMany})
   EXECUTE FUNCTION queue_push_of_many()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
