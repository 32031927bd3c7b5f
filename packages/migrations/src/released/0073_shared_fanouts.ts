/**
 * The posts of one commit share an outbox row. It is the usual row of the oldest post, with the ids of the others in
 * `payload.more`. Only its writer knows that. As soon as another process takes the row over, a trigger gives each post
 * a row of its own. So runners of every release can finish the work, and see the lowest post that is not delivered.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const insertFanouts = `
CREATE FUNCTION insert_fanouts(ids bigint[], reached bytea[], free_at timestamptz, since timestamptz) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO outbox (owner, kind, post_id, payload, progress, claimed_until, created_at)
  SELECT p.author, 0, p.id,
    jsonb_build_object('replyTo', p.reply_to::text, 'repostOf', p.repost_of::text, 'visibility', p.visibility),
    coalesce(reached[array_position(ids, p.id)], ''), free_at, since
  FROM posts p WHERE p.id = ANY(ids) ORDER BY p.id;
END $$`

const splitFanouts = `
CREATE FUNCTION split_fanouts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM insert_fanouts(
    ARRAY(SELECT jsonb_array_elements_text(OLD.payload -> 'more')::bigint), NULL, clock_timestamp(), OLD.created_at);
  NEW.payload := NEW.payload - 'more';
  RETURN NEW;
END $$`

const statements = [
  insertFanouts,
  splitFanouts,
  `CREATE TRIGGER split_fanouts BEFORE UPDATE OF claimed_until ON outbox FOR EACH ROW
    WHEN (OLD.kind = 0 AND OLD.payload -> 'more' IS NOT NULL
      AND (NEW.attempts <> OLD.attempts OR NEW.claimed_until <= clock_timestamp()))
    EXECUTE FUNCTION split_fanouts()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
