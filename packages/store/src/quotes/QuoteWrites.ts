/** The part of publishing that concerns quotes. A batch without any pays nothing for it. */
import * as Groups from "@rookery/domain/groups/Groups"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { int8s, storable, texts } from "../db/Statement.ts"
import { groupOf, isFollowersOnly, isInPrivateGroup, isOpen } from "../posts/AudienceSql.ts"
import type { PublishRow } from "../posts/PostTypes.ts"
import { mayReply } from "../posts/PublishRows.ts"

export const isQuote = ({ draft }: PublishRow): boolean => draft.repostOf === null && Quotes.quotedBy(draft) !== null

/**
 * Condition: `c.author` may quote the post `p` (domain/quotes/Quotes.ts). The policy of a remote post is unknown here;
 * the front has checked it. A post of a private group can be quoted in that group, `c.target`.
 */
const mayQuote = `${mayReply} AND p.repost_of IS NULL AND NOT keeps_out(p.author, c.author) AND CASE
  WHEN ${isInPrivateGroup("p")} THEN coalesce(${groupOf("p")} = c.target, false)
  WHEN ${isOpen("p")} THEN policy_admits(coalesce(p.parts ->> 'quotePolicy', 'everybody'), c.author, p.author, false)
  ELSE ${isFollowersOnly("p")} AND p.author = c.author END`

/**
 * Returns the rows that must not be published, because their author may not quote that post now. A scheduled post was
 * checked long ago. Repeated requests pass, so that they get their first result.
 */
export const forbiddenAmong = (
  sql: SqlClient.SqlClient,
  quotes: ReadonlyArray<PublishRow>
): Effect.Effect<ReadonlySet<PublishRow>, SqlError.SqlError> =>
  quotes.length === 0 ? Effect.succeed(new Set()) : Effect.map(
    sql<{ ord: bigint }>`
      SELECT ord FROM unnest(${int8s(quotes.map((row) => row.author))}, ${
        int8s(quotes.map((row) => Quotes.quotedBy(row.draft)))
      }, ${texts(quotes.map((row) => storable(row.requestKey)))}, ${
        int8s(quotes.map((row) => Groups.of(row.draft)))
      }) WITH ORDINALITY AS c (author, quoted, key, target, ord)
      WHERE NOT EXISTS (SELECT FROM write_keys k WHERE k.account = c.author AND k.key = c.key) AND (
        SELECT ${
          sql.literal(mayQuote)
        } FROM post_by_id(c.quoted) p JOIN authors o ON o.account = p.author AND NOT o.disabled
        WHERE p.deleted_at IS NULL
      ) IS NOT TRUE`,
    (found) => new Set(found.map(({ ord }) => quotes[Number(ord) - 1]!))
  )

/** A CTE, with its comma, that records the quotes in `accepted`. */
export const insertQuotes = (sql: SqlClient.SqlClient): Statement.Fragment => sql`quoting AS (
      INSERT INTO quotes (post_id, quoted, is_open)
      SELECT id, (parts::jsonb ->> 'quote')::bigint, ${sql.literal(isOpen())} FROM accepted
      WHERE parts::jsonb ->> 'quote' IS NOT NULL
    ),`
