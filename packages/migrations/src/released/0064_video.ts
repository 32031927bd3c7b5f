/** The queue of videos and audio files that wait for their conversion. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `id` is that of the row in `media`. There is no foreign key: the job outlives a deleted upload, to delete `objects`,
 * which are its source and what its attempts have stored. Accounts take turns by `waiting_since`. `claim` names the
 * attempt that may write, and nobody starts another one before `claimed_until`.
 */
const conversions = `
CREATE TABLE media_conversions (
  id bigint PRIMARY KEY,
  account bigint NOT NULL,
  format text NOT NULL,
  needs_ffmpeg boolean NOT NULL,
  objects text[] NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  waiting_since timestamptz NOT NULL DEFAULT now(),
  claim uuid,
  claimed_until timestamptz NOT NULL DEFAULT now()
)`

const statements = [
  conversions,
  "CREATE INDEX media_conversions_of_account ON media_conversions (account, id)",
  // Why the conversion failed, for the person who uploaded the file.
  "ALTER TABLE media ADD COLUMN failure text"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
