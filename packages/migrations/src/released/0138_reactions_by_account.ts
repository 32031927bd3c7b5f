/**
 * Finds a person's reactions by the index that has them. With statistics from before the first reaction, the index by
 * post looks empty, and reading and sorting all of it looks as cheap. So the function asks for an order, and may not
 * sort.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const newestReactions = `CREATE FUNCTION newest_reactions(who bigint, most integer) RETURNS json
LANGUAGE plpgsql STABLE SET enable_sort = off AS $$
BEGIN
  RETURN (SELECT json_object_agg(post_id, emoji) FROM (
    SELECT post_id, emoji FROM likes WHERE account = ANY (ARRAY[who]) AND emoji IS NOT NULL
    ORDER BY account DESC, post_id DESC LIMIT most) newest);
END $$`

const reviewReactions = `CREATE OR REPLACE FUNCTION review_reactions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  INSERT INTO reaction_reviews (account) SELECT who
  WHERE newest_reactions(who, 1) IS NOT NULL OR EXISTS (SELECT FROM withheld_reactions WHERE account = who);
  RETURN NULL;
END $$`

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([newestReactions, reviewReactions], (text) => sql.unsafe(text), { discard: true })
)
