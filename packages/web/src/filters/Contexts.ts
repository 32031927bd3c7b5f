/**
 * Decides which of the reader's filters apply where a post stands. A post's `filtered` lists its matches for all
 * contexts, so ask this module instead of reading that field.
 */
import type { FilterAction, FilterContext } from "@rookery/domain/filters/Filters"
import { useContext } from "react"
import type { Post } from "../api/Api.ts"
import { MatchContext } from "../navigation/Page.ts"
import { type Kind, KindContext } from "../timelines/Kind.ts"

/** The kinds of timelines, and the names of routes, that each context stands for. The server hides by the same table. */
const places: Readonly<Record<FilterContext, { kinds: ReadonlyArray<Kind>; routes: ReadonlyArray<string> }>> = {
  home: { kinds: ["home", "list", "forYou"], routes: [] },
  notifications: { kinds: [], routes: ["notifications", "notification-requests", "message-requests"] },
  public: { kinds: ["public", "tag", "link", "popular", "community"], routes: ["quotes"] },
  thread: { kinds: [], routes: ["post"] },
  account: { kinds: ["account", "group"], routes: ["profile", "group"] }
}

const contexts = Object.keys(places) as ReadonlyArray<FilterContext>

/** One page can have timelines of several kinds, so the kind counts before the route. */
export const contextOf = (kind: Kind | undefined, route = ""): FilterContext | undefined =>
  contexts.find((one) => kind === undefined ? places[one].routes.includes(route) : places[one].kinds.includes(kind))

/** A post that the server sends although a filter hides it, such as an opened one, stands behind a warning too. */
export const covering: ReadonlyArray<FilterAction> = ["warn", "hide"]

/**
 * Returns the title of a filter that does one of `actions` to the post in this context. A place without a context, such
 * as search, bookmarks or a chat, covers only what the reader has filtered in every context.
 */
export const filterOf = (
  { filtered = [] }: Partial<Pick<Post, "filtered">>,
  context: FilterContext | undefined,
  actions: ReadonlyArray<FilterAction>
): string | undefined => {
  const found = (context === undefined ? contexts : [context]).map((one) =>
    filtered.find(({ filter }) => actions.includes(filter.filterAction) && filter.context.includes(one))
  )
  return found.includes(undefined) ? undefined : found[0]!.filter.title
}

/** `filterOf` for the place where the component stands. */
export const useFilter = (
  post: Partial<Pick<Post, "filtered" | "inReplyToId">> | null | undefined,
  actions = covering
): string | undefined => {
  const [kind, match] = [useContext(KindContext), useContext(MatchContext)]
  // A group's page shows replies as parts of their threads.
  const context = kind === "group" && post?.inReplyToId ? "thread" : contextOf(kind, match?.route.name)
  return filterOf(post ?? {}, context, actions)
}
