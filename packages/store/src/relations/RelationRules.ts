/** Blocks and mutes as SQL conditions, for statements that cannot leave them to the visibility rules. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { SqlClient, Statement } from "effect/sql"

type Part = Statement.Fragment | string

const part = (sql: SqlClient.SqlClient, of: Part): Statement.Fragment => typeof of === "string" ? sql.literal(of) : of

/** Whether one of the two accounts blocks the other. The arguments are columns, or fragments. */
export const blockedBetween = (sql: SqlClient.SqlClient, one: Part, other: Part): Statement.Fragment => {
  const [a, b] = [part(sql, one), part(sql, other)]
  return sql`EXISTS (SELECT FROM blocks k WHERE (k.account = ${a} AND k.target = ${b}) OR (k.account = ${b} AND k.target = ${a}))`
}

/** Same condition as text, for statements that are built only once. */
export const blockedText = (one: string, other: string): string =>
  `EXISTS (SELECT FROM blocks k WHERE (k.account = ${one} AND k.target = ${other}) OR (k.account = ${other} AND k.target = ${one}))`

/** Condition: the mute `m` has not expired. */
export const isMuteActive = "(m.expires_at IS NULL OR m.expires_at > now())"

/**
 * Selects as `followee` whom the reader follows, and neither mutes nor has in an exclusive list. `NOT IN` reads each of
 * these sets once, where `NOT EXISTS` would take a lookup for each follow.
 */
export const followeesInHome = (sql: SqlClient.SqlClient, reader: AccountId): Statement.Fragment => sql`
  SELECT followee FROM follows WHERE follower = ${reader} AND active
    AND followee NOT IN (SELECT target FROM mutes m WHERE account = ${reader} AND ${sql.literal(isMuteActive)})
    AND followee NOT IN (SELECT account FROM list_members WHERE owner = ${reader} AND exclusive)`

/**
 * Condition: an exclusive list of `reader` keeps the posts of `author` out of their home timeline. Both are column
 * names.
 */
export const inExclusiveListText = (reader: string, author: string): string =>
  `EXISTS (SELECT FROM list_members x WHERE x.owner = ${reader} AND x.account = ${author} AND x.exclusive)`
