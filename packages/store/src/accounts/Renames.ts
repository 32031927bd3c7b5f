/** Changes the username of an account of this datacenter. */
import { formerNamesMax } from "@rookery/domain/accounts/Usernames"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Data, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import * as AccessMails from "../logIn/AccessMails.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"

export interface Rename {
  readonly account: AccountId
  /** A valid username. It may differ from the current one only in its capitals, or not at all. */
  readonly username: string
  /** False makes all former names of the account lead nowhere. */
  readonly redirects: boolean
  readonly audit: ModerationLog.AuditInfo
}

/** `Unsettled`: the account waits for its approval or confirmation, or is moving to another datacenter. */
export type RenameResult = "Done" | "NotFound" | "Taken" | "TooMany" | "Unsettled"

/** Rolls the transaction back. */
class Refused extends Data.TaggedError("Refused")<{ readonly result: RenameResult }> {}

interface Before {
  readonly username: string
  readonly key: string
  readonly isUnsettled: boolean
}

const lock = (sql: SqlClient.SqlClient, account: AccountId) => sql<Before>`
  SELECT username, username_key AS key, EXISTS (SELECT FROM sign_ups WHERE account = a.id AND pending)
    OR EXISTS (SELECT FROM account_moves WHERE a.id IN (former, successor) AND NOT finished) AS "isUnsettled"
  FROM accounts a WHERE id = ${account} AND NOT remote FOR UPDATE`

/**
 * Call it after the account has taken the new name. The unique index has then waited for a concurrent deletion or rename
 * that gives up this name, so its row is visible here.
 */
const reserveFormer = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  { account, redirects }: Rename,
  before: Before,
  key: string
) {
  yield* sql`DELETE FROM former_usernames WHERE account = ${account} AND username_key = ${key}`
  const holders = yield* sql`
    SELECT FROM former_usernames WHERE username_key = ${key} UNION ALL SELECT FROM retired_usernames WHERE key = ${key}`
  if (holders.length > 0) return yield* new Refused({ result: "Taken" })
  const added = yield* sql`
    INSERT INTO former_usernames (account, username, username_key, redirects)
    SELECT ${account}, ${before.username}, ${before.key}, ${redirects} FROM former_usernames
    WHERE account = ${account} HAVING count(*) < ${formerNamesMax} RETURNING 1`
  if (added.length === 0) return yield* new Refused({ result: "TooMany" })
})

/** The subject of the notification is the log's entry about the rename. */
const notify = (sql: SqlClient.SqlClient, account: AccountId) => sql`
  SELECT notify_about(ARRAY[account], ${numberOf("account.rename")}::int, id, account, NULL) FROM (
    SELECT id, account FROM moderation_log WHERE account = ${account} AND action = 'rename_account' ORDER BY id DESC LIMIT 1
  ) entry`

const write = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, wanted: Rename, key: string) {
  const { account, audit, redirects, username } = wanted
  const [before] = yield* lock(sql, account)
  if (before === undefined) return "NotFound"
  if (before.isUnsettled) return "Unsettled"
  if (!redirects) yield* sql`UPDATE former_usernames SET redirects = false WHERE account = ${account} AND redirects`
  if (before.username === username) return "Done"
  yield* sql`UPDATE accounts SET username = ${username}, username_key = ${key} WHERE id = ${account}`
  // Waiting mails find their account by its name.
  yield* sql`UPDATE mails SET login = ${username} WHERE lower(login) = ${before.key}`
  if (key !== before.key) yield* reserveFormer(sql, wanted, before, key)
  yield* ModerationLog.record(sql, audit, "rename_account", { account, subject: `${before.username} → ${username}` })
  if (audit.by !== account) yield* Effect.andThen(AccessMails.queue(sql, account, "renamed"), notify(sql, account))
  return "Done"
})

const isNameTaken = ({ reason }: SqlError.SqlError): boolean =>
  reason._tag === "UniqueViolation" && reason.constraint === "accounts_username_taken"

/** `key` is the new name in the form for comparison. Safe to repeat. */
export const rename = (sql: SqlClient.SqlClient, wanted: Rename, key: string): Sql<RenameResult> =>
  sql.withTransaction(write(sql, wanted, key)).pipe(
    Effect.catchTag("Refused", ({ result }) => Effect.succeed(result)),
    Effect.catchIf(isNameTaken, () => Effect.succeed("Taken" as const))
  )
