/** Search for remote posts. A post gets its row when it is announced, and its words when its text is fetched. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** The datacenter that has the text. NULL if the words are indexed, or are not wanted. */
const wordsAt = "ALTER TABLE post_search ADD COLUMN words_at smallint"

const wanted = "CREATE INDEX post_search_wanted ON post_search (words_at, post_id DESC) WHERE words_at IS NOT NULL"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([wordsAt, wanted], (text) => sql.unsafe(text), { discard: true })
})
