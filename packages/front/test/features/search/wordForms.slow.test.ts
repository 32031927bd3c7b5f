import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"

const pairs = [
  ["magpie", "magpies", "en"],
  ["cancel", "cancelled", "en-GB"],
  ["studies", "studying", ""],
  ["Haus", "Häuser", "de"],
  ["Prüfung", "Prüfungen", "de"],
  ["canción", "canciones", "es"],
  ["información", "informaciones", "es"],
  ...["comió", "comio", "comí", "comía", "comíamos", "comerá", "comerían", "coméis"].map((
    form
  ) => ["comer", form, "es"]),
  ["hablamos", "hablaré", "es"],
  ["hablo", "hablábamos", "es"],
  ["vivió", "vivirán", "es"],
  ["cambiar", "cambió", "es"],
  ["niño", "niñas", "es"],
  ["كتاب", "الكتاب", "ar"],
  ["مدرسة", "المدرسة", "ar"],
  ["الجامعات", "للجامعة", "ar"],
  ["وجه", "الوجه", "ar"],
  ["معلم", "المعلمون", "en"]
]

const cases = [
  ...pairs.flatMap(([a, b, language]) => [[a, b, language, true], [b, a, language, true]]),
  ["Kind", "Die Kinder sind da", "en", true],
  ["owl", "The owls are back", "de", true],
  ["update", "新しいupdatesです", "ja", true],
  ["the", "the end", "en", true],
  ['"magpie"', "magpies", "en", false],
  ...["“red kite”", "„red kite“", "« red kite »", "「red kite」"].flatMap((query) => [
    [query, "a red kite", "en", true],
    [query, "the kite is red", "en", false]
  ]),
  ["nest －egg", "nest egg", "en", false],
  ["from：ann wren", "wren", "en", true],
  ["casino", "ca\u200csi\ufeff\u200bno", "en", true],
  ["دفتر", "دفتر\u200cها", "fa", true],
  ["pato", "patio", "es", false],
  ["patio", "pato", "es", false],
  ["carta", "cartera", "es", false],
  ["pan -comer", "comió pan", "es", false],
  ["#heron", "#herons", "en", false],
  ["nest -egg", "nests with eggs", "en", false],
  ['nest -"egg"', "nests with eggs", "en", true],
  ["corner", "corn", "en", false],
  ["corn", "corner", "en", false],
  ["willing", "will", "en", false],
  ["año", "ano", "es", false],
  ["bán", "bàn", "vi", false]
]

it.live("finds other forms of a word on request, also in rows that 0.6 has indexed", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const search = (q, more = "&word_forms=true") =>
        client.ok("GET", `/api/v2/search?type=statuses&q=${encodeURIComponent(q)}${more}`, { token: bob.token })
      const posts = yield* Effect.forEach(cases, ([, text, language]) => client.post(ann, text, { language }))
      yield* client.post(ann, "cancelling", { visibility: "private" })
      yield* client.post(ann, "corns in the corner", { language: "en" })
      yield* index
      const found = yield* Effect.forEach(cases, ([query]) => search(query))
      assert.deepStrictEqual(
        cases.filter((one, i) => found[i].statuses.some(({ id }) => id === posts[i].id) !== one[3]),
        []
      )
      const forms = yield* Effect.forEach(
        ["cancel", "haus", "corn", "kind", "hablar", "كتاب"],
        (query) => search(query)
      )
      assert.deepStrictEqual(forms.map((one) => one.word_forms), [
        ["cancelled"],
        ["häuser"],
        ["corns"],
        ["kinder"],
        ["hablo", "hablabamos", "hablamos", "hablare"],
        ["الكتاب"]
      ])
      const exact = yield* search("cancel", "")
      assert.deepStrictEqual([exact.statuses.length, exact.word_forms], [1, undefined])

      const rows = sql`SELECT words::text FROM post_search WHERE author > 0 ORDER BY post_id`
      const stemmed = yield* rows
      yield* sql`
        WITH old AS (DELETE FROM post_search RETURNING *)
        INSERT INTO post_search (post_id, author, visibility, version, words)
        SELECT post_id, author, visibility, version,
          ts_delete(words, ARRAY(SELECT lexeme FROM unnest(words) WHERE lexeme LIKE '~%')) FROM old`
      // More than one step takes.
      yield* sql`
        INSERT INTO post_search (post_id, author, visibility, version, words)
        SELECT (SELECT max(post_id) FROM post_search) + n, 0, 0, 1, '=2' FROM generate_series(1, 600) n`
      // As the migration 0135 marks the rows that it finds.
      yield* sql`INSERT INTO search_unstemmed SELECT 0, max(post_id) + 1 FROM post_search`
      assert.lengthOf((yield* search("cancel")).statuses, 1)
      yield* index
      assert.deepStrictEqual(yield* rows, stemmed)
      assert.isEmpty(yield* sql`SELECT FROM search_unstemmed`)
    }), { limits }))
