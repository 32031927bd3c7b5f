/**
 * Adds to the viewer states the cards that show a post or an account of this server. Nothing of these is stored or
 * cached with the linking post, so they pass the rules for each viewer, and follow edits, deletions and suspensions.
 */
import * as Filters from "@rookery/domain/filters/Filters"
import type { LocalNo } from "@rookery/domain/ids/Ids"
import type { AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import * as JsonBytes from "../../read/json/JsonBytes.ts"
import * as Rules from "../../read/Rules.ts"
import { extend } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { FrontSettings } from "../../Settings.ts"
import type { Account } from "../auth/Identity.ts"
import * as FilterJson from "../filters/FilterJson.ts"
import * as PostFilters from "../filters/PostFilters.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import * as CardJson from "./CardJson.ts"

interface Needs extends Rules.Relations {
  readonly accounts: AccountStore["Service"]
  readonly hydration: Hydration
  readonly settings: FrontSettings
}

const makeNumbers = ({ accounts }: Needs) =>
  LoadingCache.make<string, LocalNo>({
    bytesMax: 1024 * 1024,
    sizeOf: () => 100,
    millis: 60_000,
    missingMillis: () => 10_000,
    batchMax: 10,
    loadsMax: 2,
    load: (names) =>
      Effect.map(
        Effect.forEach(names, (name) => accounts.byUsername(name)),
        (rows) => new Map(rows.flatMap((row, i) => row === undefined ? [] : [[names[i]!, row.no] as const]))
      )
  })

const isPlain = (item: Hydrated): boolean => (item.inner ?? item).rendered.liveCard === undefined

export const addTo = (others: ViewerStates, needs: Needs): Effect.Effect<ViewerStates> =>
  Effect.map(makeNumbers(needs), (numbers) => {
    const { hydration, settings } = needs

    const personNamed = Effect.fnUntraced(function*(viewer: Account | undefined, username: string) {
      const [no] = yield* numbers.all([username.toLowerCase()])
      const [person] = no === undefined ? [] : yield* hydration.accounts([no])
      if (person === undefined || person.row.disabledAt !== null || person.row.limited === true) return undefined
      return (yield* Rules.peopleFor(needs, viewer, [person.row], Rules.isListed)).length > 0 ? person : undefined
    })

    /**
     * The card's text passes the viewer's filters too. The page is chosen by now, and its context unknown. So only the
     * card goes, if it is hidden in every context. Otherwise `filtered` lets the client decide.
     */
    const withOwnCard = Effect.fnUntraced(
      function*(viewer: Account | undefined, item: Hydrated, author: AccountRow, linked?: Hydrated) {
        const addresses = linked === undefined ? settings : GroupMedia.addressesFor(settings, viewer, linked)
        const card = CardJson.ofOwn(author, linked?.rendered.post, settings, addresses)
        const json = JsonBytes.bytesOf(JSON.stringify(card))
        const fills = { card: () => json }
        const filters = viewer && (yield* needs.blocksAndMutes.of(viewer, () => [])).filters
        if (viewer === undefined || filters === undefined || author.id === viewer.id) return { fills }
        const matches = PostFilters.matchesOf(filters, viewer, item, [
          card.title,
          card.description,
          card.image_description
        ])
        if (matches.length === 0) return { fills }
        const filtered = FilterJson.results(item.rendered.id, Filters.toReport(matches))
        return Filters.hideEverywhere(matches) ? { filtered } : { fills, filtered }
      }
    )

    /** Returns undefined if the shared prefix is right for this viewer. */
    const stateOf = Effect.fnUntraced(function*(viewer: Account | undefined, item: Hydrated) {
      const { liveCard } = item.rendered
      if (liveCard === undefined || (liveCard.kind !== "creator" && settings.linkPreviews !== true)) return undefined
      if (liveCard.kind === "post") {
        const [linked] = yield* Rules.visible(needs, viewer, yield* hydration.posts([liveCard.id]), "offered", null)
        const shown = linked?.inner ?? linked
        return shown && (yield* withOwnCard(viewer, item, shown.author.row, shown))
      }
      const name = liveCard.kind === "creator" ? yield* hydration.currentName(liveCard.id) : liveCard.username
      const person = name ? yield* personNamed(viewer, name) : undefined
      if (liveCard.kind === "profile") return person && (yield* withOwnCard(viewer, item, person.row))
      return person?.row.id === liveCard.id ? { fills: { creator: () => person.json } } : undefined
    })

    const of: ViewerStates["of"] = (viewer, items, committed) =>
      items.every(isPlain) || WithoutDatabase.isActive() ?
        others.of(viewer, items, committed) :
        Effect.gen(function*() {
          const states = new Map(yield* others.of(viewer, items, committed))
          const posts = items.filter((item) => !isPlain(item)).map((item) => item.inner ?? item)
          // All at once, so that they share their queries.
          const added = yield* Effect.forEach(posts, (post) => stateOf(viewer, post), { concurrency: "unbounded" })
          posts.forEach(({ rendered: { id } }, i) => {
            if (added[i] !== undefined) extend(states, id, added[i])
          })
          return states
        })
    return { ...others, of }
  })
