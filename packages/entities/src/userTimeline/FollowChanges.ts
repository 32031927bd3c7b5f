/** Applies follows, unfollows, blocks and mutes to the reader's window in memory, and adds posts that it lacks. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { feedCacheLoads } from "@rookery/observe/Metrics"
import type { ModeRow } from "@rookery/store/author/AuthorStore"
import type { EdgeRow } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as SessionState from "../session/SessionState.ts"
import * as PulledAuthors from "../timelines/PulledAuthors.ts"
import * as PendingLiveEvents from "./PendingLiveEvents.ts"
import * as Residency from "./Residency.ts"
import * as ShardWindows from "./ShardWindows.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"
import type { ResidentWindow } from "./UserTimelineState.ts"
import * as UserTimelineState from "./UserTimelineState.ts"

type Needs = Runtime & TimelineMemory

export interface FollowChange {
  readonly readerNo: number
  readonly followVersion: number
  readonly followeeNo: number
  readonly followee: bigint
  readonly following: boolean
}

type BackfillError = UserTimelineState.LoadError

type NewestOf = TimelineStore["Service"]["newestOf"]

/**
 * Adds a followee's posts to a window. If the list was cut off at `limit`, the window's floor rises to the oldest post
 * in it.
 */
const fill = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow,
  authorNo: number,
  ids: ReadonlyArray<bigint>,
  limit: number
): void => {
  if (resident.followees === undefined || !UserTimelineState.accepts(resident, authorNo)) return
  const taken = ids.filter((id) => UserTimelineState.deliver(resident, Snowflake.high(id), Snowflake.low(id), authorNo))
  if (SessionState.isOnline(shard.sessions, resident.readerNo)) {
    PendingLiveEvents.add(shard.pendingEvents, resident.readerNo, taken, runner.now())
  }
  const oldest = ids.at(-1)
  if (ids.length === limit && oldest !== undefined) UserTimelineState.raiseFloor(resident, oldest)
}

/** Reads the followee's newest posts into the reader's window, if it is resident. */
export const backfill = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  newestOf: NewestOf,
  readerNo: number,
  followee: { readonly no: number; readonly id: bigint },
  mode: ModeRow | undefined
): Effect.Effect<void, BackfillError> =>
  Effect.gen(function*() {
    if (mode !== undefined && mode.mode !== "push") PulledAuthors.enter(runner.pulled, mode)
    const resident = shard.byNo.get(readerNo)
    if (resident === undefined) return
    yield* Residency.ready(resident)
    const author = AccountId.make(followee.id)
    const limit = runner.settings.windowEntriesMax
    const newest = yield* newestOf([{ author, since: UserTimelineState.floorOf(resident.window) }], limit)
    fill(runner, shard, resident, followee.no, newest.get(author) ?? [], limit)
  })

/**
 * Backfills a window that has taken the version of a change already. A repeat of the change would be ignored, so after
 * a failure the window loads again.
 */
const backfillOrReload = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  newestOf: NewestOf,
  resident: ResidentWindow,
  followee: { readonly no: number; readonly id: bigint }
): Effect.Effect<void, BackfillError> => {
  UserTimelineState.beginBackfill(resident)
  return Effect.onExit(
    backfill(runner, shard, newestOf, resident.readerNo, followee, undefined),
    (exit) =>
      Effect.sync(() => {
        UserTimelineState.endBackfill(resident)
        if (exit._tag === "Failure" && shard.byNo.get(resident.readerNo) === resident) {
          Residency.reload(runner, shard, resident)
        }
      })
  )
}

/** Reads the posts of evicted feed caches into a loaded window, in one statement. */
export const backfillEvicted = Effect.fnUntraced(function*(
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow
): Effect.fn.Return<void, StoreError> {
  const { evictions } = runner.pulled
  const evicted = UserTimelineState.evictedOf(resident, runner.pulled)
  if (evicted.length === 0) return
  const since = UserTimelineState.floorOf(resident.window)
  const limit = runner.settings.loadPostsPerAuthorMax
  const wanted = evicted.map(({ author, authorNo }) => ({ author: AccountId.make(author), authorNo, since }))
  const newest = yield* runner.loader.newestOf(wanted, limit)
  feedCacheLoads.value += evicted.length
  for (const { author, authorNo } of wanted) fill(runner, shard, resident, authorNo, newest.get(author) ?? [], limit)
  // An extension that has begun earlier may lack the older of these posts.
  const mayReachFurther = resident.latePosts !== undefined || UserTimelineState.floorOf(resident.window) < since
  if (!mayReachFurther) UserTimelineState.coverEvictions(resident, evictions)
})

/**
 * Returns the window if this change is the next one for it. After a gap, the window is dropped and loads again with the
 * whole follow set.
 */
const inOrder = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  change: { readonly readerNo: number; readonly followVersion: number }
): ResidentWindow | undefined => {
  const resident = shard.byNo.get(change.readerNo)
  if (resident === undefined) return undefined
  if (resident.followees === undefined) {
    UserTimelineState.requireFollowVersion(resident, change.followVersion)
    return undefined
  }
  if (change.followVersion <= resident.followVersion) return undefined
  if (change.followVersion !== resident.followVersion + 1) {
    Residency.reload(runner, shard, resident)
    return undefined
  }
  UserTimelineState.setFollowVersion(resident, change.followVersion)
  return resident
}

/**
 * Loads the reader's window again if it lacks a committed change. That happens when Postgres commits, but its answer is
 * lost.
 */
export const reloadIfBehind = (runner: Needs, { followerNo, followerShard, followVersion }: EdgeRow): void => {
  const shard = runner.shards.get(followerShard)
  const resident = shard?.byNo.get(followerNo)
  if (shard === undefined || resident === undefined) return
  if (resident.followees === undefined) UserTimelineState.requireFollowVersion(resident, followVersion)
  else if (resident.followVersion < followVersion) Residency.reload(runner, shard, resident)
}

export interface RelationChange {
  readonly readerNo: number
  readonly followVersion: number
  readonly otherNo: number
  readonly other: bigint
  readonly following: boolean
  readonly hidden: boolean
  readonly hiddenMillis: number | null
}

/**
 * Applies the reader's current relation to another account: whether they follow it, and whether its posts are hidden.
 */
export const applyRelation = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  newestOf: NewestOf,
  change: RelationChange
): Effect.Effect<void, BackfillError> =>
  Effect.suspend(() => {
    const resident = inOrder(runner, shard, change)
    if (resident === undefined) return Effect.void
    const { otherNo } = change
    const accepted = UserTimelineState.accepts(resident, otherNo)
    ShardWindows.setFollow(shard, resident, otherNo, change.following)
    if (change.hidden) {
      UserTimelineState.hide(resident, otherNo)
      Residency.hideUntil(runner, resident, change.hiddenMillis)
      return Effect.void
    }
    UserTimelineState.unhide(resident, otherNo)
    if (accepted || !UserTimelineState.accepts(resident, otherNo)) return Effect.void
    return backfillOrReload(runner, shard, newestOf, resident, { no: otherNo, id: change.other })
  })

/** Applies a follow or an unfollow, in order of version. */
export const apply = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  newestOf: NewestOf,
  change: FollowChange
): Effect.Effect<void, BackfillError> =>
  Effect.suspend(() => {
    const resident = inOrder(runner, shard, change)
    if (resident === undefined) return Effect.void
    ShardWindows.setFollow(shard, resident, change.followeeNo, change.following)
    if (!change.following) return Effect.void
    return backfillOrReload(runner, shard, newestOf, resident, { no: change.followeeNo, id: change.followee })
  })
