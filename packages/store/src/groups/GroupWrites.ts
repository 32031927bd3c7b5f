/** The part of publishing that concerns groups. A batch without a post in a group pays nothing for it. */
import * as Groups from "@rookery/domain/groups/Groups"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { bools, int8s, storable, texts } from "../db/Statement.ts"
import { notificationKind } from "../notifications/NotificationWrites.ts"
import { groupOf, isInPrivateGroup, isKnownReader, isMember } from "../posts/AudienceSql.ts"
import type { PublishRow } from "../posts/PostTypes.ts"
import { mayStartThread } from "../replies/ReplySql.ts"
import { hearsGroupOf } from "./GroupSql.ts"

export const isInGroup = ({ draft }: PublishRow): boolean => draft.repostOf === null && Groups.of(draft) !== null

/**
 * Returns the rows whose author is not in the group now or may start no thread in it, or whose group is suspended. A
 * scheduled post was checked long ago. Repeated requests pass, so that they get their first result.
 */
export const outsidersAmong = (
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<PublishRow>
): Effect.Effect<ReadonlyArray<PublishRow>, SqlError.SqlError> =>
  rows.length === 0 ? Effect.succeed([]) : Effect.map(
    sql<{ ord: bigint }>`
      SELECT ord FROM unnest(${int8s(rows.map((row) => row.author))}, ${int8s(rows.map((row) => Groups.of(row.draft)))},
        ${texts(rows.map((row) => storable(row.requestKey)))}, ${bools(rows.map((row) => row.draft.replyTo !== null))})
        WITH ORDINALITY AS c (author, target, key, is_reply, ord)
      WHERE NOT EXISTS (SELECT FROM write_keys k WHERE k.account = c.author AND k.key = c.key)
        AND NOT (${sql.literal(isMember("c.author", "c.target"))}
          AND (c.is_reply OR ${sql.literal(mayStartThread("c.author", "c.target"))})
          AND EXISTS (SELECT FROM authors WHERE account = c.target AND NOT disabled OFFSET 0))`,
    (found) => found.map(({ ord }) => rows[Number(ord) - 1]!)
  )

const group = groupOf("a")

/** A remote post has its quote only in the table. A new local one is not there yet. */
const quoted = "coalesce((a.parts::jsonb ->> 'quote')::bigint, (SELECT quoted FROM quotes WHERE post_id = a.id))"

/** Selects the readers among the `groupMentions` of the posts in the CTE `posts`, as candidates of notifications. */
export const mentionedMembers = (sql: SqlClient.SqlClient, posts: string): Statement.Fragment => sql`
      SELECT (m ->> 'id')::bigint, ${notificationKind.mention}::int, a.author, a.id, false
      FROM ${sql.literal(posts)} a, jsonb_array_elements(a.parts::jsonb -> 'groupMentions') m
      WHERE ${sql.literal(isKnownReader("(m ->> 'id')::bigint", "a"))}`

/** Selects the members whom the posts in `accepted` mention or quote. */
export const namedMembers = (sql: SqlClient.SqlClient): Statement.Fragment => sql`${mentionedMembers(sql, "accepted")}
      UNION ALL
      SELECT q.author, ${notificationKind.quote}::int, a.author, a.id, false
      FROM accepted a CROSS JOIN post_by_id(${sql.literal(quoted)}) q
      WHERE ${sql.literal(isInPrivateGroup("a"))} AND ${sql.literal(isMember("q.author", group))}`

/** Leaves out the candidates of notifications who have silenced the group of their post, a row of the CTE `posts`. */
export const unlessSilenced = (
  sql: SqlClient.SqlClient,
  posts: string,
  candidates: Statement.Fragment
): Statement.Fragment => sql`
      SELECT n.* FROM (${candidates}) AS n (account, kind, from_account, object, private)
      LEFT JOIN ${sql.literal(posts)} a ON a.id = n.object WHERE ${sql.literal(hearsGroupOf("n.account", "a"))}`
