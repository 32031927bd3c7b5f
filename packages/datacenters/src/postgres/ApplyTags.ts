/** Hashtags of remote posts, and the events for streams of public timelines, hashtags and conversations. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import { visibilities } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import { int2s, int8s, storable, texts } from "@rookery/store/db/Statement"
import { groupOf, isMessage, isPublic } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { RemotePostEvent } from "../gossip/GossipTypes.ts"
import {
  audienceOf,
  isQuiet,
  type ReplicatedPost,
  type ReplicatedTombstone,
  sourceOf
} from "../messages/ReplicatedChange.ts"
import type { Sources } from "./Sources.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Deletes hashtags that an edit removed, and inserts new ones. Runs no statement if there is nothing to do. */
export const updateTags = (
  sql: SqlClient.SqlClient,
  fresh: ReadonlyArray<ReplicatedPost>,
  edited: ReadonlyArray<ReplicatedPost>
): Sql<void> =>
  Effect.gen(function*() {
    // Messages that an earlier release has queued may have hashtags in another normal form.
    const pairs = [...fresh, ...edited].flatMap(({ author, id, tags, visibility }) =>
      tags.map((name) => ({ id, author, visibility, name: storable(Feeds.storedKey(name)) }))
    )
    const [ids, names] = [int8s(pairs.map((pair) => pair.id)), texts(pairs.map((pair) => pair.name))]
    if (edited.length > 0) {
      yield* sql`
        DELETE FROM post_tags t WHERE t.post_id = ANY(${int8s(edited.map((change) => change.id))})
          AND NOT EXISTS (SELECT FROM unnest(${ids}, ${names}) AS s (id, tag) WHERE s.id = t.post_id AND s.tag = t.tag)`
    }
    if (pairs.length === 0) return
    yield* sql`
      INSERT INTO post_tags (post_id, tag, author, visibility)
      SELECT id, tag, author, visibility FROM unnest(${ids}, ${names}, ${int8s(pairs.map((pair) => pair.author))},
        ${int2s(pairs.map((pair) => pair.visibility))}) AS i (id, tag, author, visibility)
      ORDER BY id, tag ON CONFLICT DO NOTHING`
  })

/** Returns the event for open streams. Empty if the post is in no public timeline and mentions nobody here directly. */
export const eventsOf =
  (
    kind: RemotePostEvent["kind"],
    isOwn: (id: bigint) => boolean,
    sources: Sources
  ) =>
  (change: ReplicatedPost): ReadonlyArray<RemotePostEvent> => {
    const visibility = visibilities[change.visibility]!
    const timelines = PublicTimelines.forPostWithTags({ ...change, visibility }, change.tags.map(Feeds.storedKey))
    const recipients = Audience.isMessage(audienceOf(change)) ? change.mentions.filter(isOwn) : []
    const authorNo = change.tags.length === 0 ? undefined : sources.get(sourceOf(change))?.no
    return timelines.length + recipients.length === 0
      ? []
      : [{ id: change.id, kind, timelines, recipients, ...(authorNo === undefined ? {} : { authorNo }) }]
  }

/**
 * Returns the events for the deleted and narrowed posts that have none in `known`. The delivery remembers the timelines
 * that recent posts went to.
 */
export const deletionsWithoutRows = (
  changes: ReadonlyArray<ReplicatedPost | ReplicatedTombstone>,
  known: ReadonlyArray<RemotePostEvent>
): ReadonlyArray<RemotePostEvent> => {
  const withEvents = new Set(known.map(({ id }) => id))
  return changes.filter((change) => change._tag === "Tombstone" || (change.narrowed !== undefined && !isQuiet(change)))
    .filter(({ id }) => !withEvents.has(id)).map(({ id }) => ({ id, kind: "delete", timelines: [], recipients: [] }))
}

interface StoredPost {
  readonly id: PostId
  readonly author: AccountId
  readonly authorNo: number
  readonly visibility: number
  readonly replyTo: PostId | null
  readonly replyToAuthor: AccountId | null
  readonly repostOf: PostId | null
  readonly tags: ReadonlyArray<string> | null
  readonly recipients: ReadonlyArray<AccountId>
}

/** Returns the events for posts that are about to be deleted or narrowed. */
export const deletionEventsOf = (
  sql: SqlClient.SqlClient,
  ended: ReadonlyArray<ReplicatedPost | ReplicatedTombstone>
): Sql<ReadonlyArray<RemotePostEvent>> =>
  ended.length === 0 ? Effect.succeed([]) : Effect.map(
    sql<StoredPost>`
      SELECT id, author, visibility, reply_to AS "replyTo", reply_to_author AS "replyToAuthor", repost_of AS "repostOf",
        coalesce((SELECT no FROM authors WHERE account = ${sql.literal(groupOf("p"))}), author_no) AS "authorNo",
        (SELECT array_agg(t.tag) FROM post_tags t WHERE t.post_id = p.id) AS tags,
        ARRAY(SELECT account FROM post_mentions m WHERE m.post_id = p.id AND ${
          sql.literal(isMessage("p"))
        }) AS recipients
      FROM posts p WHERE id = ANY(${int8s(ended.map((change) => change.id))})
        AND (${sql.literal(isPublic())} OR ${sql.literal(isMessage("p"))})`,
    (rows) =>
      rows.flatMap((row) => {
        const timelines = PublicTimelines.forPostWithTags(
          { ...row, visibility: visibilities[row.visibility]! },
          row.tags ?? []
        )
        return timelines.length + row.recipients.length === 0
          ? []
          : [{
            id: row.id,
            kind: "delete" as const,
            timelines,
            recipients: row.recipients,
            ...(row.tags === null ? {} : { authorNo: row.authorNo })
          }]
      })
  )
