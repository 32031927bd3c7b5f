/**
 * Divides the posts of the service among datacenters, so that a read which asks several of them counts each post once.
 * With one datacenter, Postgres removes these conditions when it plans the statement.
 */
import type { SqlClient, Statement } from "effect/sql"
import { int2s } from "../db/Statement.ts"

/**
 * `own`: what this datacenter tells another. `unasked`: what it reads for itself, which is everything but the posts of
 * the owners that it asks. Only a sparse datacenter asks any.
 */
export type Share = "own" | "unasked"

const isSparse = "EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)"

/** Condition on the id of a post or account. */
export const isIn = (share: Share, id: string): string =>
  share === "own"
    ? `NOT is_remote(${id})`
    : `NOT (is_remote(${id}) AND ${isSparse}
      AND home_of(${id}) = ANY(ARRAY(SELECT number FROM gossip_datacenters WHERE NOT own)))`

/** Selects the people of other datacenters who like a post. They count only where each post is counted by its owner. */
export const remoteLikers = (share: Share, post: string): string => `
  SELECT account FROM remote_likes WHERE post_id = ${post} AND active AND place IS NOT NULL AND is_remote(account)
    AND ${share === "own" ? "true" : isSparse}`

/** Condition: this datacenter owns the id, or one of the other `cells` of its site does. */
export const isAtSite = (sql: SqlClient.SqlClient, id: string, cells: ReadonlyArray<number>): Statement.Fragment =>
  cells.length === 0
    ? sql`NOT is_remote(${sql.literal(id)})`
    : sql`(NOT is_remote(${sql.literal(id)}) OR home_of(${sql.literal(id)}) = ANY(${int2s(cells)}))`
