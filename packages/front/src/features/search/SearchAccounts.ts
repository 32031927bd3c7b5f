/**
 * Searches people by name. The exact username comes first, then exact display names, then followed accounts, then all
 * others. Each group is sorted by followers.
 */
import * as SearchText from "@rookery/domain/search/SearchText"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, personal, type Route, withRateClass } from "../../http/Route.ts"
import * as Rules from "../../read/Rules.ts"
import { localName } from "../accounts/AccountRoutes.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import { accountPage } from "../RouteSteps.ts"
import { foundMax, type SearchAndTrends } from "./SearchAndTrends.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "settings"> {
  readonly search: SearchStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

/** Longer search texts are cut to this number of characters. */
export const questionMax = 500

export interface NamesQuestion {
  readonly text: string
  /** Whether to search only accounts that the viewer follows. */
  readonly following: boolean
  readonly limit: number
  readonly offset: number
}

/** Returns matching ids in order, without duplicates. */
const candidates = (deps: Needs, viewer: Account | undefined, { following, text }: NamesQuestion) =>
  Effect.gen(function*() {
    const name = localName(text.replace("\uff20", "@"), hostOf(deps.settings.publicUrl))
    const words = SearchText.namesOf(name ?? text)
    const exactMatch = name === undefined ? undefined : yield* deps.accounts.byUsername(name)
    const followees = viewer === undefined ? [] : yield* deps.search.followees(viewer.id, words, foundMax)
    const all = following ? [] : yield* deps.searchAndTrends.accounts(words)
    // After an `@`, people type a username.
    const named = words.length === 0 || /^\s*[@\uff20]/.test(text)
      ? []
      : yield* deps.searchAndTrends.named(text.trim().replaceAll(/\s+/g, " "))
    const followed = new Set(followees)
    const first = exactMatch === undefined ? [] : [exactMatch.id]
    const exact = [...first, ...named.filter((id) => followed.has(id)), ...named]
    return [...new Set([...exact.filter((id) => !following || followed.has(id)), ...followees, ...all])]
  })

/** Returns the page after `offset`, counting only people that this viewer may find. */
export const namesPage = (deps: Needs, viewer: Account | undefined, question: NamesQuestion) =>
  Effect.flatMap(candidates(deps, viewer, question), (ids) => accountPage(deps, ids, viewer, question, Rules.isFound))

const decode = Input.decoder(Schema.Struct({
  ...Input.Offsets,
  q: Schema.optionalKey(Input.Text),
  following: Schema.optionalKey(Input.Flag),
  resolve: Schema.optionalKey(Input.Flag)
}))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    extra(
      withRateClass(
        "search",
        personal("GET", "/api/v1/accounts/search", "read:accounts", (request, me) =>
          Effect.gen(function*() {
            const input = yield* decode(request.fields)
            const question = {
              text: (input.q ?? "").slice(0, questionMax),
              following: input.following === true,
              ...Input.offsetBounds(input, 40, 80)
            }
            return Answer.json(yield* namesPage(deps, me, question))
          }))
      )
    ),
    {
      summary: "Search accounts by name",
      input: decode,
      fields: { following: "Only accounts that I follow" },
      required: ["q"],
      ignored: ["resolve"],
      answer: Output.list(AccountSchemas.Account)
    }
  )
]
