/** Tells new accounts that nobody has vouched for from established ones, by tables that every datacenter has. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const madeAt = (id: string): string => `to_timestamp(((${id} >> 22) + 1735689600000) / 1000.0)`

const joinedAt = (id: string): string => `least(${madeAt(id)}, (SELECT created_at FROM sign_ups WHERE account = ${id}))`

const statements = [
  "ALTER TABLE sign_ups ADD COLUMN vouched boolean NOT NULL DEFAULT false",
  `CREATE FUNCTION spam_protection() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM server_options WHERE name = 'spam_protection' AND value = 'true');
END $$`,
  `CREATE FUNCTION is_newcomer(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  span CONSTANT interval := '72 hours';
  made_at timestamptz := ${madeAt("who")};
  joined sign_ups;
BEGIN
  IF made_at <= now() - span THEN RETURN false; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = who) THEN RETURN false; END IF;
  SELECT * INTO joined FROM sign_ups WHERE account = who;
  IF NOT FOUND THEN
    RETURN made_at > now() - interval '30 seconds' AND is_remote(who)
      AND NOT EXISTS (SELECT FROM app_accounts WHERE account = who) AND NOT EXISTS (SELECT FROM groups WHERE account = who);
  END IF;
  IF joined.vouched OR joined.created_at <= now() - span
      OR EXISTS (SELECT FROM sign_up_decisions WHERE account = who AND approved) THEN
    RETURN false;
  END IF;
  IF joined.invited_by IS NULL THEN RETURN true; END IF;
  RETURN NOT EXISTS (SELECT FROM account_roles WHERE account = joined.invited_by) AND (
    ${joinedAt("joined.invited_by")} > joined.created_at - span
    OR EXISTS (SELECT FROM restrictions WHERE account = joined.invited_by AND (limited OR suspended_at IS NOT NULL)));
END $$`,
  `CREATE FUNCTION server_is_young() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  oldest bigint := (SELECT min(id) FROM accounts);
BEGIN
  RETURN oldest IS NULL OR ${joinedAt("oldest")} > now() - interval '144 hours';
END $$`,
  `CREATE FUNCTION joined_in_crowd(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  six_hours CONSTANT bigint := 21600000::bigint << 22;
BEGIN
  RETURN EXISTS (
    SELECT FROM (
      (SELECT account FROM sign_ups WHERE account BETWEEN who - six_hours AND who ORDER BY account DESC LIMIT 200)
      UNION ALL
      (SELECT account FROM sign_ups WHERE account BETWEEN who + 1 AND who + six_hours ORDER BY account LIMIT 200)
    ) near WHERE is_newcomer(account) OFFSET 40);
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
