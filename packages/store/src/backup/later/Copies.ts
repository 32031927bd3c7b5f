/**
 * Copies what a restore needs from the database that it replaces, into temporary tables named `newer_…`. They outlive
 * the tables that the restore drops, and end with its transaction.
 */
import { accountDeletions } from "@rookery/domain/moderation/Moderation"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { migrate, outdatedSchema } from "../../db/Migrate.ts"
import { quoted, readTables, runAll, sessionSettings } from "../Layout.ts"

/** A move ends the former account, but the person has not deleted it. */
const moved = "SELECT former FROM account_moves"

/** The log still knows the accounts whose names were freed. */
const deletedAccounts = `
  SELECT account, max(at) AS deleted_at FROM (
    SELECT account, retired_at AS at FROM retired_usernames
    UNION ALL SELECT account, tried_at FROM account_removals
    UNION ALL SELECT account, at FROM moderation_log WHERE action IN ('${accountDeletions.join("', '")}')
  ) d WHERE account IS NOT NULL AND account NOT IN (${moved}) GROUP BY account`

/** An invitation that its recipient has accepted was not withdrawn. */
const groupInvitations = `
  SELECT group_id, account FROM group_invitations
  UNION ALL SELECT followee, follower FROM follows WHERE active AND followee IN (SELECT account FROM groups)`

const wholeTables = [
  "canonical_email_blocks",
  "email_domain_blocks",
  "former_usernames",
  "ip_blocks",
  "login_methods",
  "retired_usernames",
  "sanctions"
] as const

/** The replicated tables in which a missing row is a revocation, with the copied columns. */
const grants = {
  account_roles: "account, role",
  app_keys: "id",
  group_invitations: "group_id, account",
  group_roles: "group_id, account, role, former_role",
  invitations: "id",
  webhooks: "id, url, enabled, secrets, rotated_at"
}

const queries: Readonly<Record<string, string>> = {
  ...Object.fromEntries(wholeTables.map((table) => [table, `TABLE ${table}`])),
  accounts: `SELECT id, username, username_key, email, proven_email, password_hash, locked, avatar, header FROM accounts
    WHERE NOT remote AND id NOT IN (${moved})`,
  ...Object.fromEntries(Object.entries(grants).map(([table, columns]) => [table, `SELECT ${columns} FROM ${table}`])),
  account_keys: "SELECT key_hash FROM account_keys",
  blocks: "SELECT account, target, created_at FROM blocks",
  deleted_accounts: deletedAccounts,
  deleted_posts: "SELECT id, deleted_at FROM posts WHERE deleted_at IS NOT NULL AND NOT is_remote(id)",
  ended_follows: "SELECT follower, followee, created_at AS ended_at FROM follows WHERE NOT active",
  group_invitations: groupInvitations,
  group_removals: "TABLE group_removals",
  groups: "SELECT account, joining FROM groups",
  invitations: "SELECT id FROM invitations WHERE NOT revoked",
  known_places: "SELECT account, place_hash FROM known_places",
  mutes: "SELECT account, target, created_at, notifications, expires_at FROM mutes",
  oauth_codes: "SELECT code_hash FROM oauth_codes WHERE used_at IS NULL",
  oauth_logins: "SELECT login_hash FROM oauth_logins",
  oauth_tokens: "SELECT token_hash, revoked_at FROM oauth_tokens",
  pending_logins: "SELECT key_hash FROM pending_logins",
  push_subscriptions: "SELECT token_hash FROM push_subscriptions",
  replicated_rows: `SELECT table_name, key FROM replicated_rows WHERE table_name IN ('${
    Object.keys(grants).join("', '")
  }')`,
  scheduled_posts: "SELECT id FROM scheduled_posts WHERE attempt_at IS NOT NULL",
  setup_links: "SELECT key_hash FROM setup_links"
}

/** An older schema is migrated first, so that the copies have the same columns as the restored tables. */
export const make = Effect.gen(function*() {
  yield* runAll(sessionSettings.map((setting) => `SET LOCAL ${setting}`))
  if ((yield* outdatedSchema) !== undefined) {
    yield* migrate
    // Postgres refuses to drop a table whose deferred triggers have yet to fire.
    yield* runAll(["SET CONSTRAINTS ALL IMMEDIATE", "SET CONSTRAINTS ALL DEFERRED"])
    // The restore runs the same migrations, which create their temporary tables again.
    yield* runAll(["DISCARD TEMP"])
  }
  for (const [name, query] of Object.entries(queries)) {
    yield* runAll([`CREATE TEMPORARY TABLE newer_${name} ON COMMIT DROP AS ${query}`, `ANALYZE newer_${name}`])
  }
  yield* runAll(["CREATE INDEX ON newer_accounts (id)"])
})

/**
 * For a database that has itself come from an earlier backup. It lacks the grants from between the two backups, without
 * having revoked them: a revoked grant has left its key in `replicated_rows`.
 */
export const addUnknownGrants = runAll(
  Object.entries(grants).map(([table, columns]) => `
    INSERT INTO newer_${table} SELECT ${columns} FROM ${table} t WHERE NOT EXISTS (
      SELECT FROM newer_replicated_rows r WHERE r.table_name = '${table}' AND r.key = (
        SELECT jsonb_object_agg(c, to_jsonb(t) -> c) FROM replicated_tables, unnest(key_columns) c WHERE name = '${table}'))`)
)

/** Inserts the copied rows `n` that meet the SQL condition into the restored table. Returns how many. */
export const insertInto = Effect.fnUntraced(function*(table: (typeof wholeTables)[number], condition: string) {
  const sql = yield* SqlClient.SqlClient
  const columns = (yield* readTables).find(({ name }) => name === table)!.columns.map(quoted).join(", ")
  const [inserted] = yield* sql.unsafe<{ count: number }>(`
    WITH inserted AS (
      INSERT INTO ${table} (${columns}) OVERRIDING SYSTEM VALUE SELECT ${columns} FROM newer_${table} n WHERE ${condition}
      ON CONFLICT DO NOTHING RETURNING 1
    ) SELECT count(*)::int AS count FROM inserted`)
  return inserted!.count
})
