/** Records what decides who gets in: the start of sign-up, proven addresses, removals from groups, and stand-ins. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Accounts from before `0059_sign_up` have no row of `sign_ups`, so those with a password count as sign-ups.
 * A datacenter may already have copied `sign_up_started` from one that was upgraded earlier.
 *
 * `0069_confirmation_stays_off` wrote its option with version 0. Version 1 replaces that in every datacenter, and loses
 * against each choice of an owner.
 */
const options = `
DO $$
DECLARE
  has_started boolean := EXISTS (SELECT FROM account_roles WHERE role = 'owner') OR EXISTS (SELECT FROM sign_ups);
BEGIN
  IF NOT has_started AND to_regclass('rookery_migrations') IS NOT NULL THEN
    has_started := EXISTS (
      SELECT FROM accounts a, rookery_migrations m
      WHERE m.migration_id = 59 AND a.password_hash IS NOT NULL AND a.id < id_at(millis_of(m.created_at), 0));
  END IF;
  ALTER TABLE server_options DISABLE TRIGGER replicated;
  IF has_started THEN
    INSERT INTO server_options VALUES ('sign_up_started', 'true') ON CONFLICT DO NOTHING;
    IF FOUND THEN PERFORM replicated_record('server_options', '{"name": "sign_up_started"}', 0, own_datacenter()); END IF;
  END IF;
  UPDATE server_options SET value = 'true' WHERE name = 'confirm_emails' AND EXISTS (
    SELECT FROM replicated_rows WHERE table_name = 'server_options' AND key = '{"name": "confirm_emails"}' AND changed_at = 0);
  IF FOUND THEN PERFORM replicated_record('server_options', '{"name": "confirm_emails"}', 1, own_datacenter()); END IF;
  ALTER TABLE server_options ENABLE TRIGGER replicated;
END $$`

/**
 * A trigger, since processes of 0.10 appoint owners too. The record is an option, so that it reaches other datacenters
 * together with the choices of the setup page.
 */
const firstOwner = [
  `CREATE FUNCTION owner_appointed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO server_options VALUES ('sign_up_started', 'true') ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER owner_appointed AFTER INSERT OR UPDATE ON account_roles FOR EACH ROW
   WHEN (NEW.role = 'owner' AND NOT is_remote(NEW.account)) EXECUTE FUNCTION owner_appointed()`
]

/** An address and no flag, so that a change of `email` by any process ends the proof. */
const provenAddresses = "ALTER TABLE accounts ADD COLUMN proven_email text"

/** Earlier removals are known as long as their notifications (kind 16) are kept. */
const removals = [
  `CREATE TABLE group_removals (
    group_id bigint NOT NULL,
    account bigint NOT NULL,
    removed_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (account, group_id)
  )`,
  "CREATE INDEX group_removals_of_group ON group_removals (group_id)",
  `INSERT INTO group_removals
   SELECT group_id, account, max(created_at) FROM group_events WHERE kind = 16 AND NOT is_remote(group_id) GROUP BY 1, 2`,
  "SELECT FROM replicate_table('group_removals')"
]

const settleStandIns = `
CREATE FUNCTION settle_stand_ins(target bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  is_back boolean;
BEGIN
  IF is_remote(target) THEN RETURN; END IF;
  PERFORM FROM groups WHERE account = target FOR UPDATE;
  SELECT bool_or(can_act_in_group(who, target)) INTO is_back FROM lasting_owners(target) who;
  IF is_back THEN
    DELETE FROM group_roles WHERE group_id = target AND former_role = 'member';
    UPDATE group_roles SET role = former_role, former_role = NULL WHERE group_id = target AND former_role IS NOT NULL;
  ELSIF is_back IS NULL THEN
    UPDATE group_roles SET former_role = NULL WHERE group_id = target AND former_role IS NOT NULL;
  END IF;
END $$`

const keepOwner = `
CREATE OR REPLACE FUNCTION keep_group_owner(target bigint) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  heir bigint;
BEGIN
  PERFORM FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.remote
  WHERE g.account = target AND NOT EXISTS (SELECT FROM account_removals WHERE account = target) FOR UPDATE OF g;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM settle_stand_ins(target);
  IF EXISTS (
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
  INSERT INTO group_roles AS r VALUES (target, heir, 'owner', 'member')
  ON CONFLICT (group_id, account) DO UPDATE SET role = 'owner', former_role = coalesce(r.former_role, r.role);
  PERFORM settle_stand_ins(target);
  RETURN true;
END $$`

const standIns = [
  "ALTER TABLE group_roles ADD COLUMN former_role text",
  `CREATE FUNCTION lasting_owners(target bigint) RETURNS SETOF bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN QUERY SELECT r.account FROM group_roles r JOIN accounts a ON a.id = r.account AND NOT a.gone
  JOIN follows f ON f.follower = r.account AND f.followee = target AND f.active
  WHERE r.group_id = target AND r.role = 'owner' AND r.former_role IS NULL
    AND NOT EXISTS (SELECT FROM account_removals WHERE account = r.account);
END $$`,
  settleStandIns,
  keepOwner,
  `CREATE FUNCTION group_owner_settled() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  who bigint := coalesce(to_jsonb(NEW), to_jsonb(OLD)) ->> TG_ARGV[0];
BEGIN
  PERFORM settle_stand_ins(group_id)
  FROM (SELECT group_id FROM group_roles WHERE account = who AND role = 'owner' ORDER BY group_id) owned;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER group_owner_settled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW
   WHEN (OLD.disabled_at IS NOT NULL AND NEW.disabled_at IS NULL) EXECUTE FUNCTION group_owner_settled('id')`,
  `CREATE TRIGGER group_owner_settled AFTER UPDATE OF frozen, suspended_at OR DELETE ON restrictions FOR EACH ROW
   WHEN (OLD.frozen OR OLD.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_settled('account')`,
  `CREATE TRIGGER group_owner_settled AFTER INSERT ON account_removals FOR EACH ROW
   EXECUTE FUNCTION group_owner_settled('account')`
]

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.forEach(
    [options, ...firstOwner, provenAddresses, ...removals, ...standIns],
    (statement) => sql.unsafe(statement),
    { discard: true }
  ))
