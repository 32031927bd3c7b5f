/** Passes the posts of other datacenters to a statement. */
import { visibilities } from "@rookery/domain/posts/Post"
import { bools, int2s, int4s, int8s, texts } from "@rookery/store/db/Statement"
import type { SqlClient, Statement } from "effect/sql"
import { markOf, type ReplicatedPost } from "../messages/ReplicatedChange.ts"

const withoutName = (id: bigint) => ({ id: String(id), username: "" })

export const hasParts = (post: ReplicatedPost): boolean => (markOf(post) ?? post.narrowed) !== undefined

/** The parts that SQL needs. The others arrive with the text. */
const partsOf = (post: ReplicatedPost): string | null =>
  !hasParts(post) ? null : JSON.stringify({
    group: post.group?.toString(),
    commentOn: post.commentOn?.toString(),
    rootAuthor: post.rootAuthor?.toString(),
    onlyMe: post.onlyMe,
    groupMentions: markOf(post) && (post.groupMentions ?? []).map(withoutName),
    narrowed: post.narrowed === undefined ? undefined : { to: visibilities[post.visibility] }
  })

/** A CTE `input` with the changes as columns. The usernames of mentioned people arrive later with the text. */
export const inputOf = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>): Statement.Fragment => {
  const mentions = changes.map(({ mentions }) =>
    mentions.length === 0 ? null : JSON.stringify(mentions.map(withoutName))
  )
  return sql`input AS MATERIALIZED (
    SELECT * FROM unnest(${int8s(changes.map((change) => change.id))}, ${int8s(changes.map((change) => change.author))},
      ${int4s(changes.map((change) => change.version))}, ${int2s(changes.map((change) => change.visibility))},
      ${bools(changes.map((change) => change.sensitive))}, ${int8s(changes.map((change) => change.replyTo))},
      ${int8s(changes.map((change) => change.replyToAuthor))}, ${int8s(changes.map((change) => change.repostOf))},
      ${int8s(changes.map((change) => change.conversation))}, ${
        int8s(changes.map((change) => BigInt(change.editedAt)))
      }, ${texts(mentions)},
      ${bools(changes.map((change) => change.pictures))}, ${texts(changes.map(partsOf))}::jsonb[])
    AS i (id, author, version, visibility, sensitive, reply_to, reply_to_author, repost_of, conversation, edited_at, mentions, pictures,
      parts)
  )`
}
