/** Polls of new and edited posts, as parts of the statements that write the posts. */
import * as Poll from "@rookery/domain/polls/Poll"
import * as Parts from "@rookery/domain/posts/Parts"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, storable, texts } from "../db/Statement.ts"
import type { PublishRow } from "../posts/PostTypes.ts"

const textOf = (draft: Poll.PollDraft, now: number): string =>
  JSON.stringify(Poll.ofDraft({ ...draft, options: draft.options.map(storable) }, now))

/** The columns of a poll from the JSON in `i.poll`. */
const columns = `
  ARRAY(SELECT o.title FROM jsonb_array_elements_text(i.poll->'options') WITH ORDINALITY AS o (title, place) ORDER BY o.place),
  (i.poll->>'multiple')::boolean, (i.poll->>'hideTotals')::boolean,
  timestamptz 'epoch' + (i.poll->>'expiresAt')::float8 * interval '1 millisecond',
  array_fill(0, ARRAY[jsonb_array_length(i.poll->'options')])`

/** CTEs after `accepted`, with a trailing comma. Empty if no draft has a poll. */
export const insertPolls = (sql: SqlClient.SqlClient, rows: ReadonlyArray<PublishRow>): Statement.Fragment => {
  const wanted = rows.flatMap(({ draft, id }, i) =>
    draft.poll === undefined || draft.repostOf !== null
      ? []
      : [{ ord: BigInt(i + 1), poll: textOf(draft.poll, Parts.createdAt(id, draft.parts)) }]
  )
  return wanted.length === 0 ? sql`` : sql`
    polls_saved AS (
      INSERT INTO polls (post_id, author, options, multiple, hide_totals, expires_at, votes)
      SELECT a.id, a.author, ${sql.literal(columns)}
      FROM (SELECT ord, poll::jsonb AS poll FROM unnest(${int8s(wanted.map(({ ord }) => ord))}, ${
        texts(wanted.map(({ poll }) => poll))
      }) AS w (ord, poll)) i
      JOIN accepted a ON a.ord = i.ord
      RETURNING post_id
    ), polled AS (
      INSERT INTO post_counts (post_id, polled) SELECT post_id, true FROM polls_saved
    ),`
}

/** Whether an edit resets the votes of the poll `q`, as in Mastodon: other options, or another number of choices. */
const isReset = "((q.options, q.multiple) IS DISTINCT FROM (excluded.options, excluded.multiple))"

/**
 * CTEs that change the poll of the post in `changed`, with a trailing comma. Empty if `poll` is undefined; null removes
 * the poll. If the edit moves the end to a later time, people are notified at the new end.
 */
export const changePoll = (sql: SqlClient.SqlClient, poll: Poll.PollDraft | null | undefined): Statement.Fragment => {
  if (poll === undefined) return sql``
  const marked = (polled: boolean) => sql`
    polled AS (
      INSERT INTO post_counts (post_id, polled) SELECT id, ${polled} FROM changed
      ON CONFLICT (post_id) DO UPDATE SET polled = excluded.polled
    ),`
  return poll === null
    ? sql`unpolling AS (
        UPDATE polls SET options = '{}', votes = '{}', voters = 0, ballot = ballot + 1, notified_to = NULL FROM changed WHERE post_id = changed.id
      ), ${marked(false)}`
    : sql`polls_saved AS (
        INSERT INTO polls AS q (post_id, author, options, multiple, hide_totals, expires_at, votes)
        SELECT changed.id, changed.author, ${sql.literal(columns)} FROM changed, (SELECT ${
          textOf(poll, Date.now())
        }::text::jsonb AS poll) i
        ON CONFLICT (post_id) DO UPDATE SET options = excluded.options, multiple = excluded.multiple, hide_totals = excluded.hide_totals,
          expires_at = excluded.expires_at, notified_to = 0,
          ballot = q.ballot + ${sql.literal(isReset)}::int,
          votes = CASE WHEN ${sql.literal(isReset)} THEN excluded.votes ELSE q.votes END,
          voters = CASE WHEN ${sql.literal(isReset)} THEN 0 ELSE q.voters END
      ), ${marked(true)}`
}
