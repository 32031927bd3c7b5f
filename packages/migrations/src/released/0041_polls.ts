/** Polls, their votes, and notifications about their end. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { verdict } from "./0008_notifications.ts"
import { replicatedPolls } from "./gossip/polls.ts"

/**
 * `ballot` rises when an edit resets the votes. `votes` has the total of each option. `version` is for other
 * datacenters. People with account ids up to `notified_to` have been notified of the end; NULL if all have. The row
 * stays when an edit removes the poll, so that old votes never count in a later poll.
 */
const polls = `
CREATE TABLE polls (
  post_id bigint PRIMARY KEY,
  author bigint NOT NULL,
  options text[] NOT NULL,
  multiple boolean NOT NULL,
  hide_totals boolean NOT NULL,
  expires_at timestamptz NOT NULL,
  ballot integer NOT NULL DEFAULT 1,
  votes integer[] NOT NULL,
  voters integer NOT NULL DEFAULT 0,
  version bigint NOT NULL DEFAULT 0,
  notified_to bigint DEFAULT 0
) WITH (fillfactor = 50)`

/** `choices` is a sum of `2 ** position`. A vote with an older ballot than the poll's does not count. */
const votes = [
  `CREATE TABLE poll_votes (
     post_id bigint NOT NULL,
     account bigint NOT NULL,
     ballot integer NOT NULL,
     choices integer NOT NULL,
     PRIMARY KEY (post_id, account)
   )`,
  "CREATE INDEX poll_votes_of_account ON poll_votes (account)"
]

const ending = "CREATE INDEX polls_ending ON polls (expires_at) WHERE notified_to IS NOT NULL"

/**
 * With `polled`, reads of other posts skip the table of polls. Earlier versions of a post keep the options of their
 * polls.
 */
const columns = [
  "ALTER TABLE post_counts ADD COLUMN polled boolean NOT NULL DEFAULT false",
  "ALTER TABLE post_edits ADD COLUMN poll text[]"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(
    [polls, ...votes, ending, ...columns, verdict, ...replicatedPolls],
    (text) => sql.unsafe(text),
    { discard: true }
  )
})
