/** Hashtags that people follow. `tags` of a deletion tells streams which followers of hashtags had the post. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE followed_tags (
     account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
     tag text NOT NULL,
     id bigint GENERATED ALWAYS AS IDENTITY,
     PRIMARY KEY (account, tag)
   )`,
  "ALTER TABLE post_changes ADD COLUMN tags text[]"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
