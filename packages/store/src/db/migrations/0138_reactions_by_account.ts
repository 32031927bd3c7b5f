/** As before, but the search for a person's reactions has an order that only their index gives. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const reviewReactions = `CREATE OR REPLACE FUNCTION review_reactions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  INSERT INTO reaction_reviews (account) SELECT who
  WHERE who = (SELECT account FROM likes WHERE account = ANY (ARRAY[who]) AND emoji IS NOT NULL ORDER BY account LIMIT 1)
    OR EXISTS (SELECT FROM withheld_reactions WHERE account = who);
  RETURN NULL;
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.asVoid(sql.unsafe(reviewReactions)))
