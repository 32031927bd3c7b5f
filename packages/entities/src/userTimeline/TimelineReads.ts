/**
 * Reads pages of home timelines: from memory if everything is there, otherwise after loading. Entries below the highest
 * floor come from the database.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TimelinePage from "@rookery/domain/timelines/TimelinePage"
import { feedCacheHits, pagesFromDatabase, pagesFromMemory, windowHits } from "@rookery/observe/Metrics"
import { homeReads } from "@rookery/observe/Vitals"
import * as PageBatch from "@rookery/protocol/PageBatch"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import * as FollowedTags from "../hashtags/FollowedTags.ts"
import type { Runtime } from "../Runtime.ts"
import * as FollowChanges from "./FollowChanges.ts"
import * as Residency from "./Residency.ts"
import type { ShardWindows } from "./ShardWindows.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"
import type { ResidentWindow } from "./UserTimelineState.ts"
import * as UserTimelineState from "./UserTimelineState.ts"

type Needs = Runtime & TimelineMemory

type ReadHomePage = TimelineStore["Service"]["homePage"]

/** Maximum requests of one message that wait for loads or for the database at the same time. */
const slowReadsMax = 64

/** How often a read is retried if its window is dropped during the load. */
const abandonedMax = 3

/** Reads the page from memory. Returns undefined if an evicted feed cache or a hashtag must be loaded first. */
const fromMemory = (
  runner: Needs,
  resident: ResidentWindow,
  request: PageBatch.PageRequest
): TimelinePage.MemoryPage | undefined => {
  if (UserTimelineState.evictedOf(resident, runner.pulled).length > 0) return undefined
  const sources = [resident.window]
  for (const { feedCache } of UserTimelineState.pulledOf(resident, runner.pulled)) {
    if (feedCache !== undefined) sources.push(feedCache)
  }
  feedCacheHits.value += sources.length - 1
  if (resident.tags.length > 0 && !FollowedTags.addSources(runner.followedTags, resident.tags, sources)) {
    return undefined
  }
  return TimelinePage.read(sources, request)
}

/** For a read whose sources were evicted again while it waited. */
const nothingInMemory: TimelinePage.MemoryPage = { entries: [], complete: false, floor: Snowflake.idMax }

/**
 * Reads the rest of a page from the database: the part below the floor, or the whole page if `minId` is below the
 * floor.
 */
const completeFrom = (
  readHomePage: ReadHomePage,
  { tags }: ResidentWindow,
  request: PageBatch.PageRequest,
  page: TimelinePage.MemoryPage
) => {
  const last = page.entries.at(-1)
  const below = request.minId > 0n ? request.maxId : last?.id ?? lowest(request.maxId, page.floor)
  pagesFromDatabase.value++
  return Effect.map(
    readHomePage(AccountId.make(request.reader), {
      maxId: below,
      sinceId: request.sinceId,
      minId: request.minId,
      limit: request.limit - page.entries.length,
      tags
    }),
    (rest): ReadonlyArray<TimelinePage.Entry> => [...page.entries, ...rest]
  )
}

const lowest = (maxId: bigint | undefined, floor: bigint): bigint =>
  maxId === undefined || floor < maxId ? floor : maxId

const ok = (entries: ReadonlyArray<TimelinePage.Entry>): PageBatch.PageAnswer => ({
  status: PageBatch.statuses.ok,
  entries
})

/** Loads the missing data, then reads the page. */
const readSlowly = (
  runner: Needs,
  shard: ShardWindows,
  readHomePage: ReadHomePage,
  request: PageBatch.PageRequest
): Effect.Effect<PageBatch.PageAnswer, UserTimelineState.LoadError> =>
  Effect.gen(function*() {
    const resident = Residency.touch(runner, shard, request.readerNo, request.reader)
    yield* Residency.ready(resident)
    yield* FollowChanges.backfillEvicted(runner, shard, resident)
    yield* FollowedTags.ensureLoaded(runner.followedTags, resident.tags)
    let page = fromMemory(runner, resident, request)
    if (page?.complete === false && resident.isPartial) {
      yield* Residency.extend(runner, shard, resident)
      page = fromMemory(runner, resident, request)
    }
    page ??= nothingInMemory
    return ok(page.complete ? page.entries : yield* completeFrom(readHomePage, resident, request, page))
  })

const isAbandoned = (error: unknown): boolean => error instanceof Residency.LoadAbandoned

const statusOf = (error: unknown): PageBatch.PageStatus =>
  typeof error === "object" && error !== null && "_tag" in error && error._tag === "NotFound"
    ? PageBatch.statuses.notFound
    : PageBatch.statuses.unavailable

const answerSlowly = (
  runner: Needs,
  shard: ShardWindows,
  readHomePage: ReadHomePage,
  request: PageBatch.PageRequest
) =>
  readSlowly(runner, shard, readHomePage, request).pipe(
    Effect.retry({ while: isAbandoned, times: abandonedMax }),
    Effect.catch((error) =>
      Effect.as(Effect.logDebug("a home timeline could not be read", error), {
        status: statusOf(error),
        entries: []
      })
    )
  )

const readAtOnce = (
  runner: Needs,
  shard: ShardWindows,
  request: PageBatch.PageRequest,
  isAfterLoad = false
): PageBatch.PageAnswer | undefined => {
  const resident = shard.byNo.get(request.readerNo)
  if (resident === undefined || resident.loading !== undefined || Residency.isOutdated(runner, resident)) {
    return undefined
  }
  if (!isAfterLoad) windowHits.value++
  Residency.noteRead(runner, resident)
  const page = fromMemory(runner, resident, request)
  if (page === undefined || !page.complete) return undefined
  pagesFromMemory.value++
  if (isAfterLoad) homeReads.withPostgres++
  else homeReads.fromMemory++
  return ok(page.entries)
}

/** Answers many reads, in order. If memory can answer all, it runs no Effect for each of them. */
export const readBatch = (
  runner: Needs,
  shard: ShardWindows,
  readHomePage: ReadHomePage,
  requests: ReadonlyArray<PageBatch.PageRequest>
): Effect.Effect<ReadonlyArray<PageBatch.PageAnswer>> =>
  Effect.suspend(() => {
    const answers = requests.map((request) => readAtOnce(runner, shard, request))
    if (!answers.includes(undefined)) return Effect.succeed(answers as Array<PageBatch.PageAnswer>)
    return Effect.forEach(
      requests,
      (request, index) => {
        const answer = answers[index]
        if (answer !== undefined) return Effect.succeed(answer)
        homeReads.withPostgres++
        return answerSlowly(runner, shard, readHomePage, request)
      },
      { concurrency: slowReadsMax }
    )
  })

const wrongRunner: PageBatch.PageAnswer = { status: PageBatch.statuses.wrongRunner, entries: [] }
const notInMemory: PageBatch.PageAnswer = { status: PageBatch.statuses.notInMemory, entries: [] }

/**
 * Answers reads for any shards on this runner, in order, from memory only. A read that has to wait would delay all
 * others.
 */
export const readMemory = (
  runner: Needs,
  shards: Uint32Array,
  requests: ReadonlyArray<PageBatch.PageRequest>,
  isAfterLoad: boolean
): Array<PageBatch.PageAnswer> =>
  requests.map((request, i) => {
    const shard = runner.shards.get(shards[i]!)
    return shard === undefined ? wrongRunner : readAtOnce(runner, shard, request, isAfterLoad) ?? notInMemory
  })

/**
 * Loads the readers' windows together. It ignores failures, since the front then asks the reader's own shard, which
 * reports them.
 */
export const loadWindows = (
  runner: Needs,
  shards: Uint32Array,
  requests: ReadonlyArray<PageBatch.PageRequest>
): Effect.Effect<void> =>
  Effect.suspend(() => {
    const windows = requests.flatMap(({ reader, readerNo }, i) => {
      const shard = runner.shards.get(shards[i]!)
      return shard === undefined ? [] : [Residency.touch(runner, shard, readerNo, reader)]
    })
    return Effect.forEach(windows, (resident) => Effect.ignore(Residency.ready(resident)), { discard: true })
  })
