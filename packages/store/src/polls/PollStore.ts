/**
 * Votes in polls. PostStore.ts writes the polls themselves, with their posts. One statement locks the polls, adds the
 * votes and updates the totals. So the totals are exact, and an edit that resets a poll comes before a vote or after
 * it.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { notRevoked, type Ticketed } from "../cluster/WriteFence.ts"
import { uniqueLookup } from "../db/Lookups.ts"
import { int4s, int8s, operation, operations, type Stored } from "../db/Statement.ts"
import { hearsGroupOf } from "../groups/GroupSql.ts"
import { insertNotifications, notificationKind } from "../notifications/NotificationWrites.ts"
import { blockedText } from "../relations/RelationRules.ts"

export interface Vote extends Ticketed {
  readonly postId: PostId
  readonly account: AccountId
  /** From Poll.choicesSum. With 0, nothing is counted. */
  readonly choices: number
  /** The ballot that another datacenter knew. After an edit has begun a later one, the vote gets `NoChoice`. */
  readonly ballot?: number | undefined
}

/**
 * - `Counted`: the vote is in the totals.
 * - `Voted`: the account voted before. In a poll with several choices, it may add others later.
 * - `Expired`: the poll has ended.
 * - `NoChoice`: an option does not exist, or there are several where one is allowed.
 * - `Own`: the account's own poll.
 * - `NotFound`: there is no such poll, or one of the two accounts blocks the other.
 */
export type VoteResult = "Counted" | "Voted" | "Expired" | "NoChoice" | "Own" | "NotFound"

/** Maximum polls in one call of `notifyEnded`, and maximum voters, whom these polls share. */
const pollsAtOnce = 20
const peopleAtOnce = 500

const anyBallot = 2 ** 31 - 1

const keyOf = ({ account, postId }: Vote): string => `${postId} ${account}`

/**
 * Why the vote `i` in the poll `q` does not count. NULL if it may count. The sum of choices must have only existing
 * options, and only one of them unless the poll allows several.
 */
const refusal = `
  CASE WHEN q.post_id IS NULL OR cardinality(q.options) = 0 OR ${blockedText("i.account", "q.author")} THEN 'NotFound'
    WHEN i.account = q.author THEN 'Own'
    WHEN q.expires_at <= clock_timestamp() THEN 'Expired'
    WHEN i.ballot < q.ballot THEN 'NoChoice'
    WHEN i.choices <= 0 OR i.choices >= 1 << cardinality(q.options) OR (NOT q.multiple AND i.choices & (i.choices - 1) <> 0) THEN 'NoChoice' END`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** Votes of the same account in the same poll must not be in one statement. */
  const voteOnce = (votes: ReadonlyArray<Vote>) =>
    Effect.map(
      sql<{ result: VoteResult }>`
        WITH poll AS MATERIALIZED (
          SELECT * FROM polls WHERE post_id = ANY(${
            int8s(votes.map((vote) => vote.postId))
          }) ORDER BY post_id FOR UPDATE
        ), input AS MATERIALIZED (
          SELECT i.post_id, i.account, i.choices, i.ord, q.ballot, q.multiple, ${sql.literal(refusal)} AS refusal
          FROM unnest(${int8s(votes.map((vote) => vote.postId))}, ${int8s(votes.map((vote) => vote.account))},
            ${int4s(votes.map((vote) => vote.choices))}, ${int4s(votes.map((vote) => vote.ballot ?? anyBallot))})
            WITH ORDINALITY AS i (post_id, account, choices, ballot, ord)
          LEFT JOIN poll q ON q.post_id = i.post_id WHERE ${notRevoked(sql, votes)}
        ), counted AS (
          INSERT INTO poll_votes AS v (post_id, account, ballot, choices)
          SELECT post_id, account, ballot, choices FROM input WHERE refusal IS NULL ORDER BY post_id, account
          ON CONFLICT (post_id, account) DO UPDATE SET ballot = excluded.ballot,
            choices = CASE WHEN v.ballot = excluded.ballot THEN v.choices | excluded.choices ELSE excluded.choices END
            WHERE v.ballot < excluded.ballot
              OR (v.choices & excluded.choices = 0 AND (SELECT q.multiple FROM poll q WHERE q.post_id = excluded.post_id))
          RETURNING v.post_id, v.account, v.choices
        ), added AS MATERIALIZED (
          SELECT post_id, array_agg(votes ORDER BY place) AS votes, max(voters) AS voters FROM (
            SELECT c.post_id, place, count(*) FILTER (WHERE i.choices & (1 << place) <> 0) AS votes,
              -- Somebody who adds a choice has more than this vote.
              count(*) FILTER (WHERE c.choices = i.choices) AS voters
            FROM counted c JOIN input i ON i.post_id = c.post_id AND i.account = c.account CROSS JOIN generate_series(0, 30) place
            GROUP BY c.post_id, place
          ) sums GROUP BY post_id
        ), totalled AS (
          UPDATE polls q SET voters = q.voters + a.voters, votes = ARRAY(
            SELECT u.total + u.more FROM unnest(q.votes, a.votes) WITH ORDINALITY AS u (total, more, place) WHERE u.total IS NOT NULL ORDER BY u.place
          ) FROM added a WHERE q.post_id = a.post_id
        )
        SELECT coalesce(i.refusal, CASE WHEN c.account IS NULL THEN 'Voted' ELSE 'Counted' END) AS result
        FROM input i LEFT JOIN counted c ON c.post_id = i.post_id AND c.account = i.account ORDER BY i.ord`,
      (rows) => rows.map((row) => row.result)
    )

  /**
   * Counts votes in one transaction. Returns results in the order of the votes. At most 1,000. If somebody votes
   * several times at once, the later votes go into a statement of their own.
   */
  const vote = (votes: ReadonlyArray<Vote>): Stored<ReadonlyArray<VoteResult>> => {
    const first = new Map(votes.toReversed().map((one) => [keyOf(one), one]))
    const own = votes.filter((one) => first.get(keyOf(one)) === one)
    const later = votes.filter((one) => first.get(keyOf(one)) !== one)
    return Effect.gen(function*() {
      if (votes.length === 0) return []
      const results = new Map((yield* operation("PollStore.vote", voteOnce(own))).map((result, i) => [own[i]!, result]))
      ;(yield* vote(later)).forEach((result, i) => results.set(later[i]!, result))
      return votes.map((one) => results.get(one)!)
    })
  }

  /** Returns what each account chose in each poll. Leaves out pairs without a vote. At most 2,000 pairs. */
  const votes = (pairs: ReadonlyArray<Omit<Vote, "choices">>): Stored<ReadonlyArray<Vote>> =>
    operation(
      "PollStore.votes",
      sql<Vote>`
        SELECT v.post_id AS "postId", v.account, v.choices
        FROM unnest(${int8s(pairs.map((pair) => pair.postId))}, ${
          int8s(pairs.map((pair) => pair.account))
        }) AS i (post_id, account)
        CROSS JOIN LATERAL ${sql.literal(uniqueLookup("poll_votes", { post_id: "i.post_id", account: "i.account" }))} v
        JOIN polls q ON q.post_id = v.post_id AND q.ballot = v.ballot`
    )

  /**
   * Notifies some people of polls that have ended: authors, and those who voted. Returns how many polls it worked on.
   * Repeat it until it returns 0. Each person is notified once, even if several processes call it, or one dies.
   */
  const notifyEnded = Effect.map(
    sql<{ postId: bigint }>`
      WITH ended AS MATERIALIZED (
        SELECT post_id, author, ballot, notified_to FROM polls WHERE notified_to IS NOT NULL AND expires_at <= now()
        ORDER BY expires_at LIMIT ${pollsAtOnce} FOR UPDATE SKIP LOCKED
      ), share AS (
        SELECT ${peopleAtOnce}::int / greatest(count(*), 1) AS people FROM ended
      ), voters AS MATERIALIZED (
        SELECT e.post_id, e.author, v.account FROM ended e CROSS JOIN LATERAL (
          SELECT account FROM poll_votes WHERE post_id = ANY(ARRAY[e.post_id]) AND account > e.notified_to AND ballot = e.ballot
          ORDER BY post_id, account LIMIT (SELECT people FROM share)
        ) v
      ), ${
        insertNotifications(
          sql,
          sql`
        SELECT account, ${notificationKind.poll}::int, author, post_id, false FROM voters v
        WHERE (SELECT ${sql.literal(hearsGroupOf("v.account", "p"))} FROM posts p WHERE p.id = v.post_id) IS NOT FALSE
        UNION ALL SELECT author, ${notificationKind.poll}::int, author, post_id, false FROM ended WHERE notified_to = 0 AND NOT is_remote(author)`
        )
      }
      UPDATE polls q SET notified_to = CASE WHEN done.people = (SELECT people FROM share) THEN done.last END
      FROM (
        SELECT e.post_id, count(v.account) AS people, max(v.account) AS last FROM ended e LEFT JOIN voters v ON v.post_id = e.post_id GROUP BY e.post_id
      ) done WHERE q.post_id = done.post_id RETURNING q.post_id AS "postId"`,
    (rows) => rows.length
  )

  return {
    ...operations("PollStore", { notifyEnded }),
    vote,
    votes
  }
})

export class PollStore extends Context.Service<PollStore>()("rookery/store/PollStore", { make }) {}
