/** Applies new versions of remote posts that have a row. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Fanouts from "@rookery/store/notifications/Fanouts"
import { holdEdited } from "@rookery/store/notifications/SafetyModes"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { changeKinds } from "@rookery/store/posts/PostChanges"
import { deleteFromConversations } from "@rookery/store/posts/PostReferences"
import { unprunedMatch } from "@rookery/store/posts/PostRows"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { audienceOf, type ReplicatedPost } from "../messages/ReplicatedChange.ts"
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

const update = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) => sql`
    WITH ${inputOf(sql, changes)}, changed AS (
      UPDATE posts p SET version = i.version, sensitive = i.sensitive, edited_at = ${
        sql.literal(editedAt)
      }, mentions = i.mentions::jsonb,
        media = ${sql.literal(media)}, parts = coalesce(i.parts, p.parts)
      FROM input i WHERE ${sql.literal(unprunedMatch("p.id", "i.id"))} RETURNING p.id, p.author
    ), logged AS (
      INSERT INTO post_changes (post_id, author, kind) SELECT id, author, ${changeKinds.edit} FROM changed
    )
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    SELECT author, ${taskKinds.Edited}, id, '{}', clock_timestamp() FROM changed`

/** Stores new versions. Returns the posts whose reposters are still to be notified. */
export const edit = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>, holdsNotifications: boolean) {
    const byAuthors = sql<{ id: PostId }>`WITH ${editedByAuthors(sql, changes)} SELECT id FROM changed`
    yield* holdEdited(sql, byAuthors)
    yield* leaveConversations(sql, changes)
    const held = holdsNotifications ? yield* byAuthors : yield* Effect.as(notifyReposters(sql, changes), [])
    yield* update(sql, changes)
    return held.map(({ id }) => id)
  }
)
