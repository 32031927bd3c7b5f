/**
 * What a block ends in a group, who inherits a group, and whose notifications a group's posts skip. Triggers do the
 * first two, since blocks, follows and sanctions have many writers: actors, imports, the CLI and other datacenters.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const canAct = `
CREATE FUNCTION can_act_in_group(who bigint, target bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM follows WHERE follower = who AND followee = target AND active)
    AND EXISTS (SELECT FROM accounts WHERE id = who AND disabled_at IS NULL AND NOT gone)
    AND NOT EXISTS (SELECT FROM restrictions WHERE account = who AND (frozen OR suspended_at IS NOT NULL));
END $$`

/**
 * An owner can delete the group. So a sanction that ends by itself passes it only to somebody whom an owner chose. So
 * does a suspension whose sanction has not arrived from another datacenter yet, since that may have an end. An owner
 * who is no longer a member will not be back: from another datacenter, that is the first sign of a deleted account.
 */
const keepOwner = `
CREATE FUNCTION keep_group_owner(target bigint) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  heir bigint;
BEGIN
  PERFORM FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.remote
  WHERE g.account = target AND NOT EXISTS (SELECT FROM account_removals WHERE account = target) FOR UPDATE OF g;
  IF NOT FOUND OR EXISTS (
    SELECT FROM group_roles WHERE group_id = target AND role = 'owner' AND can_act_in_group(account, target)
  ) THEN RETURN false; END IF;
  SELECT r.account INTO heir FROM group_roles r JOIN follows f ON f.follower = r.account AND f.followee = target
  WHERE r.group_id = target AND can_act_in_group(r.account, target) ORDER BY f.id LIMIT 1;
  IF heir IS NULL AND NOT EXISTS (
    SELECT FROM group_roles r JOIN accounts a ON a.id = r.account LEFT JOIN restrictions x ON x.account = r.account
    JOIN follows f ON f.follower = r.account AND f.followee = target AND f.active
    WHERE r.group_id = target AND r.role = 'owner' AND (
        (x.frozen OR x.suspended_at IS NOT NULL) AND x.review_at IS NOT NULL
        OR a.disabled_at IS NOT NULL AND x.suspended_at IS NULL)
      AND NOT a.gone AND NOT EXISTS (SELECT FROM account_removals WHERE account = r.account)
  ) THEN
    SELECT follower INTO heir FROM follows WHERE followee = target AND active AND can_act_in_group(follower, target)
    ORDER BY id LIMIT 1;
  END IF;
  IF heir IS NULL THEN RETURN false; END IF;
  INSERT INTO group_roles VALUES (target, heir, 'owner') ON CONFLICT (group_id, account) DO UPDATE SET role = 'owner';
  RETURN true;
END $$`

const ownerAway = `
CREATE FUNCTION group_owner_away() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := to_jsonb(NEW) ->> TG_ARGV[0];
BEGIN
  PERFORM keep_group_owner(group_id)
  FROM (SELECT group_id FROM group_roles WHERE account = who AND role = 'owner' ORDER BY group_id) owned;
  RETURN NULL;
END $$`

/** It looks before it writes, since a write waits while another datacenter's changes of the table are applied. */
const left = `
CREATE FUNCTION group_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.followee)
    OR NOT EXISTS (SELECT FROM group_roles WHERE group_id = NEW.followee AND account = NEW.follower) THEN
    RETURN NULL;
  END IF;
  PERFORM keep_group_owner(NEW.followee);
  DELETE FROM group_roles WHERE group_id = NEW.followee AND account = NEW.follower;
  RETURN NULL;
END $$`

const invitationsBetween = `group_invitations
    WHERE (account = NEW.account AND NEW.target IN (group_id, inviter))
      OR (account = NEW.target AND NEW.account IN (group_id, inviter))
      OR (group_id = NEW.account AND inviter = NEW.target)`

const blocked = `
CREATE FUNCTION group_blocked() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  theirs bigint[];
BEGIN
  IF EXISTS (SELECT FROM ${invitationsBetween}) THEN
    DELETE FROM ${invitationsBetween};
  END IF;
  SELECT array_agg(u.id) INTO theirs FROM groups g, unnest(g.pins) AS u (id)
  WHERE g.account = NEW.account AND NOT is_remote(g.account) AND (SELECT author FROM posts p WHERE p.id = u.id) = NEW.target;
  IF theirs IS NOT NULL THEN
    UPDATE groups SET pins = ARRAY(
      SELECT u.id FROM unnest(pins) WITH ORDINALITY AS u (id, place) WHERE u.id <> ALL (theirs) ORDER BY u.place
    ) WHERE account = NEW.account;
  END IF;
  RETURN NULL;
END $$`

/** Strict, so that a post without a group costs no call. */
const silences = `
CREATE FUNCTION silences_group(hearer bigint, place bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
  RETURN EXISTS (SELECT FROM blocks WHERE account = hearer AND target = place)
    OR EXISTS (SELECT FROM mutes m WHERE m.account = hearer AND m.target = place AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $$`

const notifyOfQuotes = `
CREATE OR REPLACE FUNCTION quote_notify_each(what integer, others bigint[], privates boolean[], hearers bigint[], objects bigint[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH noticed AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, what, c.object, c.other, v.verdict = 1
    FROM unnest(hearers, objects, others, privates) AS c (account, object, other, private)
    CROSS JOIN LATERAL notice_verdict(
      c.account, c.other, CASE what WHEN 11 THEN 4 ELSE 5 END::smallint, c.private) AS usual (verdict)
    CROSS JOIN LATERAL (SELECT greatest(usual.verdict, CASE
      WHEN what = 11 AND EXISTS (SELECT FROM restrictions r WHERE r.account = c.other AND r.limited)
      THEN limited_verdict(c.account, c.other) END)) AS v (verdict)
    WHERE v.verdict < 2 AND (what = 12
      OR silences_group(c.account, (SELECT (parts ->> 'group')::bigint FROM posts WHERE id = c.object LIMIT 1)) IS NOT TRUE)
    ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = 12
    RETURNING n.id, n.account, n.from_account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account)
    SELECT DISTINCT account, from_account FROM noticed WHERE filtered ORDER BY 1, 2
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', n.ids), clock_timestamp()
  FROM (SELECT account, jsonb_agg(id::text ORDER BY id) AS ids FROM noticed WHERE NOT filtered GROUP BY account) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
END $$`

const triggers = [
  `CREATE TRIGGER group_owner_away AFTER UPDATE OF disabled_at, gone ON accounts FOR EACH ROW
   WHEN (NEW.disabled_at IS NOT NULL AND (OLD.disabled_at IS NULL OR NEW.gone <> OLD.gone))
   EXECUTE FUNCTION group_owner_away('id')`,
  `CREATE TRIGGER group_owner_away AFTER UPDATE OF frozen, suspended_at ON restrictions FOR EACH ROW
   WHEN (NEW.frozen OR NEW.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_away('account')`,
  `CREATE TRIGGER group_left AFTER UPDATE OF active ON follows FOR EACH ROW
   WHEN (OLD.active AND NOT NEW.active) EXECUTE FUNCTION group_left()`,
  "CREATE TRIGGER group_blocked AFTER INSERT ON blocks FOR EACH ROW EXECUTE FUNCTION group_blocked()"
]

/** Writers lock these tables in several orders. After a deadlock with one, the savepoint lets us try again. */
const lock = "LOCK TABLE accounts, restrictions, follows, blocks, group_invitations IN SHARE ROW EXCLUSIVE MODE"
const tries = 10

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const inviter = "ALTER TABLE group_invitations ADD COLUMN inviter bigint"
  const statements = [lock, inviter, canAct, keepOwner, ownerAway, left, blocked, silences, notifyOfQuotes, ...triggers]
  yield* Effect.retry(
    sql.withTransaction(Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })),
    { times: tries }
  )
})
