/** Stems words with the Snowball dictionaries of Postgres. */
import * as Stems from "@rookery/domain/search/Stems"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

const dictionaries: Readonly<Record<Stems.Language, string>> = {
  ar: "arabic",
  de: "german",
  en: "english",
  es: "spanish"
}

/** The index has no accents, but the Spanish stemmer knows this frequent ending only with its accent. */
const accented = "rtrim(replace(word || ' ', 'cion ', 'ción'))"

/** The index has heh for the feminine ending teh marbuta. After an article, the Arabic stemmer removes only the latter. */
const feminine = "regexp_replace(word, '^((?:[بك]?ال|لل).{3,})ه$', '\\1ة')"

const spellings: Readonly<Record<string, string>> = { [dictionaries.ar]: feminine, [dictionaries.es]: accented }

const stem = (name: string): string =>
  `coalesce((ts_lexize('pg_catalog.${name}_stem', ${spellings[name] ?? "word"}))[1], '')`

const columns = Object.entries(dictionaries).map(([code, name]) =>
  `CASE WHEN (ascii(word) > 255) = ${code === "ar"} THEN ${stem(name)} END AS ${code}`
).join(", ")

type Row = { readonly word: string } & Readonly<Record<Stems.Language, string | null>>

const lookup = (rows: ReadonlyArray<Row>): Stems.StemOf => {
  const byWord = new Map(rows.map((row) => [row.word, row]))
  return (word, language) => byWord.get(word)?.[language] ?? undefined
}

/** Takes at most one statement. With `twice`, the result also knows the stems of the stems. */
export const stemsOf = (
  sql: SqlClient.SqlClient,
  words: ReadonlyArray<string>,
  { twice = false } = {}
): Sql<Stems.StemOf> => {
  const wanted = [...new Set(words)].filter((word) => Stems.languagesOf(word).length > 0)
  if (wanted.length === 0) return Effect.succeed(lookup([]))
  const once = sql<Row>`SELECT word, ${sql.literal(columns)} FROM string_to_table(${wanted.join(" ")}::text, ' ') word`
  return Effect.map(
    twice
      ? sql<Row>`
        SELECT word, ${sql.literal(columns)}
        FROM (SELECT unnest(ARRAY[word, ${
          sql.literal(Object.keys(dictionaries).join(", "))
        }]) FROM (${once}) s) w (word)
        WHERE word <> ''`
      : once,
    lookup
  )
}

/** Returns the index terms for the stems of each post. */
export const termsOf = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<Stems.Words>
): Sql<ReadonlyArray<ReadonlyArray<string>>> =>
  Effect.map(
    stemsOf(sql, posts.flatMap(({ words }) => words)),
    (stemOf) => posts.map((post) => Stems.termsOf(post, stemOf))
  )

/** Returns the other forms in which the posts have the searched words. */
export const formsIn = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<Stems.Words>,
  searched: ReadonlyArray<string>
): Sql<ReadonlyArray<string>> =>
  Effect.map(stemsOf(sql, [...searched, ...posts.flatMap(({ words }) => words)]), (stemOf) => {
    const forms = posts.flatMap((post) => searched.flatMap((word) => Stems.formsIn(post, word, stemOf)))
    return [...new Set(forms)].filter((word) => !searched.includes(word))
  })
