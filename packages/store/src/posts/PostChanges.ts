/** Edits and deletions of posts. Locks are taken in the same order as in publishing: authors, posts, counters. */
import type { PgTypes } from "@effect/sql-pg"
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { PostId } from "@rookery/domain/ids/Ids"
import type { MediaEdit } from "@rookery/domain/media/Media"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as NameSql from "../accounts/NameSql.ts"
import { textLocations } from "../archive/Reader.ts"
import { notRevoked } from "../cluster/WriteFence.ts"
import { hasRow } from "../db/Lookups.ts"
import { int8s, type Sql, storable, texts } from "../db/Statement.ts"
import { mentionedMembers, unlessSilenced } from "../groups/GroupWrites.ts"
import * as Undos from "../imports/Undos.ts"
import { detachedMinutes, unusedHours } from "../media/AttachmentStore.ts"
import { changeText, states } from "../media/MediaRows.ts"
import { isFree } from "../media/PublishMedia.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as KeptPosts from "../moderation/sanctions/KeptPosts.ts"
import { notifyReposters } from "../notifications/Fanouts.ts"
import { insertNotifications, notificationKind } from "../notifications/NotificationWrites.ts"
import { holdEdited } from "../notifications/SafetyModes.ts"
import { followUpClaimMillis, taskKinds } from "../outbox/OutboxTask.ts"
import { changePoll } from "../polls/PollWrites.ts"
import { isMessageOrInPrivateGroup, isOpen, isPublic } from "./AudienceSql.ts"
import { deleteReferences } from "./PostReferences.ts"
import { isDeletedAmong, pollOptionsOf, postsOf, unprunedMatch } from "./PostRows.ts"
import type { EditChange } from "./PostTypes.ts"
import { getsMessage, insertConversations, mentionsOf } from "./PublishMentionsAndTags.ts"

/**
 * Kinds in `post_changes`. `late` is a remote post that arrived long after it was written. Streams leave out a `quiet`
 * change, and use 4 for notifications.
 */
export const changeKinds = { late: 1, delete: 2, edit: 3, quiet: 5 } as const
type EventKind = (typeof changeKinds)["delete" | "edit"]

interface OutboxId {
  readonly outboxId: bigint
}

/** The public hashtags of the post `changed.id`, before this statement deletes them. */
export const tagsOfChanged = `(SELECT array_agg(t.tag) FROM post_tags t
  WHERE t.post_id = changed.id AND ${isPublic("t")})`

/**
 * Writes the outbox row and the change log entry for each change. Needs a CTE `changed` with the posts' `id`, `author`
 * and the columns in `payload`. A sweeper may claim the rows after `claimMillis`.
 */
const insertOutboxRow = (
  sql: SqlClient.SqlClient,
  kind: number,
  logged: EventKind,
  payload: string,
  claimMillis = followUpClaimMillis
) => sql`, logged AS (
        INSERT INTO post_changes (post_id, author, kind, tags)
        SELECT id, author, ${logged}, ${
          sql.literal(logged === changeKinds.delete ? tagsOfChanged : "NULL")
        } FROM changed
      )
      INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
      SELECT author, ${kind}, id, ${
        sql.literal(payload)
      }, clock_timestamp() + ${claimMillis}::int * interval '1 millisecond'
      FROM changed RETURNING id AS "outboxId"`

const editPayload = "jsonb_build_object('visibility', visibility)"
const removalPayload =
  "jsonb_build_object('replyTo', reply_to::text, 'repostOf', repost_of::text, 'visibility', visibility)"

const postById = (sql: SqlClient.SqlClient, id: PostId) => Effect.map(postsOf(sql, [id]), ([post]) => post!)

/** Selects the people who are mentioned in the edited post. Those who were notified before are not notified again. */
const mentionedInEdit = (sql: SqlClient.SqlClient) =>
  sql`SELECT n.account, ${notificationKind.mention}::int, changed.author, changed.id, ${
    sql.literal(isMessageOrInPrivateGroup("changed"))
  } FROM changed, named_people n`

/** A column for the result of an edit. It reads the new mentions first, since the update merges into these. */
const repostersNotified = `(${notifyReposters} WHERE (SELECT count(*) FROM new_notifications) >= 0)`

/** CTEs that update the rows of mentions and tags from `named_people` and the new text of `changed`. */
const updateMentionsAndTags = (sql: SqlClient.SqlClient, tags: PgTypes.Parameter) => sql`unmentioned AS (
        DELETE FROM post_mentions m USING changed
        WHERE m.post_id = changed.id AND m.account NOT IN (SELECT account FROM named_people) RETURNING m.account
      ), mentioning AS (
        INSERT INTO post_mentions (account, post_id) SELECT n.account, changed.id FROM changed, named_people n
        ON CONFLICT DO NOTHING
      ), untagged AS (
        DELETE FROM post_tags t USING changed WHERE t.post_id = changed.id AND t.tag <> ALL(${tags})
      ), tagging AS (
        INSERT INTO post_tags (post_id, tag, author, visibility)
        SELECT changed.id, t.tag, changed.author, changed.visibility FROM changed, unnest(${tags}) AS t (tag)
        ON CONFLICT DO NOTHING
      )`

/**
 * CTEs that replace the pictures of the post in the CTE `fence`. `replaced` is the post again, but empty if a picture
 * belongs to somebody else or is in another post. `carried` has the new pictures. Removed pictures stay attached to the
 * post, since its history shows them.
 */
const replaceMedia = (sql: SqlClient.SqlClient, media: ReadonlyArray<MediaEdit>) => sql`wanted_media AS MATERIALIZED (
        SELECT media, change::jsonb AS change, place
        FROM unnest(${int8s(media.map((one) => one.id))}, ${
          texts(media.map(changeText))
        }) WITH ORDINALITY AS w (media, change, place)
      ), held_media AS MATERIALIZED (
        SELECT m.id, m.shown || w.change AS shown, w.place FROM wanted_media w JOIN media m ON m.id = w.media
        JOIN fence f ON f.author = m.account
        WHERE (m.post_id = f.id AND m.state = ${states.stored}) OR (${sql.literal(isFree)})
        ORDER BY m.id FOR UPDATE OF m
      ), replaced AS MATERIALIZED (
        SELECT * FROM fence WHERE (SELECT count(*) FROM wanted_media) = (SELECT count(*) FROM held_media)
      ), carried AS MATERIALIZED (
        SELECT jsonb_agg(shown ORDER BY place) AS media FROM held_media
      ), attaching AS (
        UPDATE media m SET post_id = r.id, expires_at = NULL, group_id = NULL, shown = h.shown, state = ${states.stored}
        FROM replaced r, held_media h WHERE m.id = h.id
      )`

const wasRecipient = hasRow("post_mentions", "account = who.account AND post_id = t.post_id")

/** CTEs that deliver the message in `changed` to the people whom the edit adds. The others' conversations stay. */
const deliverToAdded = (sql: SqlClient.SqlClient) => {
  const receives = `CASE WHEN who.account <> t.author AND NOT ${wasRecipient} THEN ${getsMessage} END`
  return sql`accepted AS (SELECT *, NULL::bigint AS wrapped FROM changed),
    ${insertConversations(sql, sql.literal(receives))}`
}

/** Result of an edit with an unavailable picture. */
export const mediaUnavailable = "no media"

/**
 * Edits a post and saves the previous version in its history; the trigger `parts_edited` adds its parts. Does not
 * change remote posts. Archived posts must be restored first (archive/EditArchived.ts).
 */
export const edit = (sql: SqlClient.SqlClient, id: PostId, version: number, change: EditChange) =>
  Effect.gen(function*() {
    const names = sql`SELECT ${id}::bigint AS post_id, unnest(${texts((change.mentions ?? []).map(storable))}) AS key`
    const parts = change.parts === undefined ? change.partsBefore : change.parts
    const tags = texts(Feeds.tagsWithText({ text: storable(change.text), parts }))
    const [queued] = yield* sql<OutboxId & { readonly unmentioned: ReadonlyArray<string> }>`
      WITH fence AS MATERIALIZED (
        SELECT id, author, version, text, spoiler, sensitive, media, mentions, coalesce(edited_at, to_timestamp(0)) AS at
        FROM posts WHERE id = ${id} AND version = ${version} AND deleted_at IS NULL AND NOT is_remote(id)
          AND content = ${textLocations.inRow} AND ${notRevoked(sql, [change])} FOR UPDATE
      ), ${replaceMedia(sql, change.media ?? [])}, named_people AS MATERIALIZED (
        ${NameSql.mentioned(sql, names, sql`(SELECT mentions FROM fence)`)}
      ), changed AS (
        UPDATE posts p SET text = ${storable(change.text)}, spoiler = ${storable(change.spoiler)},
          sensitive = ${change.sensitive}, language = ${change.language}, edited_at = now(), version = p.version + 1,
          mentions = (SELECT ${sql.literal(mentionsOf)} FROM named_people n),
          parts = CASE WHEN ${change.parts === undefined} THEN p.parts ELSE ${change.parts ?? null}::text::jsonb END,
          media = CASE WHEN ${change.media === undefined} THEN p.media ELSE (SELECT media FROM carried) END
        FROM replaced r WHERE p.id = ${id} AND p.id = r.id
        RETURNING p.id, p.author, p.visibility, p.parts, p.reply_to AS answered, p.conversation AS thread
      ), kept AS (
        INSERT INTO post_edits (post_id, version, text, spoiler, sensitive, media, at, poll)
        SELECT id, version, text, spoiler, sensitive, media, at, ${sql.literal(pollOptionsOf("replaced"))} FROM replaced
      ), ${changePoll(sql, change.poll)} ${updateMentionsAndTags(sql, tags)}, ${deliverToAdded(sql)}, ${
        insertNotifications(
          sql,
          unlessSilenced(
            sql,
            "changed",
            sql`${mentionedInEdit(sql)} UNION ALL ${mentionedMembers(sql, "changed")}`
          ),
          "changed"
        )
      }
      ${insertOutboxRow(sql, taskKinds.Edited, changeKinds.edit, editPayload)}, ${sql.literal(repostersNotified)},
        ARRAY(SELECT account::text FROM unmentioned) AS unmentioned`
    if (queued === undefined) {
      return change.media !== undefined && (yield* isAt(sql, id, version)) ? mediaUnavailable : undefined
    }
    yield* holdEdited(sql, sql`SELECT ${id}::bigint`, queued.unmentioned.map(BigInt))
    return { post: yield* postById(sql, id), outboxId: queued.outboxId }
  }).pipe(sql.withTransaction)

/** Archived posts keep their parts in the row, so their text stays where it is. */
export const setParts = (
  sql: SqlClient.SqlClient,
  id: PostId,
  version: number,
  parts: PartsBlob | undefined,
  ticket?: bigint
) =>
  Effect.gen(function*() {
    const [queued] = yield* sql<OutboxId>`
      WITH changed AS (
        UPDATE posts SET parts = ${parts ?? null}::text::jsonb, version = version + 1
        WHERE id = ${id} AND version = ${version} AND deleted_at IS NULL AND repost_of IS NULL AND NOT is_remote(id)
          AND ${notRevoked(sql, [{ ticket }])}
        RETURNING id, author, visibility
      )
      ${insertOutboxRow(sql, taskKinds.Edited, changeKinds.edit, editPayload)}`
    return queued && { post: yield* postById(sql, id), outboxId: queued.outboxId }
  })

/** Whether the post still has this version. If so, a failed edit was refused because of its pictures. */
const isAt = (sql: SqlClient.SqlClient, id: PostId, version: number) =>
  Effect.map(
    sql`SELECT 1 FROM posts WHERE id = ${id} AND version = ${version} AND deleted_at IS NULL AND content = ${textLocations.inRow}`,
    (rows) => rows.length > 0
  )

/** A CTE for the reposts in `changed`. It names the keys of both indexes, since the planner may take either. */
const deleteReposts = `reposts_deleted AS (
  DELETE FROM reposts r USING changed
  WHERE r.account = changed.author AND r.post_id = changed.repost_of AND r.wrapper = changed.id
)`

const recordUndoneRepost = Undos.record(
  "repost",
  "(SELECT author AS account, repost_of FROM changed WHERE repost_of IS NOT NULL)",
  "repost_of"
)

/**
 * Sets the tombstone and updates the counters: the author's posts, and the replies or reposts of the other post. A
 * concurrent repost waits for the lock on the post, so none can be created after this.
 *
 * With `keepsMedia`, the author can use its attachments for a new post.
 */
export const remove = (sql: SqlClient.SqlClient, id: PostId, audit?: AuditInfo, keepsMedia = audit === undefined) =>
  Effect.gen(function*() {
    const isModerated = audit !== undefined
    const [queued] = yield* sql<OutboxId>`
      WITH owner AS MATERIALIZED (
        SELECT a.account FROM authors a
        WHERE a.account = (SELECT author FROM post_by_id(${id}) WHERE deleted_at IS NULL AND NOT is_remote(id)) FOR UPDATE
      ), changed AS (
        UPDATE posts p SET deleted_at = now() FROM owner WHERE p.id = ${id} AND p.deleted_at IS NULL
        RETURNING p.id, p.author, p.reply_to, p.repost_of, p.visibility
      ), author_counted AS (
        UPDATE authors SET statuses = statuses - 1 FROM changed WHERE account = changed.author
      ), ${sql.literal(deleteReposts)}, ${sql.literal(recordUndoneRepost)}, counted AS (
        UPDATE post_counts n SET replies = n.replies - (changed.reply_to IS NOT NULL)::int,
          reposts = n.reposts - (changed.repost_of IS NOT NULL)::int
        FROM changed WHERE n.post_id = coalesce(changed.repost_of, changed.reply_to)
      ), unpinned AS (
        DELETE FROM pins USING changed WHERE pins.account = changed.author AND pins.post_id = changed.id
      ), media_detached AS (
        UPDATE media m SET post_id = NULL, expires_at = now() + ${
          keepsMedia ? unusedHours : 0
        }::int * interval '1 hour',
          state = ${keepsMedia ? states.detached : states.expired}::smallint,
          open_until = CASE WHEN ${
            sql.literal(isOpen("changed"))
          } THEN now() + ${detachedMinutes}::int * interval '1 minute' END
        FROM changed WHERE m.post_id = changed.id
      ), audited AS (
        INSERT INTO moderation_log (actor, action, account, post_id, reason)
        SELECT ${audit?.by ?? null}::bigint, 'delete_post', author, id, ${storable(audit?.reason ?? "")} FROM changed
        WHERE ${isModerated}
      ), ${deleteReferences(sql)}
      ${insertOutboxRow(sql, taskKinds.Removed, changeKinds.delete, removalPayload)}`
    if (queued === undefined) return undefined
    const post = yield* postById(sql, id)
    if (isModerated) yield* KeptPosts.keep(sql, post)
    return { post, outboxId: queued.outboxId }
  })

/** Maximum number of reposts that a delete removes at once. Sweep.ts removes the rest, which stay hidden meanwhile. */
export const repostsPerStep = 1_000

/**
 * Deletes up to `limit` local reposts of a deleted post, as if their authors had done it: their followers get live
 * events too. Returns how many.
 */
export const removeReposts = (sql: SqlClient.SqlClient, id: PostId, limit: number) =>
  Effect.map(
    sql<OutboxId>`
      WITH part AS MATERIALIZED (
        SELECT account, wrapper FROM reposts WHERE post_id = ${id} AND NOT is_remote(account) ORDER BY wrapper DESC LIMIT ${limit}
      ), owners AS MATERIALIZED (
        SELECT a.account FROM authors a JOIN part s ON s.account = a.account ORDER BY a.account FOR UPDATE OF a
      ), changed AS (
        UPDATE posts p SET deleted_at = now() FROM owners JOIN part s ON s.account = owners.account
        WHERE ${sql.literal(unprunedMatch("p.id", "s.wrapper"))} AND p.deleted_at IS NULL
        RETURNING p.id, p.author, p.reply_to, p.repost_of, p.visibility
      ), author_counted AS (
        UPDATE authors SET statuses = statuses - 1 FROM changed WHERE account = changed.author
      ), ${sql.literal(deleteReposts)}, counted AS (
        UPDATE post_counts SET reposts = reposts - (SELECT count(*) FROM changed) WHERE post_id = ${id}
      )
      ${insertOutboxRow(sql, taskKinds.Removed, changeKinds.delete, removalPayload, 0)}`,
    (rows) => rows.length
  )

/** Condition for the post `p`. The order keeps the planner from reading the whole primary key. */
export const hasLocalReposts = `(
  SELECT true FROM reposts r WHERE r.post_id = p.id AND NOT is_remote(r.account) ORDER BY r.wrapper LIMIT 1)`

/**
 * Deletes the reposts that the deleted ones among these posts still have. `remove` cannot do that in its transaction:
 * it would lock authors after a post.
 */
export const removeRemainingReposts = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<void> =>
  Effect.gen(function*() {
    const posts = yield* sql<{ id: PostId }>`
      SELECT p.id FROM posts p WHERE ${isDeletedAmong(sql, ids)}
        AND ${sql.literal(hasLocalReposts)}`
    for (const { id } of posts) yield* removeReposts(sql, id, repostsPerStep)
  })
