/** Relations other than follows: blocks, mutes, follow requests, notes, endorsements. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Options of a follow. NULL in `languages` means all languages. */
const followFlags = `
ALTER TABLE follows
  ADD COLUMN reblogs boolean NOT NULL DEFAULT true,
  ADD COLUMN notify boolean NOT NULL DEFAULT false,
  ADD COLUMN languages text[]`

/** A small index, since every page of the follower's timeline reads it. */
const withoutReblogs =
  "CREATE INDEX follows_without_reblogs ON follows (follower) INCLUDE (followee_no) WHERE active AND NOT reblogs"

/**
 * Columns of a pair of accounts. Windows identify people by local number, so these are stored too. Lists are sorted and
 * paged by `id`, newest first.
 */
const pair = `
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  target bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  account_no integer NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY,
  created_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (account, target)`

/** A mute whose `expires_at` has passed has no effect. The sweep deletes it. */
const tables = [
  `CREATE TABLE blocks (${pair})`,
  `CREATE TABLE mutes (${pair}, notifications boolean NOT NULL, expires_at timestamptz)`,
  `CREATE TABLE follow_requests (${pair}, reblogs boolean NOT NULL, notify boolean NOT NULL, languages text[])`,
  `CREATE TABLE endorsements (${pair})`,
  `CREATE TABLE account_notes (
     account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
     target bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
     note text NOT NULL,
     PRIMARY KEY (account, target)
   )`
]

const indexes = [
  "CREATE INDEX blocks_list ON blocks (account, id DESC) INCLUDE (target, target_no)",
  "CREATE INDEX blocks_of_target ON blocks (target, account) INCLUDE (account_no)",
  "CREATE INDEX mutes_list ON mutes (account, id DESC)",
  "CREATE INDEX mutes_of_target ON mutes (target)",
  "CREATE INDEX mutes_expiring ON mutes (expires_at) WHERE expires_at IS NOT NULL",
  "CREATE INDEX follow_requests_list ON follow_requests (target, id DESC)",
  "CREATE INDEX endorsements_list ON endorsements (account, id DESC)",
  "CREATE INDEX endorsements_of_target ON endorsements (target)",
  "CREATE INDEX account_notes_of_target ON account_notes (target)"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([followFlags, withoutReblogs, ...tables, ...indexes], (text) => sql.unsafe(text), {
    discard: true
  })
})
