/**
 * Blocks hold for a whole thread, and moderators pass its policy. Triggers queue the review of reactions, since blocks
 * and suspensions are also written by replication, by sanctions and by earlier releases.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE OR REPLACE FUNCTION thread_admits(who bigint, first_post bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  locker bigint;
  root record;
BEGIN
  SELECT group_id INTO locker FROM thread_locks WHERE thread = first_post;
  SELECT author, parts INTO root FROM posts WHERE id = first_post AND deleted_at IS NULL;
  IF locker IS NOT NULL OR root.parts -> 'group' IS NOT NULL THEN
    PERFORM FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = r.group_id AND f.active
    WHERE r.group_id = coalesce(locker, (root.parts ->> 'group')::bigint) AND r.account = who;
    IF FOUND OR locker IS NOT NULL THEN RETURN FOUND; END IF;
  END IF;
  PERFORM FROM blocks WHERE (account, target) IN ((who, root.author), (root.author, who));
  IF FOUND THEN RETURN false; END IF;
  IF root.parts -> 'replyPolicy' IS NULL THEN RETURN true; END IF;
  RETURN policy_admits(root.parts ->> 'replyPolicy', who, root.author,
    EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = first_post)
    OR coalesce(root.parts -> 'groupMentions' @> jsonb_build_array(jsonb_build_object('id', who::text)), false));
END $$`,
  `CREATE TABLE reaction_reviews (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, account bigint, after bigint NOT NULL DEFAULT 0)`,
  "CREATE INDEX reaction_reviews_of_account ON reaction_reviews (account)",
  `INSERT INTO reaction_reviews (account) SELECT NULL FROM likes WHERE emoji IS NOT NULL ORDER BY likes.account LIMIT 1`,
  `CREATE FUNCTION review_reactions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  INSERT INTO reaction_reviews (account) SELECT who
  WHERE EXISTS (SELECT FROM likes WHERE account = who AND emoji IS NOT NULL)
    OR EXISTS (SELECT FROM withheld_reactions WHERE account = who);
  RETURN NULL;
END $$`,
  `CREATE TRIGGER review_reactions AFTER UPDATE OF disabled ON authors FOR EACH ROW WHEN (OLD.disabled <> NEW.disabled)
   EXECUTE FUNCTION review_reactions('account')`,
  "CREATE TRIGGER review_reactions AFTER INSERT OR DELETE ON blocks FOR EACH ROW EXECUTE FUNCTION review_reactions('target')",
  `CREATE TABLE withheld_reactions (
    account bigint NOT NULL, post_id bigint NOT NULL, emoji text NOT NULL, PRIMARY KEY (account, post_id),
    FOREIGN KEY (account, post_id) REFERENCES likes ON DELETE CASCADE)`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
