/**
 * Raises the visibility of posts, with every copy of it. The owner of a post and the other datacenters share the steps
 * in `narrowRows`. Locks are taken in the same order as in publishing: authors, posts, counters.
 *
 * The part `narrowed` has the new visibility as `to`, and the time of the change as `at`. `from` is the number of the
 * earlier visibility, by which reports know the earlier readers. `quietVersion` is the version that got no live events.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { visibilities } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Sql } from "../../db/Statement.ts"
import { hashOfTag } from "../../erasure/PostErasure.ts"
import { followUpClaimMillis, taskKinds } from "../../outbox/OutboxTask.ts"
import { isOpen, isPublic, reachesFollowers, stored } from "../AudienceSql.ts"
import { changeKinds } from "../PostChanges.ts"
import { unprunedMatch } from "../PostRows.ts"
import { recentVisibility } from "./FormerReaders.ts"

/** Condition: the row `p` is wider than the visibility `to`, and may be narrowed (domain/posts/Narrowing.ts). */
export const isWiderThan = (to: string): string =>
  `(p.deleted_at IS NULL AND p.repost_of IS NULL AND ${reachesFollowers("p")} AND p.visibility < ${to})`

const isOnlyMe = `w.visibility = ${stored.narrowest}`

const marks = `jsonb_strip_nulls(jsonb_build_object('onlyMe', CASE WHEN ${isOnlyMe} THEN true END,
  'narrowed', jsonb_build_object('to', ('{${visibilities.join()}}'::text[])[w.visibility + 1], 'at', millis_of(now()),
    'from', coalesce(${recentVisibility("p")}, p.visibility), 'quietVersion', w.quiet_version)))`

/**
 * Readers ignore parts that are too large. So full parts lose the link preview and the links of mentions, and at worst
 * stay as they are: the columns alone keep the readers out.
 */
const newParts = `coalesce((
  SELECT parts FROM (SELECT coalesce(p.parts, '{}') || ${marks} AS marked) m, LATERAL (VALUES
    (1, marked || CASE WHEN ${isOnlyMe} AND p.mentions IS NOT NULL
      THEN jsonb_build_object('groupMentions', p.mentions) ELSE '{}' END),
    (2, marked - 'card')) AS choices (rank, parts)
  WHERE octet_length(parts::text) <= ${PartsBlob.bytesMax} ORDER BY rank LIMIT 1), p.parts)`

/** Condition on a row of `post_changes`. A narrowing is logged as an edit with the former tags, which other edits lack. */
export const isNarrowing = (change: string): string =>
  `(${change}.kind = ${changeKinds.edit} AND ${change}.tags IS NOT NULL)`

/** Hashes need no erasure if the post is deleted later. */
const formerTags = `ARRAY(
  SELECT ${hashOfTag("t.tag")} FROM post_tags t WHERE t.post_id = changed.id AND ${isPublic("t")})`

/**
 * CTEs that narrow the posts of the CTE `wanted` (`id`, `visibility`, `quiet_version`, `is_quiet`), as far as they are
 * wider. `changed` has these posts, with the earlier visibility as `former`. `version` is SQL for the new version of `p`.
 * Without `IS TRUE`, the planner takes the conditions on `p` for rare, and reads all posts to find those that meet them.
 */
export const narrowRows = (sql: SqlClient.SqlClient, version: string): Statement.Fragment => sql.literal(`
  locked AS MATERIALIZED (
    SELECT w.*, p.visibility AS former, p.mentions FROM wanted w JOIN posts p ON ${unprunedMatch("p.id", "w.id")}
    WHERE ${isWiderThan("w.visibility")} IS TRUE ORDER BY p.id FOR UPDATE OF p
  ), changed AS (
    UPDATE posts p SET visibility = w.visibility, version = ${version}, parts = ${newParts},
      mentions = CASE WHEN NOT ${isOnlyMe} THEN p.mentions END
    FROM locked w WHERE ${unprunedMatch("p.id", "w.id")}
    RETURNING p.id, p.author, p.visibility, p.reply_to, w.former, w.mentions AS former_mentions, w.is_quiet
  ), retagged AS (
    UPDATE post_tags t SET visibility = changed.visibility FROM changed WHERE t.post_id = changed.id
  ), unlinked AS (
    DELETE FROM post_links l USING changed WHERE l.post_id = changed.id
  ), unquoted AS (
    UPDATE quotes q SET is_open = false FROM changed WHERE q.post_id = changed.id AND q.is_open AND NOT ${
      isOpen("changed")
    }
  ), former_readers AS MATERIALIZED (
    SELECT w.id, w.author, (m ->> 'id')::bigint AS account FROM changed w, jsonb_array_elements(w.former_mentions) m
    WHERE ${isOnlyMe}
  ), unmentioned AS (
    DELETE FROM post_mentions m USING former_readers r WHERE m.account = r.account AND m.post_id = r.id
  ), unlisted_for_mentioned AS (
    DELETE FROM private_mentions m USING former_readers r WHERE m.account = r.account AND m.author = r.author AND m.post_id = r.id
  ), logged AS (
    INSERT INTO post_changes (post_id, author, kind, tags)
    SELECT id, author, CASE WHEN is_quiet THEN ${changeKinds.quiet} ELSE ${changeKinds.edit} END,
      CASE WHEN NOT is_quiet THEN ${formerTags} END FROM changed
  ), invalidated AS (
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT author, ${taskKinds.Account}, jsonb_build_object('posts', jsonb_agg(DISTINCT post::text)), clock_timestamp()
    FROM changed, unnest(ARRAY[id, reply_to]) post WHERE post IS NOT NULL GROUP BY author
  )`)

const hasClosed = `(w.former <= ${stored.unlisted} AND NOT ${isOpen("w")})`

/** A hook that is not private never gets a post that visitors cannot read, so for it the post is gone. */
const queueWebhooks = `
  INSERT INTO webhook_deliveries (hook, event, actor, object)
  SELECT h.id, e.event, w.author, w.id FROM changed w, webhooks h, LATERAL (
    SELECT CASE WHEN h.private OR ${isOpen("w")} THEN 'status.updated' WHEN ${hasClosed} THEN 'status.deleted' END
  ) AS e (event) WHERE h.enabled AND e.event = ANY (h.events)`

/** Counters include only open posts, and a post for its author alone cannot be pinned. */
const updateCounters = `author_counted AS (
    UPDATE authors a SET statuses = statuses - closed.posts
    FROM (SELECT author, count(*) AS posts FROM changed w WHERE ${hasClosed} GROUP BY author) closed
    WHERE a.account = closed.author
  ), unpinned AS (
    DELETE FROM pins USING changed w WHERE pins.account = w.author AND pins.post_id = w.id AND ${isOnlyMe}
    RETURNING post_id
  ), differences AS MATERIALIZED (
    SELECT d.* FROM (
      SELECT post_id, sum(replies) AS replies, bool_or(is_unpinned) AS is_unpinned FROM (
        SELECT reply_to, 1, false FROM changed w WHERE reply_to IS NOT NULL AND ${hasClosed}
        UNION ALL SELECT post_id, 0, true FROM unpinned
      ) AS x (post_id, replies, is_unpinned) GROUP BY post_id ORDER BY post_id
    ) d, LATERAL (SELECT FROM post_counts n WHERE n.post_id = d.post_id FOR NO KEY UPDATE) locked_in_order
  ), counted AS (
    UPDATE post_counts n SET replies = n.replies - d.replies, pinned = n.pinned AND NOT d.is_unpinned
    FROM differences d WHERE n.post_id = d.post_id
  )`

export interface Narrowed {
  readonly id: PostId
  /** The row that delivers the live events. Null for a quiet change. */
  readonly outboxId: bigint | null
}

/**
 * Narrows those of an author's posts that are wider than the target, and returns them. Archived posts keep their
 * visibility and parts in the row, so their text stays where it is. With `isQuiet`, no datacenter sends live events.
 */
export const narrow = (
  sql: SqlClient.SqlClient,
  author: AccountId,
  ids: ReadonlyArray<PostId>,
  target: Narrowing.Target,
  isQuiet: boolean
): Sql<ReadonlyArray<Narrowed>> =>
  sql.withTransaction(Effect.andThen(
    // Separate statements, so that the last one sees the tags and mentions of an edit that these locks waited for.
    Effect.andThen(
      sql`SELECT FROM authors WHERE account = ${author} FOR UPDATE`,
      sql`SELECT FROM posts WHERE id = ANY(${int8s(ids)}) ORDER BY id FOR UPDATE`
    ),
    sql<Narrowed>`
      WITH wanted AS MATERIALIZED (
        SELECT id, ${Narrowing.numberOf(target)}::smallint AS visibility, ${isQuiet}::boolean AS is_quiet,
          CASE WHEN ${isQuiet} THEN version + 1 END AS quiet_version
        FROM posts WHERE id = ANY(${int8s(ids)}) AND author = ${author} AND NOT is_remote(id)
      ), ${narrowRows(sql, "p.version + 1")}, ${sql.literal(updateCounters)}, hooked AS (${sql.literal(queueWebhooks)}
      ), queued AS (
        INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
        SELECT author, ${taskKinds.Edited}, id, jsonb_build_object('visibility', visibility, 'narrowedFrom', former),
          clock_timestamp() + ${followUpClaimMillis}::int * interval '1 millisecond'
        FROM changed WHERE NOT is_quiet RETURNING id, post_id
      )
      SELECT changed.id, queued.id AS "outboxId" FROM changed LEFT JOIN queued ON queued.post_id = changed.id`
  ))
