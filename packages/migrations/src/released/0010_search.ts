/** Tables for search and trends. They are copies and can be rebuilt from the earlier tables. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * One row for each post with text. It is separate from `posts`, since publishing would otherwise have to update the
 * full-text index. `words` has the words with their positions, and index terms (domain/IndexTerms.ts).
 */
const posts = [
  `CREATE TABLE post_search (
     post_id bigint PRIMARY KEY,
     author bigint NOT NULL,
     visibility smallint NOT NULL,
     version integer NOT NULL,
     words tsvector NOT NULL
   )`,
  "CREATE INDEX post_search_words ON post_search USING gin (words)"
]

/** How far posts and their changes are indexed. There is one row, and the indexing process locks it. */
const progress = [
  `CREATE TABLE search_progress (
     posts_to bigint NOT NULL,
     changes_from xid8 NOT NULL
   )`,
  "INSERT INTO search_progress VALUES (0, '0')"
]

/** Number of public posts with each hashtag. The collation compares bytes, so that a prefix is a range. */
const tags = [
  `CREATE TABLE tags (
     tag text COLLATE "C" PRIMARY KEY,
     posts bigint NOT NULL
   ) WITH (fillfactor = 80)`,
  "CREATE INDEX tags_posts ON tags (posts DESC)"
]

/** Splits names in the same way as `SearchText.namesOf` splits a search. */
const nameWords = `
CREATE FUNCTION name_words(username text, display_name text) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT array_to_tsvector(array(
    SELECT DISTINCT w FROM unnest(regexp_split_to_array(
      lower(regexp_replace(normalize(username || ' ' || display_name, NFKD), '[\\u0300-\\u036f]', '', 'g') COLLATE pg_c_utf8),
      '[[:space:][:punct:]]+'
    )) AS w WHERE w <> ''
  ))
$$`

const names = [
  nameWords,
  "ALTER TABLE accounts ADD COLUMN name_words tsvector GENERATED ALWAYS AS (name_words(username, display_name)) STORED",
  "CREATE INDEX accounts_name_words ON accounts USING gin (name_words) WITH (fastupdate = off)"
]

const trends = [
  "CREATE TABLE trending_tags (tag text PRIMARY KEY, score float8 NOT NULL, accounts integer NOT NULL)",
  "CREATE TABLE trending_posts (post_id bigint PRIMARY KEY, author bigint NOT NULL, score float8 NOT NULL)",
  "CREATE TABLE trend_progress (computed_at timestamptz NOT NULL)",
  "INSERT INTO trend_progress VALUES (to_timestamp(0))"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([...posts, ...progress, ...tags, ...names, ...trends], (text) => sql.unsafe(text), {
    discard: true
  })
})
