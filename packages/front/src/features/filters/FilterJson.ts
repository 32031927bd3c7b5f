/** Filters as clients see them, in both versions of the API. */
import type { Filter, FilteredPost, FilterKeyword, FilterMatch } from "@rookery/domain/filters/Filters"
import type { None } from "../../http/json/Mismatches.ts"
import type { StatusMismatches } from "../posts/PostSchemas.ts"

const expiry = ({ expiresAt }: Filter): string | null => expiresAt === null ? null : new Date(expiresAt).toISOString()

export const keywordEntity = ({ id, keyword, wholeWord }: FilterKeyword) => ({ id, keyword, whole_word: wholeWord })

export const postEntity = ({ id, postId }: FilteredPost) => ({ id, status_id: postId })

/** The `Filter` entity without its keywords and posts. */
const outline = (filter: Filter) => ({
  id: filter.id,
  title: filter.title,
  context: filter.contexts,
  expires_at: expiry(filter),
  filter_action: filter.action
})

export const entity = (filter: Filter) => ({
  ...outline(filter),
  keywords: filter.keywords.map(keywordEntity),
  statuses: filter.posts.map(postEntity)
})

/** The `V1::Filter` entity: one keyword of a filter. */
export const v1Entity = (filter: Filter, { id, keyword, wholeWord }: FilterKeyword) => ({
  id,
  phrase: keyword,
  context: filter.contexts,
  whole_word: wholeWord,
  expires_at: expiry(filter),
  irreversible: filter.action === "hide"
})

const resultOf = (postId: bigint, { filter, isNamed, keywords }: FilterMatch) => ({
  filter: outline(filter),
  keyword_matches: keywords.length === 0 ? null : keywords,
  status_matches: isNamed ? [String(postId)] : null
})

type _Checked = None<StatusMismatches<{ filtered: Array<ReturnType<typeof resultOf>> }>>

/** The `FilterResult` entities of one post, as JSON without the brackets of the list. */
export const results = (postId: bigint, matches: ReadonlyArray<FilterMatch>): Buffer =>
  Buffer.from(JSON.stringify(matches.map((match) => resultOf(postId, match))).slice(1, -1))
