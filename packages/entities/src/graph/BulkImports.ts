/**
 * Notices bulk imports, which write to the database without the actors. When the import version rises, the runner drops
 * its caches and reloads them on demand, and tells the fronts.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import type { ReadonlyFollowerCache } from "../author/FollowerCache.ts"
import type { PostInvalidations } from "../Invalidations.ts"
import type { Runtime } from "../Runtime.ts"
import * as PublicTimelineCache from "../timelines/PublicTimelineCache.ts"
import * as PulledAuthors from "../timelines/PulledAuthors.ts"
import * as Residency from "../userTimeline/Residency.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"
import type { GraphMemory } from "./SharedFollows.ts"

type Needs =
  & Runtime
  & ReadonlyTimelineMemory
  & GraphMemory
  & { readonly followerCache: ReadonlyFollowerCache }
  & Pick<PostInvalidations, "imported">

/** The import version rises with every batch. During a long import, caches are dropped this often, in milliseconds. */
const ongoingMillis = 10_000

/** Drops all caches. Windows of online readers are loaded again at once, others when they are read. */
const forgetAll = (runner: Needs): void => {
  runner.followerCache.raiseGeneration()
  runner.graph.lists.clear()
  PulledAuthors.dropFeedCaches(runner.pulled)
  PublicTimelineCache.clear(runner.followedTags.cache)
  for (const shard of runner.shards.values()) PublicTimelineCache.clear(shard.publicTimelines)
  Residency.reloadAll(runner)
}

/** Reads the import version before the runner serves anything, so that all later reads are at least as new. */
export const watch = (runner: Needs) =>
  Effect.gen(function*() {
    const { importVersion } = yield* AuthorStore
    let handled = yield* importVersion
    let latest = handled
    const everyMillis = runner.settings.importsIntervalMillis
    let handledAt = runner.now()

    const check = Effect.gen(function*() {
      const version = yield* importVersion
      const isSettled = version === latest
      latest = version
      if (version === handled) return undefined
      if (!isSettled && runner.now() - handledAt < ongoingMillis) return Jobs.after(everyMillis)
      handled = version
      handledAt = runner.now()
      forgetAll(runner)
      yield* runner.imported
      yield* Effect.logInfo(Logs.names.importSeen)
      return undefined
    })
    const failure = "could not check for bulk imports"
    yield* Jobs.start({ name: "bulk-imports", everyMillis, when: PendingWork.imports, failure }, check)
  })
