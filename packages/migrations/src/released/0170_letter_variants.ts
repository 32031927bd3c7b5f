/**
 * One letter for its variants, such as the Persian and the Arabic kaf (`merged` in domain/text/Letters.ts), and words
 * with and without invisible characters. Large tables are converted in the background: names by
 * search/SearchReindex.ts, hashtags and words by search/SearchVariants.ts.
 * `tag_key` stays as it is, since it must give the key under which an unconverted row was counted.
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

const digits =
  "\u0660\u0661\u0662\u0663\u0664\u0665\u0666\u0667\u0668\u0669\u06f0\u06f1\u06f2\u06f3\u06f4\u06f5\u06f6\u06f7\u06f8\u06f9"
const merged = (
  text: string
): string => `translate(${text}, '\u06a9\u06cc\u0649\u0629\u06c1\u06c3\u06d5\u0671\u0326${digits}',
    '\u0643\u064a\u064a\u0647\u0647\u0647\u0647\u0627\u032701234567890123456789')`

/** The form of migration 0054. */
const thirdForm = (text: string): string =>
  `normalize(${allPlain(without(without(decomposed(without(text, ignorable)), points), accents))}, NFC)`

/** The forms of migrations 0010 and 0042. */
const firstForm = (text: string): string => without(decomposed(text), "[\\u0300-\\u036f]")
const secondForm = (text: string): string => allPlain(without(firstForm(text), points))

const searchForm = `CREATE OR REPLACE FUNCTION search_form(word text) RETURNS text LANGUAGE sql IMMUTABLE
  AS $$ SELECT ${merged(thirdForm("word"))} $$`

/** Blocks of Thai, Lao, Myanmar, Khmer, Hangul, kana and Han. */
const continuous = "[\\u0e00-\\u0eff\\u1000-\\u109f\\u1100-\\u11ff\\u1780-\\u17ff\\u3005-\\u3007" +
  "\\u3040-\\u30ff\\u31f0-\\u31ff\\u3400-\\u9fff\\uac00-\\ud7ff\\uf900-\\ufaff\\U00020000-\\U0003ffff]"
const flag = "[\\U0001f1e6-\\U0001f1ff]{2}"
const picture = "[\\u00a9\\u00ae\\u2190-\\u2bff\\u3030\\u303d\\U0001f000-\\U0001faff]"
const invisible = "[\\u034f\\u061c\\u180b-\\u180f\\u200b-\\u200f\\u202a-\\u202e\\u2061-\\u2069\\ufeff]"
const separator = `[[:space:][:punct:]\\u200b-\\u200f\\u202a-\\u202e\\u2066-\\u2069]|${picture}`

/**
 * As in migration 0054, with the words of a display name merged, also across invisible characters. For processes of 0.10,
 * they are there as they are written too.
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
    FROM (SELECT left(${thirdForm("display_name")}, 200) AS written WHERE display_name ~ '[^ -~]' OFFSET 0) n,
    LATERAL (SELECT written UNION SELECT ${merged("written")}
      UNION SELECT ${merged(without("written", invisible))}) AS spellings (name), LATERAL (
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

const joinedKey = without(without("key", ignorable), invisible)
const key = `normalize(${merged(`normalize(${joinedKey}, NFD)`)}, NFC)`

/** A rejection of any spelling wins. The rows of the variants stay for processes of 0.10. */
const trendReviews = `
INSERT INTO trend_reviews AS r (kind, key, approved)
SELECT kind, ${key}, bool_and(approved) FROM trend_reviews WHERE kind = 'tag' AND key <> ${key} GROUP BY 1, 2
ON CONFLICT (kind, key) DO UPDATE SET approved = false WHERE r.approved AND NOT excluded.approved`

const progress = [
  `INSERT INTO search_reindex SELECT 'accounts', 0, max(id) + 1 FROM accounts HAVING max(id) IS NOT NULL
   ON CONFLICT (subject) DO UPDATE SET above = 0, below = excluded.below`,
  "CREATE TABLE search_variants (step smallint PRIMARY KEY, below bigint NOT NULL)",
  // The largest id, since 0.10 goes on writing during the upgrade.
  "INSERT INTO search_variants SELECT step, 9223372036854775807 FROM generate_series(0, 3) step WHERE EXISTS (SELECT FROM accounts)"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // The indexer holds this lock while it advances `search_reindex`.
  yield* sql`SELECT FROM search_progress FOR UPDATE`
  yield* Effect.forEach([searchForm, nameWords, trendReviews, ...progress], (text) => sql.unsafe(text), {
    discard: true
  })
})
