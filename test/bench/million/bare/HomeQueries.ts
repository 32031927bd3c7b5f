/**
 * Ways to find the entries of a page of Home, which `stars --parts queries` compares. Their parameters are the token's
 * hash and the ids between which the page lies, the higher one first.
 */
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"

export const pageSize = 20
export const viewer = "(SELECT account AS viewer FROM oauth_tokens WHERE token_hash = $1 AND revoked_at IS NULL) token"

/** A few more than a page, since repeated reposts are left out. */
const ofAuthorMax = pageSize + 4
const entriesMax = ofAuthorMax + TimelineRules.repostDistance
/** The newest posts that a scan reads before it gives up. */
const scannedMax = 20_000
/** One day, as a difference of ids. */
const rangeIds = 86_400_000n << 22n

const isLive = "deleted_at IS NULL AND parts ->> 'group' IS NULL"
const isInPage = `id < $2 AND id > $3 AND ${isLive}`
const isShown = "(author = viewer OR visibility <= 2 AND coalesce(reply_to_author, viewer) = ANY(followed))"
const entry = `id, repost_of AS "repostOf"`
const newest = (count: number): string => `ORDER BY id DESC LIMIT ${count}`

const withReader = `
  WITH reader AS MATERIALIZED (
    SELECT viewer, viewer || ARRAY(SELECT followee FROM follows WHERE follower = viewer AND active) AS followed FROM ${viewer}
  )`

const lookups = `
  SELECT viewer, p.* FROM reader, unnest(followed) source, LATERAL (
    SELECT ${entry} FROM posts WHERE author = source AND ${isInPage} AND ${isShown} ${newest(ofAuthorMax)}
  ) p ${newest(entriesMax)}`

/** Takes the entries from `source` if it has enough of them. */
const orLookups = (source: string): string => `
  ${withReader}, tried AS MATERIALIZED (
    SELECT viewer, p.* FROM reader, LATERAL (SELECT ${entry} FROM ${source} AND ${isShown} ${newest(entriesMax)}) p
  )
  SELECT * FROM tried WHERE (SELECT count(*) FROM tried) = ${entriesMax}
  UNION ALL SELECT * FROM (${lookups}) found WHERE (SELECT count(*) FROM tried) < ${entriesMax} ORDER BY id DESC`

const included = "visibility, reply_to_author, repost_of"
const byAuthor = { bare_home: `posts (author, id DESC) INCLUDE (${included}) WHERE ${isLive}` }

export interface HomeQuery {
  readonly text: string
  /** What it needs beyond Rookery's schema, by name. */
  readonly indexes: Readonly<Record<string, string>>
}

export const homeQueries = {
  /** The newest posts of each followee. */
  lookups: { text: withReader + lookups, indexes: byAuthor },
  /** The newest post of each followee, and then more of those who can still be on the page. */
  heads: {
    text: `
      ${withReader}, heads AS MATERIALIZED (
        SELECT source, id AS head FROM reader, unnest(followed) source, LATERAL (
          SELECT id FROM posts WHERE author = source AND ${isInPage} AND ${isShown} ${newest(1)}
        ) p ${newest(entriesMax)}
      )
      SELECT viewer, p.* FROM reader, heads, LATERAL (
        SELECT ${entry} FROM posts WHERE author = source AND ${isInPage} AND ${isShown}
          AND id >= (SELECT CASE WHEN count(*) = ${entriesMax} THEN min(head) ELSE 0 END FROM heads) ${
            newest(ofAuthorMax)
          }
      ) p ${newest(entriesMax)}`,
    indexes: byAuthor
  },
  /** A day's posts of all followees, in one pass over the index. Without `+ 0`, Postgres walks the primary key. */
  range: {
    text: orLookups(`(
      SELECT id, author, ${included} FROM posts WHERE author = ANY(followed) AND ${isLive}
        AND id > $2 - ${rangeIds} AND id + 0 < $2 AND id + 0 > $3 ORDER BY author, id DESC
    ) recent WHERE true`),
    indexes: byAuthor
  },
  /** Everybody's newest posts. It pays only while the followees write a noticeable share of them. */
  scan: {
    text: orLookups(`(
      SELECT id, author, ${included} FROM posts WHERE ${isInPage} ${newest(scannedMax)}
    ) recent WHERE (author IN (SELECT unnest(followed) FROM reader)) IS TRUE`),
    indexes: { ...byAuthor, bare_newest: `posts (id DESC) INCLUDE (author, ${included}) WHERE ${isLive}` }
  }
} satisfies Record<string, HomeQuery>

/** The query that `stars` finds cheapest for many followees pays only where they fill a page in a day. */
export const bestFor = (follows: number): HomeQuery => follows > 50 ? homeQueries.range : homeQueries.lookups
