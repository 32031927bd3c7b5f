/**
 * Pictures of new posts, as parts of the publishing statement. A post is refused unless all its pictures are free and
 * belong to its author.
 */
import type { SqlClient, Statement } from "effect/sql"
import { int4s, int8s } from "../db/Statement.ts"
import type { PublishRow } from "../posts/PostTypes.ts"
import { purposes, states } from "./MediaRows.ts"

/** Condition: a post may use the picture `m`. */
export const isFree =
  `m.post_id IS NULL AND m.state IN (${states.stored}, ${states.detached}) AND m.purpose = ${purposes.post}`

const wantedOf = (rows: ReadonlyArray<PublishRow>) =>
  rows.flatMap((row, i) =>
    row.draft.repostOf === null
      ? (row.draft.media ?? []).map((media, place) => ({ ord: BigInt(i + 1), media, place }))
      : []
  )

/** Position of each row (from 1) with each picture that it wants. */
export const mediaColumns = (rows: ReadonlyArray<PublishRow>) => {
  const wanted = wantedOf(rows)
  return {
    ords: int8s(wanted.map((one) => one.ord)),
    ids: int8s(wanted.map((one) => one.media)),
    places: int4s(wanted.map((one) => one.place)),
    isEmpty: wanted.length === 0
  }
}

/** Most batches have no pictures. Then these CTEs are empty and read nothing. */
const nothing = `
  lacking AS MATERIALIZED (SELECT NULL::bigint AS ord WHERE false),
  media_of AS MATERIALIZED (SELECT NULL::bigint AS ord, NULL::jsonb AS media WHERE false)`

/**
 * CTEs after `candidate`. `lacking` has the positions of drafts with an unavailable picture; `media_of` has the
 * pictures of the others. The pictures stay locked until the transaction ends. If several drafts name the same picture,
 * the first one gets it.
 */
export const lockMedia = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>): Statement.Fragment => {
  const { ids, isEmpty, ords, places } = mediaColumns(rows)
  if (isEmpty) return sql`${sql.literal(nothing)}`
  return sql`
    wanted_media AS MATERIALIZED (
      SELECT w.ord, w.media, w.place, c.author, row_number() OVER (PARTITION BY w.media ORDER BY w.ord, w.place) AS turn
      FROM unnest(${ords}, ${ids}, ${places}) AS w (ord, media, place)
      JOIN candidate c ON c.ord = w.ord AND c.use = 1
    ), held_media AS MATERIALIZED (
      SELECT m.id, m.shown FROM media m JOIN (SELECT media, author FROM wanted_media WHERE turn = 1) w
        ON m.id = w.media AND m.account = w.author
      WHERE ${sql.literal(isFree)}
      ORDER BY m.id FOR UPDATE OF m
    ), lacking AS MATERIALIZED (
      SELECT ord FROM wanted_media WHERE turn > 1 OR media NOT IN (SELECT id FROM held_media)
    ), media_of AS MATERIALIZED (
      SELECT w.ord, jsonb_agg(h.shown ORDER BY w.place) AS media
      FROM wanted_media w JOIN held_media h ON h.id = w.media GROUP BY w.ord
    )`
}

/** CTE after `accepted`, with a trailing comma. It attaches the pictures to their posts. */
export const attachMedia = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>): Statement.Fragment =>
  sql.literal(
    wantedOf(rows).length === 0 ? "" : `attaching AS (
      UPDATE media m SET post_id = a.id, expires_at = NULL, group_id = NULL, state = ${states.stored}
      FROM wanted_media w JOIN accepted a ON a.ord = w.ord WHERE m.id = w.media
    ),`
  )
