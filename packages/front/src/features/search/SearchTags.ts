/**
 * Searches hashtags by their beginning. Results have the spelling with which people wrote them, since clients offer
 * them for completion.
 */
import * as HashtagScanner from "@rookery/domain/text/HashtagScanner"
import * as Letters from "@rookery/domain/text/Letters"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { SpelledTag } from "@rookery/store/search/SearchStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import { tagList } from "../RouteSteps.ts"
import type { SearchAndTrends } from "./SearchAndTrends.ts"

interface Needs extends Pick<Deps, "blocksAndMutes"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const otherCharacters = new RegExp(`[^${HashtagScanner.characters}]`, "gu")

/**
 * Reduces the search text to what a hashtag can begin with. Only a closed hashtag has spaces, so they give two
 * prefixes.
 */
const prefixesOf = (text: string): ReadonlyArray<string> => {
  if (/[@\uff20]/.test(text)) return []
  const words = Letters.tagKey(text).split(/\s+/)
    .map((word) => word.replaceAll(otherCharacters, ""))
    .filter((word) => word !== "")
  const prefixes = Letters.isAscii(text) ? [words.join("")] : [words.join(" "), words.join("")]
  return words.length === 0 ? [] : [...new Set(prefixes.map((prefix) => prefix.slice(0, HashtagScanner.lengthMax)))]
}

/**
 * Like `tagList`, with the names as people wrote them. `recent` has the spellings of tags that may not be indexed yet.
 */
export const spelledTagList = (
  deps: Needs,
  names: ReadonlyArray<string>,
  viewer: Account | undefined,
  recent: ReadonlyArray<SpelledTag> = []
) =>
  Effect.gen(function*() {
    const known = [...recent, ...(yield* deps.searchAndTrends.spellings(names))]
    const spellings = new Map(known.map(({ spelling, tag }) => [tag, spelling]))
    return (yield* tagList(deps, names, viewer)).map((tag) => ({ ...tag, name: spellings.get(tag.id) ?? tag.name }))
  })

/** Returns one page: an exact match first, then the most used hashtags, then new ones. */
export const tagsPage = (deps: Needs, viewer: Account | undefined, text: string, offset: number, limit: number) =>
  Effect.gen(function*() {
    const prefixes = prefixesOf(text)
    const indexed = (yield* Effect.forEach(prefixes, (prefix) => deps.searchAndTrends.tags(prefix))).flat()
    const recent = (yield* Effect.forEach(prefixes, (prefix) => deps.searchAndTrends.recentTags(prefix))).flat()
    const exact = prefixes.filter((prefix) => indexed.includes(prefix))
    const names = [...new Set([...exact, ...indexed, ...recent.map(({ tag }) => tag)])]
    return yield* spelledTagList(deps, names.slice(offset, offset + limit), viewer, recent)
  })
