/** Applies new versions of remote posts that have a row. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import { bools, int2s, int8s } from "@rookery/store/db/Statement"
import * as Fanouts from "@rookery/store/notifications/Fanouts"
import { holdEdited } from "@rookery/store/notifications/SafetyModes"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { narrowRows } from "@rookery/store/posts/audience/Narrowing"
import { isOpenToFollowers } from "@rookery/store/posts/AudienceSql"
import { changeKinds } from "@rookery/store/posts/PostChanges"
import { deleteFromConversations } from "@rookery/store/posts/PostReferences"
import { unprunedMatch } from "@rookery/store/posts/PostRows"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { RemotePostEvent } from "../gossip/GossipTypes.ts"
import { audienceOf, isQuiet, type ReplicatedPost } from "../messages/ReplicatedChange.ts"
import * as ApplyTags from "./ApplyTags.ts"
import { inputOf } from "./PostInput.ts"
import { editedAt, media } from "./RemoteRows.ts"

/**
 * Removes direct posts from their conversations if the mentioned people changed. Creating the notifications adds them
 * to the right ones.
 */
const leaveConversations = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) => {
  const direct = changes.filter((change) => Audience.isMessage(audienceOf(change)))
  const idsIn = (column: string) => sql.literal(`jsonb_path_query_array(${column}, '$[*].id')`)
  return direct.length === 0 ? Effect.void : sql`
    WITH ${inputOf(sql, direct)}, changed AS MATERIALIZED (
      SELECT p.id FROM input i JOIN posts p ON p.id = i.id
      WHERE ${idsIn("p.mentions")} IS DISTINCT FROM ${idsIn("i.mentions::jsonb")}
    ), ${deleteFromConversations(sql)} SELECT`
}

/**
 * The CTE `changed`, for use before `update`. A new version with an unchanged `edited_at`, such as one that adds a link
 * card, is not an edit.
 */
const editedByAuthors = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) => sql`
    ${inputOf(sql, changes)}, changed AS MATERIALIZED (
      SELECT p.id, p.author, p.parts FROM input i JOIN posts p ON ${sql.literal(unprunedMatch("p.id", "i.id"))}
      WHERE ${sql.literal(editedAt)} > coalesce(p.edited_at, '-infinity')
    )`

const notifyReposters = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) =>
  sql`WITH ${editedByAuthors(sql, changes)} ${sql.literal(Fanouts.notifyReposters)}`

/** The row keeps its part `narrowed`, which knows the earlier visibility. */
const newParts = `CASE WHEN i.parts IS NULL THEN p.parts
  ELSE i.parts || jsonb_strip_nulls(jsonb_build_object('narrowed', p.parts -> 'narrowed')) END`

/** The posts in `quiet` get no live events. */
const update = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>, quiet: ReadonlyArray<PostId>) => sql`
    WITH ${inputOf(sql, changes)}, changed AS (
      UPDATE posts p SET version = i.version, sensitive = i.sensitive, edited_at = ${
        sql.literal(editedAt)
      }, mentions = i.mentions::jsonb,
        media = ${sql.literal(media)}, parts = ${sql.literal(newParts)}
      FROM input i WHERE ${sql.literal(unprunedMatch("p.id", "i.id"))} RETURNING p.id, p.author,
        p.id = ANY(${int8s(quiet)}) AS is_quiet
    ), logged AS (
      INSERT INTO post_changes (post_id, author, kind)
      SELECT id, author, CASE WHEN is_quiet THEN ${changeKinds.quiet}::int ELSE ${changeKinds.edit}::int END FROM changed
    )
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    SELECT author, ${taskKinds.Edited}, id, '{}', clock_timestamp() FROM changed WHERE NOT is_quiet`

/** Stores new versions. Returns the posts whose reposters are still to be notified. */
export const edit = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>, holdsNotifications: boolean) {
    const byAuthors = sql<{ id: PostId }>`WITH ${editedByAuthors(sql, changes)} SELECT id FROM changed`
    yield* holdEdited(sql, byAuthors)
    yield* leaveConversations(sql, changes)
    const held = holdsNotifications ? yield* byAuthors : yield* Effect.as(notifyReposters(sql, changes), [])
    yield* update(sql, changes, changes.filter(isQuiet).map(({ id }) => id))
    return held.map(({ id }) => id)
  }
)

interface Narrowed {
  readonly ids: ReadonlyArray<PostId>
  /** Deletions for the public streams that had the posts. */
  readonly liveEvents: ReadonlyArray<RemotePostEvent>
}

/**
 * Raises the visibility of the rows that are wider than their announcements. The versions stay, and do not matter: the
 * narrower copy is right, and the rest of a change may still wait for its sender's restrictions.
 */
export const narrow = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, posts: ReadonlyArray<ReplicatedPost>) {
  // Full parts may lack `narrowed`, so every later version of a post counts.
  const changes = posts.filter((post) => post.version > 1 && !Audience.isPublic(audienceOf(post)) && !post.group)
  if (changes.length === 0) return { ids: [], liveEvents: [] } satisfies Narrowed
  const events = yield* ApplyTags.deletionEventsOf(sql, changes.filter((post) => !isQuiet(post)))
  const rows = yield* sql<{ id: PostId }>`
    WITH wanted AS MATERIALIZED (
      SELECT *, NULL::int AS quiet_version FROM unnest(${int8s(changes.map(({ id }) => id))},
        ${int2s(changes.map(({ visibility }) => visibility))}, ${
          bools(changes.map(isQuiet))
        }) AS i (id, visibility, is_quiet)
    ), ${narrowRows(sql, "p.version")}, queued AS (
      INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
      SELECT author, ${taskKinds.Edited}, id, jsonb_build_object('narrowedFrom', former), clock_timestamp()
      FROM changed WHERE NOT is_quiet AND NOT ${sql.literal(isOpenToFollowers("changed"))}
    )
    SELECT id FROM changed`
  const ids = rows.map(({ id }) => id)
  return { ids, liveEvents: events.filter(({ id }) => ids.includes(id)) } satisfies Narrowed
})
