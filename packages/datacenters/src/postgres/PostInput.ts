/** Passes the posts of other datacenters to a statement. */
import { bools, int2s, int4s, int8s, texts } from "@rookery/store/db/Statement"
import type { SqlClient, Statement } from "effect/sql"
import type { ReplicatedPost } from "../messages/ReplicatedChange.ts"

const withoutName = (id: bigint) => ({ id: String(id), username: "" })

/** The parts that SQL needs. The others arrive with the text. */
const partsOf = ({ group, groupMentions = [] }: ReplicatedPost): string | null =>
  group === undefined
    ? null
    : JSON.stringify({ group: String(group), groupMentions: groupMentions.map(withoutName) })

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
