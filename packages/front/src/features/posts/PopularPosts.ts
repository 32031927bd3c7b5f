/**
 * Finds the post that somebody likes or votes on. Caches it for a second, since many people may do so at the same time.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"

type Needs = Pick<Deps, "blocksAndMutes" | "follows" | "reader">

export interface PopularPosts {
  /** Returns the status in the path; 404 if the caller may not see it. For a repost, this is the reposted status. */
  readonly targetOf: (request: Request, me: Account) => Effect.Effect<Hydrated, ApiError | StoreError>
  /** The same for a new like or vote: 403 if its group does not allow that to the caller. */
  readonly toReactTo: PopularPosts["targetOf"]
}

/**
 * How long a post is cached, in milliseconds. Every vote, reaction and reply drops the post from the other caches,
 * so a popular post would be read again for each of them. The old copy only serves to check visibility, which hardly
 * ever changes. The answer is checked again.
 */
const cachedMillis = 1_000
const cachedMax = 1_000

interface CachedPost {
  readonly item: Hydrated
  readonly until: number
}

export const ifVisible = (deps: Needs, me: Account, item: Hydrated): Effect.Effect<Hydrated, ApiError | StoreError> =>
  Effect.flatMap(
    Rules.visible(deps, me, [item], "named"),
    ([shown]) => shown === undefined ? Effect.fail(notFound()) : Effect.succeed(shown)
  )

export const make = (deps: Needs): PopularPosts => {
  const known = new Map<bigint, CachedPost>()
  const remember = (id: bigint, item: Hydrated): void =>
    RecentKeys.put(known, id, { item, until: performance.now() + cachedMillis }, cachedMax)
  const itemOf = (id: PostId, me: Account): Effect.Effect<Hydrated, ApiError | StoreError> =>
    Effect.suspend(() => {
      const found = known.get(id)
      if (found !== undefined && found.until > performance.now()) return ifVisible(deps, me, found.item)
      known.delete(id)
      return Effect.tap(deps.reader.toActOn(me, id), (item) => Effect.sync(() => remember(id, item)))
    })
  const allowed = (me: Account, item: Hydrated): Effect.Effect<Hydrated, ApiError | StoreError> =>
    item.group === undefined ? Effect.succeed(item) : Effect.as(deps.reader.checkAct(me, item), item)
  return {
    targetOf: (request, me) =>
      Effect.flatMap(
        Input.postId(request.params[0]!),
        (id) => Effect.map(itemOf(id, me), (item) => item.inner ?? item)
      ),
    toReactTo: (request, me) =>
      Effect.flatMap(
        Input.postId(request.params[0]!),
        (id) => Effect.flatMap(itemOf(id, me), (item) => allowed(me, item.inner ?? item))
      )
  }
}
