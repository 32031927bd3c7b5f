import { assert, describe, it } from "@effect/vitest"
import * as Filters from "@rookery/domain/filters/Filters"
import * as Limits from "@rookery/domain/Limits"
import type { Account } from "../../../src/features/auth/Identity.ts"
import * as PostFilters from "../../../src/features/filters/PostFilters.ts"
import type { Hydrated } from "../../../src/read/Hydration.ts"

const filter = {
  expiresAt: null,
  contexts: ["home"],
  action: "hide",
  keywords: [{ keyword: "end", wholeWord: false }],
  posts: []
}
const matcher = Filters.compile([filter as unknown as Filters.Filter])

/** Whether the filter finds the last word of a picture's longest possible description. */
const findsEndAfter = (character: string): boolean => {
  const description = `${character.repeat(Limits.mediaDescriptionMax - 4)} end`
  const post = {
    rendered: { id: 1n, post: { text: "", spoiler: "", media: [{ description }] } },
    author: { row: { id: 2n } }
  }
  return PostFilters.matchesOf(matcher, { id: 3n } as Account, post as unknown as Hydrated).length > 0
}

describe("a filter", () => {
  it("reads the whole description of a picture, also in Korean, which folding makes three times as long", () => {
    assert.deepStrictEqual(["a", "한"].map(findsEndAfter), [true, true])
  })

  it("reads only the start of a description that folding makes huge", () => {
    assert.isFalse(findsEndAfter("\uFDFA"))
  })
})
