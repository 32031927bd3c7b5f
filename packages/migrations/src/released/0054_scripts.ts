/**
 * Search and hashtags in all scripts (docs/community/text-and-search.md). The functions have the rules of
 * domain/Letters.ts. This migration rewrites no rows: searchReindex.ts does that in the background.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const points = "[\\u0591-\\u05bd\\u05bf\\u05c1\\u05c2\\u05c4\\u05c5\\u05c7\\u0610-\\u061a\\u0640\\u064b-\\u065f\\u0670]"
const accents = "(?<![\\u0400-\\u052f])[\\u0300-\\u036f]|\\u0300|(?<![гк])\\u0301|(?<=е)\\u0308"
const ignorable = "[\\u00ad\\u0640\\u2060\\ufe00-\\ufe0f\\U000e0100-\\U000e01ef]"

/**
 * SQL for the forms of a text. These contain no functions of ours: when a backup is restored, Postgres does not find
 * them.
 */
const without = (text: string, pattern: string): string => `regexp_replace(${text}, '${pattern}', '', 'g')`
const replacing = (text: string, pairs: ReadonlyArray<readonly [string, string]>): string =>
  pairs.reduce((inner, [from, to]) => `replace(${inner}, '${from}', '${to}')`, text)
const decomposed = (text: string): string => `lower(normalize(${text}, NFKD) COLLATE pg_c_utf8)`
const plainLetters = (text: string): string =>
  `translate(${replacing(text, [["ß", "ss"], ["æ", "ae"], ["œ", "oe"], ["þ", "th"]])}, 'đðłħıŋŧς', 'ddlhintσ')`
const allPlain = (text: string): string => replacing(plainLetters(text), [["ø", "o"]])

const searchForm = (text: string): string =>
  `normalize(${allPlain(without(without(decomposed(without(text, ignorable)), points), accents))}, NFC)`

/** The forms of migrations 0010 and 0042. */
const firstForm = (text: string): string => without(decomposed(text), "[\\u0300-\\u036f]")
const secondForm = (text: string): string => allPlain(without(firstForm(text), points))

const ownLetters = [..."ñäåö"].map((letter) => [letter.normalize("NFD"), letter] as const)
const tagKey = (text: string): string => `normalize(regexp_replace(
  ${plainLetters(replacing(decomposed(text), ownLetters))}, '([a-zñäåöøα-ωе])[\\u0300-\\u036f]+', '\\1', 'g'), NFKC)`

const forms = [
  `CREATE OR REPLACE FUNCTION search_form(word text) RETURNS text LANGUAGE sql IMMUTABLE
   AS $$ SELECT ${searchForm("word")} $$`,
  `CREATE OR REPLACE FUNCTION tag_key(tag text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT ${tagKey("tag")} $$`
]

const isCurrent = (words: string): string => `${words} @@ '''=2'''::tsquery`

/** The conversion of migration 0042 may still be under way. It must leave rows in the new form as they are. */
const searchWords = `
CREATE OR REPLACE FUNCTION search_words(words tsvector) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN ${isCurrent("words")} THEN words ELSE (
    SELECT coalesce(string_agg('''' || replace(replace(converted, '\\', '\\\\'), '''', '''''') || ''''
      || coalesce(':' || array_to_string(positions, ','), ''), ' '), '')::tsvector
    FROM unnest(words), LATERAL (SELECT CASE left(lexeme, 1)
      WHEN '#' THEN '#' || tag_key(substr(lexeme, 2)) WHEN ':' THEN lexeme
      ELSE ${secondForm("lexeme")} END AS converted) c
    WHERE converted <> ''
  ) END
$$`

/** Blocks of Thai, Lao, Myanmar, Khmer, Hangul, kana and Han. */
const continuous = "[\\u0e00-\\u0eff\\u1000-\\u109f\\u1100-\\u11ff\\u1780-\\u17ff\\u3005-\\u3007" +
  "\\u3040-\\u30ff\\u31f0-\\u31ff\\u3400-\\u9fff\\uac00-\\ud7ff\\uf900-\\ufaff\\U00020000-\\U0003ffff]"
const flag = "[\\U0001f1e6-\\U0001f1ff]{2}"
const picture = "[\\u00a9\\u00ae\\u2190-\\u2bff\\u3030\\u303d\\U0001f000-\\U0001faff]"
const separator = `[[:space:][:punct:]\\u200b-\\u200f\\u202a-\\u202e\\u2066-\\u2069]|${picture}`

/**
 * The words of both names in their earlier forms, which ASCII searches and older processes use. A display name that is
 * not ASCII also gets the mark `=`, its emoji, and its words in the present form. In scripts without spaces, a word may
 * begin at every character, so 李小红 has 小红 and 红 too. Those that are not ASCII begin with `=`, which keeps them apart
 * from the earlier forms. ASCII names take a short way to the same result, since imports create millions of them.
 */
const nameWords = `
CREATE OR REPLACE FUNCTION name_words(username text, display_name text) RETURNS tsvector LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  IF username || display_name !~ '[^ -~]' THEN
    RETURN array_to_tsvector(array_remove(
      regexp_split_to_array(lower((username || ' ' || display_name) COLLATE pg_c_utf8), '[[:space:][:punct:]]+'), ''));
  END IF;
  RETURN array_to_tsvector(array(
    SELECT w FROM regexp_split_to_table(
      ${firstForm("username || ' ' || display_name")} || ' ' || ${secondForm("display_name")}, '[[:space:][:punct:]]+'
    ) AS w WHERE w <> ''
    UNION
    SELECT CASE WHEN w ~ '^[a-z0-9]+$' THEN w ELSE '=' || w END
    FROM (SELECT left(${searchForm("display_name")}, 200) AS name WHERE display_name ~ '[^ -~]' OFFSET 0) n, LATERAL (
      SELECT ''
      UNION ALL
      SELECT emoji[1] FROM regexp_matches(name, '${flag}|${picture}', 'g') AS emoji
      UNION ALL
      SELECT part FROM regexp_split_to_table(name, '${separator}') AS word, generate_series(1, length(word)) AS i,
        LATERAL (VALUES (substr(word, i, 64)), (substring(substr(word, i) FROM '^[a-z0-9]+'))) AS p (part)
      WHERE part IS NOT NULL AND (i = 1 OR substr(word, i - 1, 2) ~ '${continuous}')
    ) AS parts (w)
  ));
END $$`

/**
 * What searchReindex.ts has left to do: the `posts` or `accounts` with ids between `above` and `below`, both exclusive.
 * A process of an earlier version that indexes a post widens the range again.
 */
const progress = [
  "CREATE TABLE search_reindex (subject text PRIMARY KEY, above bigint NOT NULL, below bigint NOT NULL)",
  "INSERT INTO search_reindex SELECT 'posts', 0, max(post_id) + 1 FROM post_search HAVING max(post_id) IS NOT NULL",
  "INSERT INTO search_reindex SELECT 'accounts', 0, max(id) + 1 FROM accounts HAVING max(id) IS NOT NULL",
  `CREATE FUNCTION outdated_words_written() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO search_reindex AS r SELECT 'posts', min(post_id) - 1, max(post_id) + 1 FROM new_rows
     WHERE NOT ${isCurrent("words")} HAVING count(*) > 0
     ON CONFLICT (subject)
     DO UPDATE SET above = least(r.above, excluded.above), below = greatest(r.below, excluded.below);
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER outdated_words_written AFTER INSERT ON post_search REFERENCING NEW TABLE AS new_rows
   FOR EACH STATEMENT EXECUTE FUNCTION outdated_words_written()`
]

/**
 * Hashtags such as `año` that were a part of another one, `former`. Those who followed it before this migration get
 * them too. `done_to` is the last id in `followed_tags` that has, and NULL at the end.
 */
const splitTags = [
  "CREATE TABLE split_tags (tag text PRIMARY KEY, former text NOT NULL, done_to bigint DEFAULT 0)",
  "CREATE INDEX split_tags_of_former ON split_tags (former)",
  "CREATE INDEX split_tags_unfinished ON split_tags (tag) WHERE done_to IS NOT NULL",
  "ALTER TABLE followed_tags ADD COLUMN is_outdated boolean NOT NULL DEFAULT true",
  "ALTER TABLE followed_tags ALTER COLUMN is_outdated SET DEFAULT false",
  "CREATE INDEX followed_tags_outdated ON followed_tags (tag, id) WHERE is_outdated"
]

/** How the oldest public post with a hashtag wrote it. */
const spellings = "ALTER TABLE tags ADD COLUMN spelling text, ADD COLUMN spelled_in bigint"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // No process may index posts meanwhile: its rows would be neither in the range nor seen by the trigger.
  yield* sql`SELECT FROM search_progress FOR UPDATE`
  const statements = [...forms, searchWords, nameWords, ...progress, ...splitTags, spellings]
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
