/** Tells everybody whether the server is overloaded. */
import { Effect } from "effect"
import { levels, meanings } from "../../admission/Levels.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route, withRateClass } from "../../http/Route.ts"

type Needs = Pick<Deps, "overload">

const status = (deps: Needs) => route("GET", "/api/x/status", open, () =>
  Effect.sync(() => {
    const level = deps.overload.level()
    return Answer.json({ level, meaning: meanings[level] })
  }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  // It is as cheap as a health check, and is never refused either.
  documented(core(withRateClass("probe", status(deps))), {
    summary: "Whether the server is overloaded, and what does not work because of it",
    answer: Output.object({ level: Output.oneOf(levels), meaning: Output.about(Output.Text, "The same as a sentence") })
  })
]
