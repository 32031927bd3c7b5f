/** Polls of other datacenters, which count the votes. Votes of this datacenter's people are stored here too. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { notRevoked } from "@rookery/store/cluster/WriteFence"
import { int4s, int8s, storable } from "@rookery/store/db/Statement"
import type { Vote } from "@rookery/store/polls/PollStore"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { CountedVote } from "../gossip/GossipTypes.ts"
import type { ReplicatedPoll } from "../messages/ReplicatedChange.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

const textOf = (polls: ReadonlyArray<ReplicatedPoll>): string =>
  JSON.stringify(
    polls.map((poll) => ({
      ...poll,
      id: String(poll.id),
      author: String(poll.author),
      options: poll.options.map(storable)
    }))
  )

/** Stores polls that are newer than their copies. An empty poll was removed by an edit. */
export const polls = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPoll>): Sql<void> =>
  changes.length === 0 ? Effect.void : Effect.asVoid(sql`
    WITH fresh AS (
      INSERT INTO polls AS q (post_id, author, options, multiple, hide_totals, expires_at, ballot, votes, voters, version)
      SELECT i.id, i.author, i.options, i.multiple, i."hideTotals", timestamptz 'epoch' + i."expiresAt" * interval '1 millisecond', i.ballot,
        i.votes, i.voters, i.version
      FROM jsonb_to_recordset(${
        textOf(changes)
      }::text::jsonb) AS i (id bigint, author bigint, version bigint, options text[], multiple boolean,
        "hideTotals" boolean, "expiresAt" float8, ballot integer, votes integer[], voters integer) ORDER BY i.id
      ON CONFLICT (post_id) DO UPDATE SET options = excluded.options, multiple = excluded.multiple, hide_totals = excluded.hide_totals,
        expires_at = excluded.expires_at, ballot = excluded.ballot, votes = excluded.votes, voters = excluded.voters, version = excluded.version,
        notified_to = CASE WHEN q.expires_at = excluded.expires_at THEN q.notified_to ELSE 0 END
      WHERE q.version < excluded.version RETURNING q.post_id, q.options
    )
    INSERT INTO post_counts (post_id, polled) SELECT post_id, cardinality(options) > 0 FROM fresh ORDER BY post_id
    ON CONFLICT (post_id) DO UPDATE SET polled = excluded.polled`)

/** Gives the polls new versions, so that all datacenters get these totals, and returns them. */
export const renewPolls = (
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<PostId>
) => sql<{ payload: Readonly<Record<string, unknown>> }>`
    WITH locked AS MATERIALIZED (SELECT post_id FROM polls WHERE post_id = ANY(${
      int8s(ids)
    }) AND NOT is_remote(post_id) ORDER BY post_id FOR UPDATE)
    UPDATE polls q SET version = nextval('gossip_versions') FROM locked WHERE q.post_id = locked.post_id RETURNING gossip_poll(q) AS payload`

export const ballotsOf = (sql: SqlClient.SqlClient, votes: ReadonlyArray<Vote>): Sql<ReadonlyArray<number>> =>
  Effect.map(
    sql<{ ballot: number }>`
      SELECT coalesce((SELECT ballot FROM polls WHERE post_id = i.id), 0) AS ballot
      FROM unnest(${int8s(votes.map((vote) => vote.postId))}) WITH ORDINALITY AS i (id, ord)
      WHERE ${notRevoked(sql, votes)} ORDER BY i.ord`,
    (rows) => rows.map(({ ballot }) => ballot)
  )

/** Returns for each vote whether it is new here. */
export const saveVotes = (sql: SqlClient.SqlClient, votes: ReadonlyArray<CountedVote>): Sql<ReadonlyArray<boolean>> =>
  Effect.map(
    sql<{ postId: PostId; account: AccountId }>`
      INSERT INTO poll_votes AS v (post_id, account, ballot, choices)
      SELECT * FROM unnest(${int8s(votes.map((vote) => vote.postId))}, ${int8s(votes.map((vote) => vote.account))},
        ${int4s(votes.map((vote) => vote.ballot))}, ${int4s(votes.map((vote) => vote.choices))}) ORDER BY 1, 2
      ON CONFLICT (post_id, account) DO UPDATE SET ballot = excluded.ballot, choices = excluded.choices
      WHERE (v.ballot, v.choices) <> (excluded.ballot, excluded.choices) AND v.ballot <= excluded.ballot
      RETURNING post_id AS "postId", account`,
    (rows) => {
      const fresh = new Set(rows.map(({ account, postId }) => `${postId} ${account}`))
      return votes.map(({ account, postId }) => fresh.has(`${postId} ${account}`))
    }
  )
