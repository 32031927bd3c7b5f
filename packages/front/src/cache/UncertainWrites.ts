/**
 * A like, bookmark or vote can commit although its request fails. Neither the bus nor the change log then has it, so
 * the front announces the post once the outcome is certain.
 */
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Cause, Effect, Predicate, type Scope } from "effect"
import type { Deps } from "../Deps.ts"
import { idIn } from "../features/RouteSteps.ts"
import type { Request, Route } from "../http/Route.ts"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import * as Invalidations from "./Invalidations.ts"
import { commitMillis } from "./Revalidation.ts"

interface Write {
  readonly post: bigint
  readonly account: bigint
  readonly failedAt: number
}

/** Further writes are left out. In a long outage, only the first ones have reached Postgres. */
const waitingMax = 10_000
const writesPerMessage = 500

const actsOnPost = ({ method, pattern }: Route): boolean =>
  method !== "GET" && (pattern.includes("/statuses/:id/") || pattern.includes("/polls/:id/"))

const isRefusal = (error: unknown): boolean => Predicate.hasProperty(error, "status") && Number(error.status) < 500

/** Returns a function that watches a route, if it acts on a post. */
export const start = (
  deps: Pick<Deps, "bus" | "hydration">
): Effect.Effect<(route: Route) => Route, never, Scope.Scope> => {
  const waiting: Array<Write> = []
  const note = (request: Request, cause: Cause.Cause<unknown>): Effect.Effect<void> => {
    const account = request.identity?.account?.id
    if (account === undefined || isRefusal(Cause.squash(cause)) || waiting.length >= waitingMax) return Effect.void
    // A request without a valid id has written nothing.
    return Effect.ignore(
      Effect.map(idIn(request), (post) => waiting.push({ post, account, failedAt: performance.now() }))
    )
  }
  const announce = Effect.gen(function*() {
    const due = waiting.slice(0, writesPerMessage).filter(({ failedAt }) => performance.now() - failedAt > commitMillis)
    if (due.length === 0 || WithoutDatabase.isActive()) return
    // An action on a repost applies to its original.
    const items = yield* deps.hydration.posts(due.map(({ post }) => post))
    yield* Invalidations.announce(deps, {
      _tag: "PostChanged",
      postIds: due.map(({ post }, i) => String(items[i]?.inner?.rendered.id ?? post)),
      by: due.map(({ account }) => String(account))
    })
    waiting.splice(0, due.length)
  })
  const watch = (route: Route): Route =>
    actsOnPost(route)
      ? { ...route, handle: (request) => Effect.onError(route.handle(request), (cause) => note(request, cause)) }
      : route
  return Effect.as(Jobs.start({ name: "uncertain-writes", everyMillis: 2_000 }, announce), watch)
}
