/** Describes the entities of FilterJson.ts. */
import { filterActions, filterContexts } from "@rookery/domain/filters/Filters"
import { about, entity, Flag, Id, list, object, oneOf, orNull, Text, Time } from "../../http/Output.ts"

export const FilterKeyword = entity("FilterKeyword", "A word or a phrase of a filter", () => ({
  id: Id,
  keyword: Text,
  whole_word: Flag
}))

export const FilterStatus = entity("FilterStatus", "A single post of a filter", () => ({ id: Id, status_id: Id }))

const scope = () => ({
  id: Id,
  context: about(list(oneOf(filterContexts)), "Where it applies"),
  expires_at: orNull(Time)
})

const outline = () => ({ ...scope(), title: Text, filter_action: oneOf(filterActions) })

export const Filter = entity("Filter", "Hides or covers posts for one reader", () => ({
  ...outline(),
  keywords: list(FilterKeyword),
  statuses: list(FilterStatus)
}))

export const FilterV1 = entity("FilterV1", "One keyword of a filter, for older clients", () => ({
  ...scope(),
  phrase: Text,
  whole_word: Flag,
  irreversible: about(Flag, "Whether posts are hidden instead of covered")
}))

export const FilterResult = entity("FilterResult", "Why a filter of the caller matches a post", () => ({
  filter: object(outline()),
  keyword_matches: orNull(list(Text)),
  status_matches: orNull(list(Id))
}))
