/** Blocks and mutes as SQL conditions, for statements that cannot leave them to the visibility rules. */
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

/** Condition: `reader` mutes `author`. Both are column names. */
export const mutedText = (reader: string, author: string): string =>
  `EXISTS (SELECT FROM mutes m WHERE m.account = ${reader} AND m.target = ${author} AND ${isMuteActive})`

/**
 * Condition: an exclusive list of `reader` keeps the posts of `author` out of their home timeline. Both are column
 * names.
 */
export const inExclusiveListText = (reader: string, author: string): string =>
  `EXISTS (SELECT FROM list_members x WHERE x.owner = ${reader} AND x.account = ${author} AND x.exclusive)`
