/**
 * Adds to the viewer states whether the viewer may quote each post, and what they see of the posts that it quotes. A
 * cached post has only the id of its quoted post, which passes the rules here, for each viewer and after every cache.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { audienceOf, type Hydrated, type Hydration } from "../../read/Hydration.ts"
import * as Presentation from "../../read/Presentation.ts"
import * as Rules from "../../read/Rules.ts"
import { extend, type ViewerStateByPost } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import * as QuoteJson from "./QuoteJson.ts"

interface Needs {
  readonly hydration: Pick<Hydration, "isUnavailable" | "posts">
  readonly relations: Rules.Relations
  readonly others: ViewerStates
}

/** A quoting post, and the quoted one if the viewer gets it. */
interface Resolved {
  readonly item: Hydrated
  readonly state: Quotes.QuoteState
  readonly quoted: Hydrated | undefined
}

const isPlain = (item: Hydrated): boolean => {
  const { rendered } = item.inner ?? item
  return rendered.quoteOf === null && rendered.quotePolicy === "public"
}

const resolve = Effect.fnUntraced(
  function*({ hydration, relations }: Needs, viewer: Account | undefined, quoting: ReadonlyArray<Hydrated>) {
    const ids = quoting.map(({ rendered }) => rendered.quoteOf!)
    const found = yield* hydration.posts(ids)
    const seen = yield* Rules.asQuoted(relations, viewer, quoting, found)
    return quoting.map((item, i): Resolved => {
      const [quoted, view] = [found[i], seen[i]]
      const missing = hydration.isUnavailable(ids[i]!) ? "unavailable" : "gone"
      const state = Quotes.stateOf({
        isRevoked: item.rendered.isQuoteRevoked,
        quoted: view === undefined ? missing : view.as === "hidden" ? "hidden" : "visible",
        blocks: view?.blocks === true,
        mutes: view?.as === "muted"
      })
      return { item, state, quoted: Quotes.showsPost(state) ? quoted : undefined }
    })
  }
)

/** Returns the posts that the viewer may quote, although strangers may not. */
const quotableAmong = (
  { blocksAndMutes }: Pick<Rules.Relations, "blocksAndMutes">,
  viewer: Account,
  posts: ReadonlyArray<Hydrated>
): Effect.Effect<ReadonlyArray<Hydrated>, StoreError> => {
  const limited = posts.filter(({ rendered }) => rendered.quotePolicy !== "public")
  const followees = limited.some(({ rendered }) => rendered.quotePolicy === "followers")
    ? blocksAndMutes.followees(viewer.id)
    : Effect.undefined
  return Effect.map(
    followees,
    (isFollowed) =>
      limited.filter((item) =>
        // The quote then goes to the same private group.
        Audience.isPrivateGroup(audienceOf(item)) ||
        Quotes.mayQuote(item.rendered.quotePolicy, item.rendered.visibility, {
          self: item.author.row.id === viewer.id,
          follows: isFollowed?.(item.author.row.id) === true
        })
      )
  )
}

/** `isNested`: the items are quoted posts themselves, so their own quotes are shallow. */
const statesOf = (
  deps: Needs,
  viewer: Account | undefined,
  items: ReadonlyArray<Hydrated>,
  isNested: boolean,
  committed?: ViewerStateByPost
): Effect.Effect<ViewerStateByPost, StoreError> =>
  items.every(isPlain) ? deps.others.of(viewer, items, committed) : Effect.gen(function*() {
    const states = new Map(yield* deps.others.of(viewer, items, committed))
    const posts = items.map((item) => item.inner ?? item)
    if (viewer !== undefined) {
      for (const post of yield* quotableAmong(deps.relations, viewer, posts)) {
        extend(states, post.rendered.id, { mayQuote: true })
      }
    }
    const quoting = posts.filter(({ rendered }) => rendered.quoteOf !== null)
    if (quoting.length === 0) return states
    const resolved = yield* resolve(deps, viewer, quoting)
    const shown = resolved.flatMap(({ quoted }) => quoted ?? [])
    const nested = isNested ? undefined : yield* statesOf(deps, viewer, shown, true)
    for (const { item, quoted, state } of resolved) {
      const json = nested === undefined
        ? QuoteJson.shallow(state, quoted?.rendered.id)
        : QuoteJson.whole(state, quoted && Presentation.one(quoted, nested, viewer === undefined))
      extend(states, item.rendered.id, { quote: { json }, ...quoted && { fills: QuoteJson.linkTo(quoted.rendered) } })
    }
    return states
  })

export const addTo = (
  others: ViewerStates,
  hydration: Needs["hydration"],
  relations: Rules.Relations
): ViewerStates => {
  const deps = { others, hydration, relations }
  return { of: (viewer, items, committed) => statesOf(deps, viewer, items, false, committed) }
}
