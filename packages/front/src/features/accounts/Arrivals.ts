/**
 * A new account reaches the other datacenters by gossip, a moment after its creation. A request that names its id waits
 * for that copy before its handler runs, and so never gets a 404 for an account that exists.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Effect, Schema, type Scope } from "effect"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import * as Waiting from "../../datacenters/Waiting.ts"
import type { Deps } from "../../Deps.ts"
import { unavailable } from "../../http/Errors.ts"
import * as Fields from "../../http/input/Fields.ts"
import type { Request, Route } from "../../http/Route.ts"
import type { Feature } from "../Feature.ts"

/** Older ids are not checked. Their accounts have arrived, unless a link between datacenters has been down since. */
const youngMillis = 3_600_000

/** Whether the account may be too new to be known in every datacenter. */
export const isYoung = (id: bigint): boolean => Snowflake.millisOf(id) > Date.now() - youngMillis

const idsMax = 100
const arrivedMax = 10_000

const Ids = Schema.Array(AccountId).check(Schema.isMaxLength(idsMax))

/** The answer has those of the accounts that exist. */
const question = { name: "own-accounts", request: Ids, answer: Ids }

const notYet = unavailable("This account is new, and cannot be reached from here yet. Try again shortly", 1)

/** Returns the function that finds the texts in a request to this route that may be the ids of accounts. */
const makeFinder = ({ pattern }: Route) => {
  const segments = pattern.split("/")
  const places = segments.flatMap((one, i) => one.startsWith(":") ? [`${segments[i - 1]}/${one}`] : [])
    .flatMap((pair, place) => pair === "accounts/:id" || pair.endsWith("/:account") ? [place] : [])
  const names = ["account_id", "account_ids", ...segments.includes("accounts") ? ["id", "to", "with"] : []]
  return ({ fields, params }: Request): ReadonlyArray<unknown> => [
    ...places.map((place) => params[place]),
    ...Fields.valuesOf(fields, names)
  ]
}

/** Returns the function that makes the routes of a feature wait. */
export const make = Effect.fnUntraced(function*(
  { accounts, hydration, remotePosts }: Pick<Deps, "accounts" | "hydration" | "remotePosts">
): Effect.fn.Return<(feature: Feature) => Feature, never, Scope.Scope> {
  if (!hydration.hasRemotePosts) return (feature) => feature
  const ask = yield* (yield* ScatterGather).share(question, accounts.existing)
  const arrived = new Map<AccountId, true>()

  const mayBeLate = (text: unknown): ReadonlyArray<AccountId> => {
    const parsed = typeof text === "string" ? Snowflake.parse(text) : undefined
    const id = parsed === undefined ? undefined : AccountId.make(parsed)
    return id !== undefined && isYoung(id) && remotePosts.isRemote(id) && !arrived.has(id) ? [id] : []
  }

  const absentAmong = (ids: ReadonlyArray<AccountId>) =>
    Effect.map(accounts.existing(ids), (here) => {
      for (const id of here) RecentKeys.put(arrived, id, true, arrivedMax)
      return ids.filter((id) => !here.includes(id))
    })

  const awaitAll = Effect.fnUntraced(function*(ids: ReadonlyArray<AccountId>) {
    const absent = yield* absentAmong(ids)
    if (absent.length === 0) return
    const { answers, missing } = yield* ask.owners(absent, (some) => some)
    if (missing.length > 0) return yield* Effect.fail(notYet)
    const late = answers.flatMap(({ answer }) => answer)
    const haveArrived = Waiting.until(Effect.map(absentAmong(late), ({ length }) => length === 0))
    // A busy runner may need longer than one wait.
    if (!(yield* Effect.repeat(haveArrived, { until: (have): boolean => have, times: 2 }))) {
      return yield* Effect.fail(notYet)
    }
  })

  const addTo = (route: Route): Route => {
    const find = makeFinder(route)
    return route.access.kind === "open" ? route : {
      ...route,
      handle: (request) => {
        const ids = find(request).slice(0, idsMax).flatMap(mayBeLate)
        return ids.length === 0 ? route.handle(request) : Effect.flatMap(awaitAll(ids), () => route.handle(request))
      }
    }
  }
  return ({ routes = [], ...rest }) => ({ ...rest, routes: routes.map(addTo) })
})
