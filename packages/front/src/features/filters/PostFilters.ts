/**
 * Applies a viewer's filters (domain/filters/Filters.ts) to posts. The viewer's own posts are never filtered. For a
 * repost, the reposted post counts.
 *
 * Fronts apply filters after all caches. They also remove posts with the action `hide`, since older clients do not know
 * `filtered` and expect this of `irreversible` filters. An edit is sent even if the post now matches: the client may
 * show the old text, and `filtered` tells it to hide the post.
 */
import * as Filters from "@rookery/domain/filters/Filters"
import * as WrittenTexts from "@rookery/domain/filters/WrittenTexts"
import * as Links from "@rookery/domain/links/Links"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post } from "@rookery/domain/posts/Post"
import type { DisplayContext } from "@rookery/domain/posts/VisibilityRules"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"

/**
 * The default filter context for each kind of page. Null: filters hide nothing, because the viewer opened the post
 * itself.
 */
export const usualContexts: Readonly<Record<DisplayContext, Filters.FilterContext | null>> = {
  named: null,
  profile: "account",
  offered: "public",
  home: "home",
  list: "home"
}

/** Texts of posts as filters need them. All viewers of a live event share one entry, and so do all steps of a read. */
const texts = new WeakMap<Hydrated, string>()

const cardTextsOf = (post: Post): ReadonlyArray<string> => {
  const card = post.parts === undefined ? undefined : Parts.read(post.parts).card
  return card === undefined || Links.targetOf(post, card) === undefined
    ? []
    : [card.title, card.description, card.siteName, card.authorName, card.picture?.description ?? ""].map(
      WrittenTexts.shortened
    )
}

const textOf = (item: Hydrated): string => {
  const known = texts.get(item)
  if (known !== undefined) return known
  const { post } = item.rendered
  const made = WrittenTexts.of(post, cardTextsOf(post))
  texts.set(item, made)
  return made
}

/** Returns the filters that match a post. `liveCard` has the texts of a card that was made for this viewer. */
export const matchesOf = (
  matcher: Filters.FilterMatcher,
  viewer: Account,
  item: Hydrated,
  liveCard?: ReadonlyArray<string>
): ReadonlyArray<Filters.FilterMatch> => {
  const shown = item.inner ?? item
  if (shown.author.row.id === viewer.id) return []
  const text = liveCard === undefined ? textOf(shown) : WrittenTexts.of(shown.rendered.post, liveCard)
  return Filters.matchesOf(matcher, String(shown.rendered.id), text, Date.now())
}

/** Whether the viewer's filters hide the post on pages of this kind. */
export const isHidden = (
  matcher: Filters.FilterMatcher | undefined,
  viewer: Account | undefined,
  item: Hydrated,
  context: Filters.FilterContext | null
): boolean =>
  matcher !== undefined && viewer !== undefined && context !== null && matcher.hiding.has(context) &&
  matchesOf(matcher, viewer, item).some((match) => Filters.hides(match, context))

/**
 * Returns what the viewer's filters do to a hashtag or a link with these texts. Such an entity has no `filtered` by
 * which a client could cover it, so a warning hides it too.
 */
export const actionOn = (
  matcher: Filters.FilterMatcher | undefined,
  context: Filters.FilterContext,
  texts: ReadonlyArray<string>
): "hide" | "blur" | undefined => {
  if (matcher === undefined) return undefined
  const matches = Filters.matchesOf(matcher, "", Filters.textOf(texts), Date.now())
    .filter(({ filter }) => filter.contexts.includes(context))
  return matches.length === 0 ? undefined : matches.every(({ filter }) => filter.action === "blur") ? "blur" : "hide"
}

/** The `filtered` of a `Status`. */
export interface WithMatches {
  readonly filtered?: ReadonlyArray<{
    readonly filter: { readonly title: string; readonly filter_action: string; readonly context: ReadonlyArray<string> }
  }>
}

/** The title of the filter that covers a post in a mail or a push message. Hidden posts have been left out before. */
export const coveringFilter = ({ filtered }: WithMatches, context: Filters.FilterContext): string | undefined =>
  filtered?.find(({ filter }) => filter.filter_action === "warn" && filter.context.includes(context))?.filter.title
