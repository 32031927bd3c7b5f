/** Keeps ended logins, revoked keys and changed credentials. Each step returns the number of its changes. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../../db/Statement.ts"
import * as Rotation from "../../secrets/Rotation.ts"
import * as Secrets from "../../secrets/Secrets.ts"
import * as Copies from "./Copies.ts"
import { count, deleteGone, isGone } from "./Steps.ts"

export const revokedTokens = (sql: SqlClient.SqlClient, since: Date): Sql<number> =>
  count(
    sql,
    sql`
      UPDATE oauth_tokens t SET revoked_at = n.revoked_at FROM newer_oauth_tokens n
      WHERE n.token_hash = t.token_hash AND t.revoked_at IS NULL AND n.revoked_at > ${since} RETURNING 1`
  )

/** Also ends the links and codes that lead to a login, and pushes to removed devices, without counting them. */
export const deletedLogins = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  for (const table of ["account_keys", "pending_logins", "setup_links"]) yield* deleteGone(sql, table, "key_hash")
  yield* deleteGone(sql, "known_places", "account", "place_hash")
  yield* deleteGone(sql, "oauth_codes", "code_hash")
  yield* deleteGone(sql, "push_subscriptions", "token_hash")
  yield* sql`DELETE FROM oauth_logins WHERE expires_at <= now()`
  const tokens = sql`
    UPDATE oauth_tokens t SET revoked_at = now()
    WHERE revoked_at IS NULL AND ${sql.literal(isGone("oauth_tokens", "token_hash"))} RETURNING 1`
  return (yield* deleteGone(sql, "oauth_logins", "login_hash")) + (yield* count(sql, tokens))
})

export const invitations = (sql: SqlClient.SqlClient): Sql<number> =>
  count(
    sql,
    sql`
      UPDATE invitations t SET revoked = true
      WHERE NOT revoked AND coalesce(expires_at > now(), true) AND ${
        sql.literal(isGone("invitations", "id"))
      } RETURNING 1`
  )

/** Counts the webhooks that were removed, turned off, or given a new URL or secret. */
export const webhooks = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const changed = sql`
    UPDATE webhooks t SET url = n.url, enabled = t.enabled AND n.enabled, secrets = n.secrets, rotated_at = n.rotated_at
    FROM newer_webhooks n WHERE n.id = t.id
      AND (n.url <> t.url OR (t.enabled AND NOT n.enabled) OR n.rotated_at IS DISTINCT FROM t.rotated_at) RETURNING 1`
  return (yield* deleteGone(sql, "webhooks", "id")) + (yield* count(sql, changed))
})

export const passwords = (sql: SqlClient.SqlClient): Sql<number> =>
  count(
    sql,
    sql`
      UPDATE accounts a SET password_hash = n.password_hash FROM newer_accounts n
      WHERE n.id = a.id AND a.password_hash IS DISTINCT FROM n.password_hash RETURNING 1`
  )

/** An account keeps the name of the backup if another account had its new name then. */
export const usernames = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const renamed = yield* count(
    sql,
    sql`
      UPDATE accounts a SET username = n.username, username_key = n.username_key FROM newer_accounts n
      WHERE n.id = a.id AND n.username <> a.username
        AND NOT EXISTS (SELECT FROM accounts WHERE username_key = n.username_key AND id <> a.id) RETURNING 1`
  )
  yield* sql`DELETE FROM former_usernames WHERE account IN (SELECT id FROM newer_accounts)`
  yield* Copies.insertInto(
    "former_usernames",
    `account IN (SELECT id FROM accounts JOIN newer_accounts USING (id))
      AND NOT EXISTS (SELECT FROM accounts WHERE username_key = n.username_key)`
  )
  return renamed
})

export const addresses = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const changed = sql.literal("FROM newer_accounts n WHERE n.id = a.id AND a.email IS DISTINCT FROM n.email")
  const [found] = yield* sql<{ count: number }>`
    SELECT count(*)::int AS count FROM accounts a
    WHERE EXISTS (SELECT ${changed}) AND id NOT IN (SELECT account FROM newer_deleted_accounts)`
  // Addresses are unique, and an account may have taken the former address of another account.
  yield* sql`UPDATE accounts a SET email = NULL, proven_email = NULL FROM newer_accounts n WHERE n.email = a.email AND n.id <> a.id`
  yield* sql`UPDATE accounts a SET email = n.email, proven_email = n.proven_email ${changed}`
  // With other datacenters, the rejoin brings the application. A new version would replace a later decision on it.
  yield* sql`
    UPDATE sign_ups s SET email = n.email FROM newer_accounts n
    WHERE n.id = s.account AND s.email <> n.email AND NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own)`
  return found!.count
})

/** Replaces unchanged methods too, since their counters keep used codes from working again. Counts accounts. */
export const loginMethods = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const isInBoth = "account IN (SELECT id FROM newer_accounts JOIN accounts USING (id))"
  const [changed] = yield* sql<{ count: number }>`
    SELECT count(DISTINCT account)::int AS count FROM (
      SELECT account FROM (
        SELECT account, id, handle FROM login_methods UNION ALL SELECT account, id, handle FROM newer_login_methods
      ) m WHERE ${sql.literal(isInBoth)} GROUP BY account, id, handle HAVING count(*) = 1
    ) different`
  yield* sql`DELETE FROM login_methods WHERE ${sql.literal(isInBoth)}`
  yield* sql`DELETE FROM login_methods WHERE handle IN (SELECT handle FROM newer_login_methods)`
  yield* Copies.insertInto("login_methods", isInBoth)
  // Encryption may have begun after the backup. A server checks its keys only if one is active.
  if ((yield* Secrets.readActive(sql)) === undefined) {
    const sealed = (yield* Rotation.usage).find(({ key }) => key !== "")
    if (sealed !== undefined) yield* Rotation.activate(sql, sealed.key)
  }
  return changed!.count
})
