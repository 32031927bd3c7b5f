/** Who may reply: locked threads, and groups in which only moderators start threads. A post's policy is a part. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

const statements = [
  "CREATE TABLE thread_locks (thread bigint PRIMARY KEY, group_id bigint NOT NULL)",
  "SELECT replicate_table('thread_locks')",
  "ALTER TABLE groups ADD COLUMN posting text NOT NULL DEFAULT 'members'",
  `CREATE FUNCTION policy_admits(policy text, who bigint, author bigint, is_mentioned boolean) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF who = author OR policy = 'everybody' OR (is_mentioned AND policy IN ('followers', 'mentioned')) THEN
    RETURN true;
  END IF;
  RETURN policy = 'followers' AND EXISTS (SELECT FROM follows WHERE follower = who AND followee = author AND active);
END $$`,
  `CREATE FUNCTION thread_admits(who bigint, first_post bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  locker bigint;
  root record;
BEGIN
  SELECT group_id INTO locker FROM thread_locks WHERE thread = first_post;
  IF FOUND THEN
    PERFORM FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = r.group_id AND f.active
    WHERE r.group_id = locker AND r.account = who;
    IF NOT FOUND THEN RETURN false; END IF;
  END IF;
  SELECT author, parts INTO root FROM posts
  WHERE id = first_post AND deleted_at IS NULL AND parts -> 'replyPolicy' IS NOT NULL;
  IF NOT FOUND THEN RETURN true; END IF;
  RETURN policy_admits(root.parts ->> 'replyPolicy', who, root.author,
    EXISTS (SELECT FROM post_mentions WHERE account = who AND post_id = first_post)
    OR coalesce(root.parts -> 'groupMentions' @> jsonb_build_array(jsonb_build_object('id', who::text)), false));
END $$`,
  `CREATE FUNCTION webhook_thread_locked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('status.updated', NOT is_open(visibility), author, id) FROM posts
  WHERE id = coalesce(NEW.thread, OLD.thread) AND deleted_at IS NULL AND NOT is_remote(id);
  RETURN NULL;
END $$`,
  `CREATE TRIGGER webhook_thread_locked AFTER INSERT OR DELETE ON thread_locks FOR EACH ROW
   EXECUTE FUNCTION webhook_thread_locked()`,
  // An edit has its own event.
  `CREATE TRIGGER webhook_reply_policy AFTER UPDATE OF parts ON posts FOR EACH ROW
   WHEN (old.parts -> 'replyPolicy' IS DISTINCT FROM new.parts -> 'replyPolicy' AND new.deleted_at IS NULL
     AND NOT (old.edited_at IS DISTINCT FROM new.edited_at))
   EXECUTE FUNCTION webhook_post_changed()`,
  `CREATE OR REPLACE TRIGGER webhook_group_changed AFTER UPDATE ON groups FOR EACH ROW
   WHEN (old.joining IS DISTINCT FROM new.joining OR old.rules IS DISTINCT FROM new.rules OR old.posting <> new.posting)
   EXECUTE FUNCTION webhook_group_changed()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
