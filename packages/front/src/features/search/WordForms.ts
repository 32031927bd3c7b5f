/** Tells a client which words of a page to mark besides those of the query, since it has no stemmer. */
import * as PostText from "@rookery/domain/formatting/PostText"
import * as SearchQuery from "@rookery/domain/search/SearchQuery"
import * as Stems from "@rookery/domain/search/Stems"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"

export const formsOn = (
  search: SearchStore["Service"],
  query: string,
  page: ReadonlyArray<Hydrated>
): Effect.Effect<ReadonlyArray<string>, StoreError> => {
  const searched = SearchQuery.parseWithForms(query).terms.flatMap((term) =>
    term.kind === "from" || term.isNot ? [] : Stems.wordOf(term) ?? []
  )
  if (searched.length === 0 || page.length === 0) return Effect.succeed([])
  const posts = page.map(({ rendered: { post } }) => ({
    words: Stems.candidatesIn([PostText.wordsOf(post), post.spoiler, ...post.poll?.options ?? []].join("\n"), searched),
    language: post.language?.split("-", 1)[0]!.toLowerCase() ?? ""
  }))
  return search.formsIn(posts, searched)
}
