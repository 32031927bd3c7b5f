/** Groups by the names with which texts address them. The name of a private group outlives it. */
import type { GroupVisibility } from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql, texts } from "../db/Statement.ts"
import { isMember } from "../posts/AudienceSql.ts"

export interface NamedGroup {
  readonly id: AccountId
  readonly username: string
  readonly visibility: GroupVisibility
  /** Suspended or deleted. */
  readonly isClosed: boolean
}

/** An operator can free the name of a deleted group. It means that group until another account has it. */
const named = `(
  SELECT g.account AS id, a.username, a.username_key, g.private, w.disabled
  FROM groups g JOIN accounts a ON a.id = g.account AND NOT a.gone JOIN authors w ON w.account = a.id
  UNION ALL
  SELECT d.account, d.username_key, d.username_key, true, true FROM deleted_private_groups d
  WHERE NOT EXISTS (SELECT FROM accounts a WHERE a.username_key = d.username_key)
) n`

/** `names` are in lower case. */
export const byNames = (
  sql: SqlClient.SqlClient,
  names: ReadonlyArray<string>
): Sql<ReadonlyArray<NamedGroup>> => sql<NamedGroup>`
    SELECT id, username, CASE WHEN private THEN 'private' ELSE 'public' END AS visibility, disabled AS "isClosed"
    FROM ${sql.literal(named)} WHERE username_key = ANY(${texts(names)})`

/** A group as the author of a post in it finds it now. */
export interface Destination extends Omit<NamedGroup, "visibility"> {
  readonly isMember: boolean
  readonly isBanned: boolean
}

/** Leaves out the groups to which no name leads any more. */
export const destinations = (
  sql: SqlClient.SqlClient,
  author: AccountId,
  groups: ReadonlyArray<AccountId>
): Sql<ReadonlyArray<Destination>> => sql<Destination>`
    SELECT n.id, username, disabled AS "isClosed", ${sql.literal(isMember("me.id", "n.id"))} AS "isMember",
      EXISTS (SELECT FROM blocks WHERE account = n.id AND target = me.id) AS "isBanned"
    FROM ${sql.literal(named)}, (SELECT ${author}::bigint AS id) me WHERE n.id = ANY(${int8s(groups)})`
