/** Decides whose posts, likes and follows do not count for trends, suggestions and Top replies. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE FUNCTION discounts_newcomers() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  established integer;
BEGIN
  IF NOT spam_protection() THEN RETURN false; END IF;
  SELECT count(*) INTO established FROM (
    SELECT FROM (SELECT id, disabled_at FROM accounts ORDER BY id LIMIT 100) oldest
    WHERE disabled_at IS NULL AND NOT is_newcomer(id) AND NOT EXISTS (SELECT FROM groups WHERE account = oldest.id OFFSET 0)
    LIMIT 10) found;
  IF server_is_young() THEN
    IF established < 10 THEN RETURN false; END IF;
  ELSIF established >= 3 THEN
    RETURN true;
  END IF;
  RETURN EXISTS (
    SELECT FROM (SELECT account FROM sign_ups ORDER BY account DESC LIMIT 200) newest WHERE is_newcomer(account) OFFSET 40);
END $$`,
  `CREATE FUNCTION discounted_accounts() RETURNS SETOF bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
  lowest bigint := (extract(epoch FROM now() - interval '72 hours') * 1000 - 1735689600000)::bigint << 22;
BEGIN
  IF NOT discounts_newcomers() THEN RETURN; END IF;
  RETURN QUERY SELECT id FROM (SELECT id FROM accounts WHERE id >= lowest ORDER BY id DESC LIMIT 100000) newest
    WHERE is_newcomer(id);
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
