/**
 * Search and hashtags without accents: "lodz" finds "Łódź", and #cafe is the same hashtag as #café. The functions have
 * the rules of domain/Letters.ts. Triggers correct what older processes write during an upgrade. searchLetters.ts
 * converts the search index afterwards.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Characters that the new form replaces, and some others. It is a quick test that leaves out most texts. */
export const mayChange = "[\\u00df-\\u024f\\u0370-\\u03ff\\u0451\\u0591-\\u05c7\\u0610-\\u065f\\u0670\\u1e00-\\u1fff]"

const accents =
  "[\\u0300-\\u036f\\u0591-\\u05bd\\u05bf\\u05c1\\u05c2\\u05c4\\u05c5\\u05c7\\u0610-\\u061a\\u0640\\u064b-\\u065f\\u0670]"

/**
 * SQL for the forms of a text. These contain no functions of ours: when a backup is restored, Postgres does not find
 * them.
 */
const plainLetters = (text: string): string =>
  `translate(replace(replace(replace(replace(${text}, 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'øđðłħıŋŧς', 'oddlhintσ')`
const lowerCase = (text: string): string => `lower(${text} COLLATE pg_c_utf8)`
const searchForm = (text: string): string =>
  plainLetters(lowerCase(`regexp_replace(normalize(${text}, NFKD), '${accents}', '', 'g')`))
const tagKey = (text: string): string =>
  `normalize(regexp_replace(${
    plainLetters(lowerCase(`normalize(${text}, NFKD)`))
  }, '([a-zα-ωе])[\\u0300-\\u036f]+', '\\1', 'g'), NFKC)`

const forms = [
  `CREATE FUNCTION search_form(word text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT ${searchForm("word")} $$`,
  `CREATE FUNCTION tag_key(tag text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT ${tagKey("tag")} $$`
]

/** Converts the words and hashtags of a row in `post_search`. Its other terms have no accents. */
const searchWords = `
CREATE FUNCTION search_words(words tsvector) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT coalesce(string_agg('''' || replace(replace(
    CASE left(lexeme, 1) WHEN '#' THEN '#' || tag_key(substr(lexeme, 2)) WHEN ':' THEN lexeme ELSE search_form(lexeme) END,
    '\\', '\\\\'), '''', '''''') || '''' || coalesce(':' || array_to_string(positions, ','), ''), ' '), '')::tsvector
  FROM unnest(words)
$$`

/** Also keeps the earlier form of each name, for searches of older processes. */
const nameWords = `
CREATE OR REPLACE FUNCTION name_words(username text, display_name text) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT array_to_tsvector(array(
    SELECT DISTINCT w FROM unnest(regexp_split_to_array(
      ${lowerCase("regexp_replace(normalize(username || ' ' || display_name, NFKD), '[\\u0300-\\u036f]', '', 'g')")}
        || ' ' || ${searchForm("display_name")},
      '[[:space:][:punct:]]+'
    )) AS w WHERE w <> ''
  ))
$$`

/**
 * Earlier processes may write both forms of a hashtag in one statement. So these run after it, when no row can be in
 * its way.
 */
const triggerFunctions = [
  `CREATE FUNCTION post_tag_written() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO post_tags (post_id, tag, author, visibility) VALUES (NEW.post_id, tag_key(NEW.tag), NEW.author, NEW.visibility) ON CONFLICT DO NOTHING;
     DELETE FROM post_tags WHERE post_id = NEW.post_id AND tag = NEW.tag;
     RETURN NULL;
   END $$`,
  `CREATE FUNCTION tag_counted() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO tags AS t (tag, posts) VALUES (tag_key(NEW.tag), NEW.posts) ON CONFLICT (tag) DO UPDATE SET posts = t.posts + excluded.posts;
     DELETE FROM tags WHERE tag = NEW.tag;
     RETURN NULL;
   END $$`,
  `CREATE FUNCTION post_words_written() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     NEW.words := search_words(NEW.words);
     RETURN NEW;
   END $$`
]

const isEarlierTag = (row: string): string => `${row}tag ~ '${mayChange}' AND ${row}tag <> tag_key(${row}tag)`

const triggers = [
  `CREATE TRIGGER post_tag_written AFTER INSERT ON post_tags FOR EACH ROW WHEN (${
    isEarlierTag("NEW.")
  }) EXECUTE FUNCTION post_tag_written()`,
  `CREATE TRIGGER tag_counted AFTER INSERT ON tags FOR EACH ROW WHEN (${
    isEarlierTag("NEW.")
  }) EXECUTE FUNCTION tag_counted()`,
  `CREATE TRIGGER post_words_written BEFORE INSERT ON post_search FOR EACH ROW WHEN (NEW.words::text ~ '${mayChange}') EXECUTE FUNCTION post_words_written()`
]

/**
 * Converts the hashtags of posts, and then counts the posts of those that changed. Normalizing is slow, so it is done
 * once for each hashtag.
 */
const convertTags = [
  `CREATE TEMP TABLE renamed ON COMMIT DROP AS
   SELECT tag, tag_key(tag) AS key FROM (SELECT DISTINCT tag FROM post_tags WHERE tag ~ '${mayChange}') t WHERE tag <> tag_key(tag)`,
  "ANALYZE renamed",
  `WITH earlier AS (DELETE FROM post_tags t USING renamed r WHERE t.tag = r.tag RETURNING t.post_id, r.key, t.author, t.visibility)
   INSERT INTO post_tags (post_id, tag, author, visibility) SELECT DISTINCT post_id, key, author, visibility FROM earlier ON CONFLICT DO NOTHING`,
  `DELETE FROM tags WHERE ${isEarlierTag("")}`,
  `INSERT INTO tags (tag, posts)
   SELECT k.key, (SELECT count(*) FROM post_tags t JOIN post_search s ON s.post_id = t.post_id WHERE t.tag = k.key AND t.visibility = 0)
   FROM (SELECT DISTINCT key FROM renamed) k ON CONFLICT (tag) DO UPDATE SET posts = excluded.posts`
]

/**
 * Computes the stored column `name_words` again where it differs. This is not replicated, since other datacenters do
 * the same.
 */
const convertNames = [
  "SET LOCAL rookery.quiet = 'on'",
  `UPDATE accounts SET display_name = display_name
   WHERE display_name ~ '${mayChange}' AND name_words <> name_words(username, display_name)`,
  "SET LOCAL rookery.quiet = 'off'"
]

/** Progress of searchLetters.ts: it has converted `post_search` down to `done_to`, and deletes the row at the end. */
const progress = [
  "CREATE TABLE search_letters (done_to bigint NOT NULL)",
  "INSERT INTO search_letters (done_to) SELECT max(post_id) + 1 FROM post_search HAVING count(*) > 0"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // No process may index posts meanwhile, since that changes the same rows.
  yield* sql`SELECT FROM search_progress FOR UPDATE`
  const statements = [
    ...forms,
    searchWords,
    nameWords,
    ...triggerFunctions,
    ...triggers,
    ...convertTags,
    ...convertNames,
    ...progress
  ]
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
