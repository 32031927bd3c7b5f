/**
 * Records what an app's people and groups take back, so that a repeated import does not restore it. Follows of accounts need no
 * record, since an ended follow keeps its row.
 */
import { hasRow } from "../db/Lookups.ts"
import { isOfApp } from "../groups/GroupSql.ts"

type Kind = "like" | "repost" | "feed_follow" | "block" | "mute" | "picture"

/**
 * A CTE for a statement that deletes such rows. `deleted` names a CTE with the column `account`, and `key` its column
 * for the post, the tag, the other account, or the kind of profile picture.
 */
export const record = (kind: Kind, deleted: string, key: string): string => `recorded_undos AS (
  INSERT INTO app_undos (account, kind, key) SELECT d.account, '${kind}', d.${key}::text FROM ${deleted} d
  WHERE ${hasRow("app_accounts", "account = d.account")} OR ${isOfApp("d.account")} ON CONFLICT DO NOTHING)`

/** Condition: the account has taken this back. Both arguments are SQL expressions. */
export const isUndone = (kind: Kind, account: string, key: string): string =>
  hasRow("app_undos", `account = ${account} AND kind = '${kind}' AND key = ${key}::text`)
