/** Tests how search queries and texts are split into terms. */
import { assert, describe, it } from "@effect/vitest"
import * as PastIds from "../../src/ids/PastIds.ts"
import * as Snowflake from "../../src/ids/Snowflake.ts"
import * as IndexTerms from "../../src/search/IndexTerms.ts"
import * as SearchQuery from "../../src/search/SearchQuery.ts"
import * as SearchText from "../../src/search/SearchText.ts"
import * as UnreadDays from "../../src/search/UnreadDays.ts"

const words = (text: string) => SearchText.wordsOf(text).map(({ word }) => word)

const shown = (text: string) =>
  SearchQuery.parse(text).terms.map((term) => {
    const sign = term.isNot ? "-" : ""
    if (term.kind === "words") return `${sign}${term.words.map(({ place, word }) => `${word}@${place}`).join(" ")}`
    return sign + (term.kind === "term" ? term.term : `from ${term.name ?? "oneself"}`)
  })

describe("words of a text", () => {
  it("have no upper case, accents or punctuation, and keep their order", () => {
    assert.deepStrictEqual(words("Crème brûlée, ÅNGSTRÖM! don't\u00a0ﬁx №5"), [
      "creme",
      "brulee",
      "angstrom",
      "don",
      "t",
      "fix",
      "no5"
    ])
    assert.deepStrictEqual(words("Москва Ё हिन्दी"), ["москва", "е", "हिन्दी"])
    assert.deepStrictEqual(words("!!! … 🎉"), ["🎉"])
  })

  it("are pairs of characters in scripts without spaces, so that a search finds any part", () => {
    assert.deepStrictEqual(words("東京都 abc"), ["東京", "京都", "都", "abc"])
    assert.deepStrictEqual(shown("京都"), ["京都@1"])
    assert.deepStrictEqual(shown("東京都"), ["東京@1 京都@2"])
    assert.deepStrictEqual(shown("都"), ["都@1"])
    assert.deepStrictEqual(shown("東京abc"), ["東京@1 abc@3"])
  })
})

describe("a query", () => {
  it("has words, phrases, exclusions, tags, people and flags", () => {
    assert.deepStrictEqual(shown('Tea  "green Tea" -milk -"no sugar"'), [
      "tea@1",
      "green@1 tea@2",
      "-milk@1",
      "-no@1 sugar@2"
    ])
    assert.deepStrictEqual(shown("#Tea -#milk @Ann@rookery.example -@bob"), ["#tea", "-#milk", "@ann", "-@bob"])
    assert.deepStrictEqual(shown("from:Ann from:@bob@here -from:me from:@me has:link is:reply language:DE"), [
      "from ann",
      "from bob",
      "-from oneself",
      "from me",
      ":link",
      ":reply",
      ":lde"
    ])
    assert.deepStrictEqual(shown("has:wings a:b e-mail example.org"), [
      "has@1 wings@2",
      "a@1 b@2",
      "e@1 mail@2",
      "example@1 org@2"
    ])
    assert.deepStrictEqual(shown('"not closed'), ["not@1 closed@2"])
    assert.deepStrictEqual(shown('- "" !! \''), [])
  })

  it("finds an imported post by its original date", () => {
    const id = PastIds.make(3, 0)(Date.parse("2021-12-31T23:59:59.999Z"))
    const finds = (text: string): boolean => {
      const { above, below = Snowflake.idMax } = SearchQuery.parse(text)
      return above < id && id < below
    }
    const right = ["before:2022-01-01", "during:2021-12-31", "after:2021-12-30", "after:1960-01-01"]
    const wrong = ["before:2021-12-31", "after:2021-12-31", "during:2025-01-19", "after:2025-01-02"]
    assert.deepStrictEqual([...right, ...wrong].filter(finds), right)
  })

  it("reads days as people type them, and names those that are unclear", () => {
    const typed = [
      "٢٠٢٦-٠١-٣١",
      "۲۰۲۶/۱/۳۱",
      "٣١\u200f/١\u200f/٢٠٢٦",
      "２０２６－０１－３１",
      "２０２６／１／３１",
      "2026年1月31日",
      "2026/1/31",
      "31.1.2026",
      "31/01/2026",
      "1/31/2026"
    ]
    for (const day of typed) {
      assert.deepStrictEqual(SearchQuery.parse(`during:${day}`), SearchQuery.parse("during:2026-01-31"), day)
      assert.isUndefined(UnreadDays.firstIn(`tea during:${day} "before:1" before:noon`))
    }
    assert.deepStrictEqual(SearchQuery.parse("after:3.4.2026"), SearchQuery.parse("after:2026-04-03"))
    for (const day of ["3/4/2026", "2026-02-30", "31/1/26", "2026", "٢٠٢٦/١٣/١"]) {
      assert.strictEqual(UnreadDays.firstIn(`tea After：${day}`), day)
    }
  })

  it("has bounds from its dates, and can be empty", () => {
    const at = (day: string) => Snowflake.floorAt(Date.parse(`${day}T00:00:00Z`))
    assert.deepStrictEqual(SearchQuery.parse("before:2026-02-03 after:2026-01-31"), {
      terms: [],
      above: at("2026-02-01") - 1n,
      below: at("2026-02-03")
    })
    assert.deepStrictEqual(SearchQuery.parse("during:2026-01-31"), {
      terms: [],
      above: at("2026-01-31") - 1n,
      below: at("2026-02-01")
    })
    assert.isFalse(SearchQuery.isEmpty(SearchQuery.parse("during:2026-01-31")))
    assert.isTrue(SearchQuery.isEmpty(SearchQuery.parse(" - ")))
    assert.deepStrictEqual(shown("before:noon"), ["before@1 noon@2"])
  })
})

describe("slices of time", () => {
  const now = Snowflake.make(Date.UTC(2026, 10, 21), 3, 5)

  const isIn = (id: bigint, slice: IndexTerms.Slice) =>
    id > slice.above && id < slice.below && IndexTerms.timesOf(id).some((term) => slice.times.includes(term))

  it("contain each id between the bounds exactly once, in both directions, and have few time terms each", () => {
    const above = Snowflake.make(Date.UTC(2025, 2, 1), 0, 0)
    const all = [[...IndexTerms.downwards(above, now)], [...IndexTerms.upwards(above, now)]] as const
    const ids = [
      above + 1n,
      now - 1n,
      ...Array.from({ length: 500 }, (_, i) => above + (now - above) * BigInt(i + 1) / 501n)
    ]
    for (const slices of all) {
      assert.isBelow(slices.length, 30)
      for (const slice of slices) assert.isAtMost(slice.times.length, 65)
      for (const id of ids) assert.strictEqual(slices.filter((slice) => isIn(id, slice)).length, 1, String(id))
      for (const id of [above, now]) assert.isFalse(slices.some((slice) => isIn(id, slice)))
    }
  })

  it("have no gaps, and begin with the nearest one", () => {
    const down = [...IndexTerms.downwards(0n, now)]
    down.slice(1).forEach((slice, i) => assert.strictEqual(slice.below, down[i]!.above + 1n))
    assert.deepStrictEqual([down[0]!.below, down[down.length - 1]!.above], [now, 0n])
    const up = [...IndexTerms.upwards(0n, now)]
    up.slice(1).forEach((slice, i) => assert.strictEqual(slice.above, up[i]!.below - 1n))
    assert.deepStrictEqual([up[0]!.above, up[up.length - 1]!.below], [0n, now])
    assert.deepStrictEqual([...IndexTerms.downwards(now, now)], [])
  })
})

it("days begin and end at midnight in the time zone", () => {
  const days = [
    ["Pacific/Kiritimati", "2026-01-31", "2026-01-30T10:00Z", 24],
    ["Asia/Kathmandu", "2026-01-31", "2026-01-30T18:15Z", 24],
    ["Europe/Berlin", "2026-03-29", "2026-03-28T23:00Z", 23],
    ["Australia/Lord_Howe", "2026-04-05", "2026-04-04T13:00Z", 24.5],
    // Clocks skip midnight, and repeat the hour after it.
    ["America/Havana", "2026-03-08", "2026-03-08T05:00Z", 23],
    ["America/Havana", "2026-11-01", "2026-11-01T04:00Z", 25]
  ] as const
  for (const [zone, day, start, hours] of days) {
    const [from, to] = [0, hours].map((more) => PastIds.floorAt(Date.parse(start) + more * 3_600_000))
    const parse = (operator: string) => SearchQuery.parse(`${operator}:${day}`, zone)
    assert.deepStrictEqual(parse("during"), { terms: [], above: from - 1n, below: to }, `${zone} ${day}`)
    assert.deepStrictEqual([parse("before").below, parse("after").above], [from, to - 1n])
  }
})
