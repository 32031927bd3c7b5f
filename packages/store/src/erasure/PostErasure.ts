/** Erases the content of deleted posts (I22). docs/community/deletion.md says what stays. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { textLocations } from "../archive/Reader.ts"
import * as DeletionPause from "../clock/DeletionPause.ts"
import { int8s, operation, type Sql, type Stored } from "../db/Statement.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import { isDeletedAmong } from "../posts/PostRows.ts"
import { removeFromIndex } from "../search/SearchRows.ts"

const postsPerStep = 500
const votesPerStep = 5_000

/** Leaves an hour of the day for the sweep and the archive. Until then a repeated request gets its whole post. */
const defaultHours = 23

/** Condition for the deleted post `p`: its row, or the archive, has more than a tombstone needs. */
export const hasContent = `(p.text <> '' OR p.spoiler <> '' OR num_nonnulls(p.media, p.mentions, p.language, p.app) > 0
  OR p.parts IS DISTINCT FROM lasting_parts(p.parts) OR p.content = ${textLocations.archived})`

/** SQL for what `post_changes` keeps of a hashtag, so that a resumed stream of its followers still gets the deletion. */
export const hashOfTag = (tag: string): string => `('#' || md5(${tag}))`

/** Safe to repeat. It leaves out posts that are not deleted. The archive's job then rewrites their chunks. */
export const erase = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>) {
  const deleted = sql`deleted AS MATERIALIZED (SELECT id FROM posts WHERE ${isDeletedAmong(sql, ids)})`
  const these = sql.literal("ANY(ARRAY(TABLE deleted))")
  yield* Effect.repeat(
    sql`WITH ${deleted} DELETE FROM poll_votes WHERE ctid = ANY(ARRAY(
      SELECT ctid FROM poll_votes WHERE post_id = ${these} LIMIT ${votesPerStep})) RETURNING 1`,
    { while: (rows) => rows.length === votesPerStep }
  )
  // The indexer has usually done this, but an account can be deleted while no server runs.
  const indexed = yield* sql<
    { id: PostId }
  >`WITH ${deleted} SELECT post_id AS id FROM post_search WHERE post_id = ${these}`
  if (indexed.length > 0) {
    yield* sql.withTransaction(
      Effect.andThen(sql`SELECT FROM search_progress FOR UPDATE`, removeFromIndex(sql, indexed.map(({ id }) => id)))
    )
  }
  // A deletion writes its rows of `post_changes` and `post_erasures` in one transaction, so they have the same time.
  yield* sql`
    WITH ${deleted}, erased AS (
      UPDATE posts p SET text = '', spoiler = '', media = NULL, mentions = NULL, language = NULL, app = NULL,
        parts = lasting_parts(parts),
        content = CASE WHEN content = ${textLocations.archived} THEN ${textLocations.inRow} ELSE content END
      WHERE ${isDeletedAmong(sql, ids)} AND ${sql.literal(hasContent)} RETURNING id
    ), unedited AS (
      DELETE FROM post_edits WHERE post_id = ${these}
    ), polls_deleted AS (
      DELETE FROM polls WHERE post_id = ${these}
    ), hashed AS (
      UPDATE post_changes SET tags = ARRAY(SELECT ${sql.literal(hashOfTag("tag"))} FROM unnest(tags) tag)
      WHERE created_at = ANY(ARRAY(SELECT deleted_at FROM post_erasures WHERE post_id = ${these})) AND post_id = ${these}
        AND NOT starts_with(tags[1], '#')
    ), untagged AS (
      UPDATE for_you_less l SET tags = ARRAY(SELECT used FROM unnest(l.tags) used WHERE EXISTS (
        SELECT FROM post_tags t WHERE t.tag = used AND ${sql.literal(isPublic("t"))} OFFSET 0))
      WHERE post_id = ${these}
    )
    INSERT INTO past_loose (id) SELECT id FROM erased WHERE past_chunk_of(id) IS NOT NULL`
})

export const dequeue = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<void> =>
  Effect.asVoid(sql`DELETE FROM post_erasures WHERE post_id = ANY(${int8s(ids)})`)

export interface Options {
  /** Hours for which a deleted post keeps its content. */
  readonly deletedContentHours?: number
  /** Drops the cached content of remote posts. Replication does that too, but not again if Redis was unavailable. */
  readonly dropCopies?: ((ids: ReadonlyArray<PostId>) => Stored<void>) | undefined
}

/** Erases some of the posts that are due, and returns how many. After a failure they are due again in four minutes. */
export const step = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, { deletedContentHours = defaultHours, dropCopies }: Options) {
    const name = "sweep.erasures"
    const due = yield* operation(
      name,
      sql<{ id: PostId; isRemote: boolean }>`
        UPDATE post_erasures SET due_at = now() + interval '4 minutes' WHERE post_id = ANY(ARRAY(
          SELECT post_id FROM post_erasures
          WHERE deleted_at <= now() - ${deletedContentHours}::int * interval '1 hour' AND due_at <= now()
            AND ${DeletionPause.allowsSql(sql, deletedContentHours * 3_600_000)}
          ORDER BY deleted_at LIMIT ${postsPerStep} FOR UPDATE SKIP LOCKED
        )) RETURNING post_id AS id, is_remote(post_id) AS "isRemote"`
    )
    if (due.length === 0) return 0
    yield* operation(name, erase(sql, due.map(({ id }) => id)))
    const remote = due.flatMap(({ id, isRemote }) => isRemote ? id : [])
    const areDropped = yield* Effect.catch(
      Effect.as(dropCopies?.(remote) ?? Effect.void, true),
      (error) => Effect.as(Effect.logWarning("cached copies of deleted posts stay until the next try", error), false)
    )
    yield* operation(name, dequeue(sql, due.flatMap(({ id, isRemote }) => isRemote && !areDropped ? [] : id)))
    return due.length
  }
)

/**
 * Queues the next posts that earlier releases have deleted, once their time has come. Returns how many.
 * It takes half of a step, so that new deletions are not held up.
 */
export const queueEarlier = (sql: SqlClient.SqlClient): Sql<number> =>
  Effect.map(
    sql`
      WITH backlog AS MATERIALIZED (
        SELECT * FROM erasure_backlog WHERE begins_at <= now() AND ${
          DeletionPause.allowsSql(sql, 7 * DeletionPause.dayMillis)
        }
        FOR UPDATE SKIP LOCKED
      ), part AS MATERIALIZED (
        SELECT p.* FROM backlog b, LATERAL (
          SELECT author, id, deleted_at FROM posts WHERE deleted_at IS NOT NULL AND (author, id) > (b.last_author, b.last_post)
          ORDER BY author, id LIMIT ${postsPerStep / 2}) p
      ), queued AS (
        INSERT INTO post_erasures (post_id, deleted_at) SELECT id, deleted_at FROM part ON CONFLICT DO NOTHING
      ), advanced AS (
        UPDATE erasure_backlog SET last_author = l.author, last_post = l.id
        FROM (SELECT * FROM part ORDER BY author DESC, id DESC LIMIT 1) l
      ), ended AS (
        DELETE FROM erasure_backlog WHERE EXISTS (TABLE backlog) AND NOT EXISTS (TABLE part)
      )
      SELECT FROM part`,
    (rows) => rows.length
  )

/** When the erasure of what earlier releases have deleted begins. Undefined if it has begun, or if there is nothing. */
export const backlogStart = (sql: SqlClient.SqlClient): Sql<Date | undefined> =>
  Effect.map(sql<{ at: Date }>`SELECT begins_at AS at FROM erasure_backlog WHERE begins_at > now()`, ([row]) => row?.at)
