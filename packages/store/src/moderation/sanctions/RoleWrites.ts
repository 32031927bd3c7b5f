/** The statements that read and change roles. Triggers copy a change to the account's row (0062_sanctions.ts). */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s, type Sql } from "../../db/Statement.ts"
import * as ModerationLog from "../ModerationLog.ts"
import type { AuditInfo } from "../ModerationStore.ts"

/** Serializes changes of roles and set-ups until the transaction ends. */
export const lock = (sql: SqlClient.SqlClient): Effect.Effect<unknown, SqlError.SqlError> =>
  sql`LOCK TABLE setup_links IN EXCLUSIVE MODE`

export const roleOf = (sql: SqlClient.SqlClient, account: AccountId): Effect.Effect<Role, SqlError.SqlError> =>
  Effect.map(
    sql<{ role: Role }>`SELECT role FROM account_roles WHERE account = ${account}`,
    ([row]) => row?.role ?? "none"
  )

/**
 * Call it before an account becomes an owner. Sign-up opens with the first owner (`owner_appointed`), so spam protection
 * begins with that owner too, unless an earlier owner has turned it off.
 */
const endSetup = (sql: SqlClient.SqlClient): Effect.Effect<unknown, SqlError.SqlError> =>
  Effect.andThen(
    sql`DELETE FROM setup_links`,
    sql`INSERT INTO server_options SELECT 'spam_protection', 'true'
        WHERE NOT EXISTS (SELECT FROM account_roles WHERE role = 'owner') ON CONFLICT DO NOTHING`
  )

/** Sets the role, and logs it if it is another one. A new owner ends the set-up. Call `lock` first. */
export const setRole = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  role: Role,
  audit: AuditInfo
): Effect.Effect<void, SqlError.SqlError> =>
  Effect.gen(function*() {
    if (role === "owner") yield* endSetup(sql)
    const before = yield* roleOf(sql, account)
    if (before === role) return
    yield* role === "none" ? sql`DELETE FROM account_roles WHERE account = ${account}` : sql`
      INSERT INTO account_roles VALUES (${account}, ${role}) ON CONFLICT (account) DO UPDATE SET role = excluded.role`
    yield* ModerationLog.record(sql, audit, "change_role", { account, subject: `${before} → ${role}` })
  })

/** The roles that these entries of the log have given. */
export const givenBy = (
  sql: SqlClient.SqlClient,
  entries: ReadonlyArray<bigint>
): Sql<ReadonlyArray<{ readonly id: bigint; readonly role: Role }>> => sql`
  SELECT id, split_part(subject, ' \u2192 ', 2) AS role FROM moderation_log
  WHERE id = ANY(${int8s(entries)}) AND action = 'change_role'`
