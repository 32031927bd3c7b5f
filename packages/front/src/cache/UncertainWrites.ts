/**
 * A like, bookmark or vote can commit although its request fails. Neither the bus nor the change log then has it, so
 * the front announces the post once the outcome is certain. A vote in another datacenter's poll must also be fetched
 * from there.
 */
import { type AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { Cause, Effect, Predicate, type Scope } from "effect"
import type { Deps } from "../Deps.ts"
import * as UncertainVotes from "../features/polls/UncertainVotes.ts"
import { idIn } from "../features/RouteSteps.ts"
import type { Request, Route } from "../http/Route.ts"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import * as Invalidations from "./Invalidations.ts"
import { commitMillis } from "./Revalidation.ts"

interface Write {
  readonly post: bigint
  readonly account: AccountId
  readonly isVote: boolean
  readonly failedAt: number
}

/** Further writes are left out. In a long outage, only the first ones have reached Postgres. */
const waitingMax = 10_000
const writesPerMessage = 500

const actsOnPoll = ({ pattern }: Route): boolean => pattern.includes("/polls/:id/")

const actsOnPost = (route: Route): boolean =>
  route.method !== "GET" && (route.pattern.includes("/statuses/:id/") || actsOnPoll(route))

const isRefusal = (error: unknown): boolean => Predicate.hasProperty(error, "status") && Number(error.status) < 500

/** Returns a function that watches a route, if it acts on a post. */
export const start = Effect.fnUntraced(function*(
  deps: Pick<Deps, "bus" | "calls" | "hydration">
): Effect.fn.Return<(route: Route) => Route, never, Scope.Scope> {
  const noteVote = yield* UncertainVotes.start(deps)
  const waiting: Array<Write> = []
  const note = (route: Route, request: Request, cause: Cause.Cause<unknown>): Effect.Effect<void> => {
    const account = request.identity?.account?.id
    if (account === undefined || isRefusal(Cause.squash(cause)) || waiting.length >= waitingMax) return Effect.void
    // A request without a valid id has written nothing.
    return Effect.ignore(
      Effect.map(
        idIn(request),
        (post) => waiting.push({ post, account, isVote: actsOnPoll(route), failedAt: performance.now() })
      )
    )
  }
  const announce = Effect.gen(function*() {
    const due = waiting.slice(0, writesPerMessage).filter(({ failedAt }) => performance.now() - failedAt > commitMillis)
    if (due.length === 0 || WithoutDatabase.isActive()) return
    // An action on a repost applies to its original.
    const items = yield* deps.hydration.posts(due.map(({ post }) => post))
    const originals = due.map((write, i) => ({
      ...write,
      post: PostId.make(items[i]?.inner?.rendered.id ?? write.post)
    }))
    yield* Invalidations.announce(deps, {
      _tag: "PostChanged",
      postIds: originals.map(({ post }) => String(post)),
      by: due.map(({ account }) => String(account))
    })
    for (const write of originals) if (write.isVote) noteVote(write)
    waiting.splice(0, due.length)
  })
  const watch = (route: Route): Route =>
    actsOnPost(route)
      ? { ...route, handle: (request) => Effect.onError(route.handle(request), (cause) => note(route, request, cause)) }
      : route
  yield* Jobs.start({ name: "uncertain-writes", everyMillis: 2_000 }, announce)
  return watch
})
