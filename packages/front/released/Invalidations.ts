/** `Invalidations` for programs that were written against a release. */
import type { Bus } from "@rookery/bus/internal/Bus"
import type { Effect, Scope } from "effect"
import * as Invalidations from "../src/cache/Invalidations.ts"
import type { Deps } from "../src/Deps.ts"
import * as AccountChanges from "../src/features/accounts/AccountChanges.ts"
import * as AuthChanges from "../src/features/auth/AuthChanges.ts"
import * as FilterChanges from "../src/features/filters/FilterChanges.ts"
import type { ListCache } from "../src/features/lists/ListCache.ts"
import * as ListChanges from "../src/features/lists/ListChanges.ts"
import type { ListStreams } from "../src/features/lists/ListStreams.ts"
import * as PostChanges from "../src/features/posts/PostChanges.ts"
import * as RelationChanges from "../src/features/relations/RelationChanges.ts"
import * as StreamChanges from "../src/features/streaming/StreamChanges.ts"
import type { StreamCheck } from "../src/features/streaming/TokenRecheck.ts"
import type { AuthorPages } from "../src/features/timelines/AuthorPages.ts"
import * as TimelineChanges from "../src/features/timelines/TimelineChanges.ts"
import { interactions } from "./defaults/Defaults.ts"

/** @public */
export { announce, revalidateWhenProcessesEnd } from "../src/cache/Invalidations.ts"
/** @public */
export type { StreamCheck } from "../src/features/streaming/TokenRecheck.ts"

export interface InvalidationTargets extends Pick<Deps, "blocksAndMutes" | "hydration" | "tokens"> {
  readonly authorPages: AuthorPages
  readonly listFeeds: ListCache
  readonly listStreams: ListStreams
  readonly streams: StreamCheck
  readonly sendFiltersChanged: (account: bigint) => void
}

/** A program's own caches cannot update likes, so they drop the post. */
const withLikes = (hydration: Deps["hydration"]): Deps["hydration"] =>
  Object.create(hydration, { likesRose: { value: (id: bigint) => hydration.dropPost(id) } }) as Deps["hydration"]

/** @public */
export const listen = (bus: Bus["Service"], to: InvalidationTargets): Effect.Effect<void, never, Scope.Scope> =>
  Invalidations.listen(bus, [
    PostChanges.listener({ hydration: withLikes(to.hydration), interactions }),
    AccountChanges.listener(to),
    AuthChanges.listener(to),
    RelationChanges.listener(to),
    FilterChanges.listener(to),
    ListChanges.listener({ listCache: to.listFeeds }),
    TimelineChanges.listener(to),
    StreamChanges.listener({ check: to.streams, lists: to.listStreams, sendFiltersChanged: to.sendFiltersChanged })
  ])
