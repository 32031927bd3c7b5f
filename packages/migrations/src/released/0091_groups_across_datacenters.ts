/**
 * Sends the group of a post with its announcement. An author's datacenter does not know where the members are, so the
 * posts of a private group go to all datacenters that know groups, and each decides what it keeps (docs/decisions/0209).
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { partsOf } from "./gossip/facts.ts"

const group = `
CREATE FUNCTION gossip_group(parts jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF parts -> 'group' IS NULL THEN RETURN '{}'; END IF;
  IF NOT gossip_has_references() THEN RETURN '{}'; END IF;
  RETURN jsonb_build_object('group', parts -> 'group',
    'groupMentions', jsonb_path_query_array(parts, '$.groupMentions[*].id'));
END $$`

/** Groups came with the same version as `answers_reads`. */
const destinations = `
CREATE FUNCTION gossip_recipients(visibility smallint, mentions jsonb, parts jsonb) RETURNS SETOF smallint
LANGUAGE sql STABLE AS $$
  SELECT gossip_destinations FROM gossip_destinations(visibility, mentions)
  UNION ALL
  SELECT number FROM gossip_datacenters WHERE visibility = 3 AND parts -> 'group' IS NOT NULL AND NOT own AND answers_reads
$$`

const announcement = `gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, ${partsOf("n")})
    || gossip_group(n.parts)`

const posted = `
CREATE OR REPLACE FUNCTION gossip_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, ${announcement}
  FROM new_rows n CROSS JOIN LATERAL gossip_recipients(n.visibility, n.mentions, n.parts) d
  WHERE NOT is_remote(n.author) ORDER BY n.id;
  RETURN NULL;
END $$`

const changed = `
CREATE OR REPLACE FUNCTION gossip_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, ${announcement}
  FROM new_rows n JOIN old_rows o ON o.id = n.id
  CROSS JOIN LATERAL (
    SELECT gossip_recipients(n.visibility, n.mentions, n.parts) UNION SELECT gossip_destinations(o.visibility, o.mentions)
  ) x (d)
  WHERE n.version <> o.version AND n.deleted_at IS NULL AND NOT is_remote(n.author)
  UNION ALL
  SELECT -1, 4, n.id, gossip_tombstone(n.id, n.author, n.deleted_at) FROM new_rows n JOIN old_rows o ON o.id = n.id
  WHERE n.deleted_at IS NOT NULL AND o.deleted_at IS NULL AND NOT is_remote(n.author);
  RETURN NULL;
END $$`

const polled = `
CREATE OR REPLACE FUNCTION gossip_polled() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.post_id) OR NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' OR NEW.version <> OLD.version THEN
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT d, 11, NEW.post_id, gossip_poll(NEW)
    FROM posts p CROSS JOIN LATERAL gossip_recipients(p.visibility, p.mentions, p.parts) d WHERE p.id = NEW.post_id;
  ELSIF (NEW.votes, NEW.voters) <> (OLD.votes, OLD.voters) THEN
    INSERT INTO gossip_marks (kind, key) VALUES (3, NEW.post_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$`

/** Every datacenter may own posts of a group. */
const backfill = `
CREATE OR REPLACE FUNCTION backfill_author() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND answers_reads AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL);
  RETURN NULL;
END $$`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const statements = [group, destinations, posted, changed, polled, backfill]
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
