/**
 * Decides which responses say that they may lack something of another datacenter. One does if a question went
 * unanswered while it was made. A list also does while a datacenter is unavailable, since changes there do not arrive.
 */
import { Context, Effect, Schema } from "effect"
import * as Answer from "../http/Answer.ts"
import { ApiError, unavailable } from "../http/Errors.ts"
import type { Operation, Route } from "../http/Route.ts"
import type { Availability } from "./Availability.ts"

interface State {
  lacksSome: boolean
  among: "site" | "all"
}

const Current = Context.Reference<State | undefined>("@rookery/front/datacenters/PartialAnswers", {
  defaultValue: () => undefined
})

/** Marks the response to the current request. Outside a request it does nothing. */
export const note: Effect.Effect<void> = Current.useSync((current) => {
  if (current !== undefined) current.lacksSome = true
})

/** Says that the response to the current request has nothing of other sites anyway. */
export const onlyOfSite: Effect.Effect<void> = Current.useSync((current) => {
  if (current !== undefined) current.among = "site"
})

const declares = ({ doc }: Operation, header: string): boolean =>
  [doc?.answer ?? []].flat().some((one) => typeof one !== "string" && !Schema.isSchema(one) && one.headers?.[header])

/** All reads of the API, and the writes that say so with `Output.partial`. */
export const mayBePartial = (operation: Operation): boolean =>
  operation.pattern.startsWith("/api/") && operation.rateClass !== "probe" && operation.rateClass !== "stream" &&
  (operation.method === "GET" || declares(operation, "X-Rookery-Partial"))

const isList = (route: Route): boolean =>
  route.method === "GET" && (declares(route, "Link") || declares(route, "X-Rookery-Partial"))

const maybeElsewhere = unavailable("A datacenter that may have this cannot be reached: try again shortly", 1)

/** Applied to each route of a front that has other datacenters. Without an answer of one, a 404 would be a guess. */
export const mark = (availability: Availability) => (route: Route): Route => {
  if (!mayBePartial(route)) return route
  const needsAll = isList(route)
  const handle: Route["handle"] = (request) => {
    const current: State = { lacksSome: false, among: "all" }
    return Effect.mapBoth(Effect.provideService(route.handle(request), Current, current), {
      onSuccess: (answer) =>
        Answer.partial(answer, current.lacksSome || (needsAll && availability.lacksData(current.among))),
      onFailure: (error) =>
        current.lacksSome && error instanceof ApiError && error.status === 404 ? maybeElsewhere : error
    })
  }
  return { ...route, handle }
}
