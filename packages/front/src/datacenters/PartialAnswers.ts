/** Decides which responses say that they may lack something of another datacenter. */
import { Context, Effect } from "effect"
import * as Answer from "../http/Answer.ts"
import type { Route } from "../http/Route.ts"

const Current = Context.Reference<{ lacksSome: boolean } | undefined>("@rookery/front/datacenters/PartialAnswers", {
  defaultValue: () => undefined
})

/** Marks the response to the current request. Outside a request it does nothing. */
export const note: Effect.Effect<void> = Current.useSync((current) => {
  if (current !== undefined) current.lacksSome = true
})

/** Applied to each route of a front that has other datacenters. */
export const mark = (route: Route): Route =>
  route.method !== "GET" ? route : {
    ...route,
    handle: (request) => {
      const current = { lacksSome: false }
      return Effect.map(
        Effect.provideService(route.handle(request), Current, current),
        (answer) => Answer.partial(answer, current.lacksSome)
      )
    }
  }
