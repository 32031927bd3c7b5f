/**
 * Loads the contents of remote posts, from the local cache or from the owner. Parallel requests for the same post reach
 * the owner once.
 *
 * If the owner cannot answer now, the result is `later`. An owner that is known to be unreachable causes no wait.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Metrics from "@rookery/observe/Metrics"
import * as Waits from "@rookery/observe/slow/Waits"
import * as Batcher from "@rookery/protocol/Batcher"
import type { StoreError } from "@rookery/store/StoreError"
import { type Cause, Data, Deferred, Effect, type Scope } from "effect"
import type { ApplyListener } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import { withoutWaiting } from "../gossip/GossipTypes.ts"
import * as OwnerRequests from "../gossip/OwnerRequests.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import type { AskError } from "../links/DatacenterLinks.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import { nameOf } from "../Topology.ts"
import type { PostContent } from "./PostContent.ts"
import { type CachedContent, saveCopies } from "./RemotePostCache.ts"

class UnreadableAnswer
  extends Data.TaggedError("UnreadableAnswer")<{ readonly message: string; readonly cause: unknown }>
{}

export type AskOwnerError = AskError | UnreadableAnswer | StoreError

export type Fetched = CachedContent | "later"

export interface Fetcher {
  /** Returns one result for each wanted post, in order. Never fails. The time is limited by the request's timeout. */
  readonly fetch: (origin: number, wants: ReadonlyArray<PostContentCodec.Want>) => Effect.Effect<ReadonlyArray<Fetched>>
  /** Stores the row of a post from its encoded changes. */
  readonly keep: (origin: number, id: PostId, changes: Uint8Array) => Effect.Effect<void, UnreadableAnswer | StoreError>
}

const kind = { name: ReplicationRequests.names.content, readsFrom: "runners" } as const
const questionsAtOnce = 4
const waitingMax = 5_000

/** Whether the cached copy is at least as new as the version that the caller wants. */
const isEnough = (copy: CachedContent | undefined, want: PostContentCodec.Want): copy is CachedContent =>
  copy !== undefined && (copy === "missing" || copy.version >= want.version)

const ask = (context: GossipContext, origin: number, wants: ReadonlyArray<PostContentCodec.Want>, isForWrite = false) =>
  DatacenterCalls.send(context, origin, isForWrite ? { name: kind.name } : kind, PostContentCodec.encodeWants(wants))
    .pipe(
      Effect.flatMap((data) =>
        Effect.try({
          try: () => PostContentCodec.decodeOwnerAnswer(context.datacenters, origin, data),
          catch: (error) => new UnreadableAnswer({ message: String(error), cause: error })
        })
      )
    )

/**
 * Returns the content of a post with its author, without using or filling a cache. No post has the version 0. A write
 * depends on it, so it tries during an outage too.
 */
export const current = (context: GossipContext, origin: number, id: PostId) =>
  Effect.map(ask(context, origin, [{ id, version: 0 }], true), ({ answer, changes }) => {
    const content = answer.contents.find((one) => one.id === id)
    const post = changes._tag === "Refused" ? undefined : changes.changes.find((change) => change._tag === "Post")
    return content && post && { ...content, author: post.author }
  })

/**
 * Applies the changes in an owner's answer: missed announcements, and edits and deletions that have not arrived yet.
 * Returns the posts that wait for the owner's restrictions.
 */
const applyOwnerChanges = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number,
  answered: ReturnType<typeof PostContentCodec.decodeOwnerAnswer>["changes"]
) =>
  Effect.gen(function*() {
    if (answered._tag === "Refused") {
      yield* Effect.logWarning(`${nameOf(context, origin)} sent records that it may not send: ${answered.reason}`)
      return []
    }
    if (answered.changes.length === 0) return []
    const applied = yield* context.gossip.apply(origin, answered.changes, true)
    // A post is shown only if the profile of its author is known.
    if (applied.unknownAccounts.length > 0) {
      yield* Effect.ignore(OwnerRequests.accounts(context, listener, applied.unknownAccounts))
    }
    yield* listener.onApplied(answered.changes, applied)
    return [...applied.waiting ?? []].flatMap((change) => change._tag === "Post" ? [change.id] : [])
  })

interface OwnerAnswer {
  readonly contents: ReadonlyMap<PostId, PostContent>
  /** Posts that the owner does not have, or does not show to this datacenter. */
  readonly missing: ReadonlyArray<PostId>
  /** Posts that did not fit into the answer, or that wait for the owner's restrictions. */
  readonly later: ReadonlySet<PostId>
}

/**
 * Requests the posts from the owner, at most `PostContentCodec.wantsMax` at a time. Also applies the changes in the
 * response.
 */
export const askOwner = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number,
  wants: ReadonlyArray<PostContentCodec.Want>
): Effect.Effect<OwnerAnswer, AskOwnerError> =>
  Effect.gen(function*() {
    const { answer, changes } = yield* ask(context, origin, wants)
    const later = new Set([...answer.later, ...yield* applyOwnerChanges(context, listener, origin, changes)])
    // Ignore posts that were not requested. Another datacenter may own such posts.
    const wanted = new Set(wants.map(({ id }) => id))
    const usable = answer.contents.filter(({ id }) => wanted.has(id) && !later.has(id))
    const contents = new Map(usable.map((content) => [content.id, content]))
    const missing = [...wanted].filter((id) => !contents.has(id) && !later.has(id))
    const count = (result: string, n: number) =>
      void (Metrics.remoteContentFetches.at(nameOf(context, origin), result).value += n)
    count("told", contents.size)
    count("missing", missing.length)
    return { contents, missing, later }
  })

/** Requests the posts from their owner, and caches the answer. */
const askAll = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number,
  wants: ReadonlyArray<PostContentCodec.Want>
) =>
  Effect.gen(function*() {
    const { contents, later, missing } = yield* askOwner(context, listener, origin, wants)
    yield* saveCopies(context.copies, context.settings.copyAgeMillis, [...contents.values()], missing)
    return wants.map(({ id }): Fetched => contents.get(id) ?? (later.has(id) ? "later" : "missing"))
  })

const makeSend = (context: GossipContext, listener: ApplyListener) => {
  const askOrLater = (origin: number, wants: ReadonlyArray<PostContentCodec.Want>) =>
    Effect.catch(askAll(context, listener, origin, wants), (error) => {
      Metrics.remoteContentFetches.at(nameOf(context, origin), "later").value += wants.length
      const log = Effect.logDebug(`contents of ${nameOf(context, origin)} are not available now`, error)
      return Effect.as(log, wants.map((): Fetched => "later"))
    })
  return (origin: number, wants: ReadonlyArray<PostContentCodec.Want>): Effect.Effect<ReadonlyArray<Fetched>> =>
    Effect.gen(function*() {
      const known = yield* Effect.catch(
        context.copies.get(wants.map(({ id }) => id)),
        () => Effect.succeed(new Map<PostId, CachedContent>())
      )
      const rest = wants.filter((want) => !isEnough(known.get(want.id), want))
      const answered = rest.length === 0 ? [] : yield* askOrLater(origin, rest)
      const byId = new Map(rest.map(({ id }, i) => [id, answered[i]!]))
      return wants.map(({ id }) => byId.get(id) ?? known.get(id)!)
    })
}

interface Pending {
  readonly version: number
  readonly result: Deferred.Deferred<Fetched>
}

export const make = (context: GossipContext, listener: ApplyListener): Effect.Effect<Fetcher, never, Scope.Scope> =>
  Effect.gen(function*() {
    const questions = yield* Batcher.makeKeyed<number, PostContentCodec.Want, Fetched, "full">({
      inFlightMax: questionsAtOnce,
      batchMax: PostContentCodec.wantsMax,
      limit: { waitingMax, full: () => "full" },
      send: makeSend(context, listener)
    })
    // Also after a defect, or at the end of the scope. Otherwise callers would wait forever.
    const later = (cause: Cause.Cause<"full">) =>
      Effect.as(Effect.logDebug("contents cannot be fetched now", cause), "later" as const)
    const pending = new Map<PostId, Pending>()
    const begin = (origin: number, want: PostContentCodec.Want): Effect.Effect<Fetched> => {
      const own: Pending = { version: want.version, result: Deferred.makeUnsafe() }
      pending.set(want.id, own)
      const end = (fetched: Fetched) =>
        Effect.sync(() => {
          if (pending.get(want.id) === own) pending.delete(want.id)
          Deferred.doneUnsafe(own.result, Effect.succeed(fetched))
        })
      // Other callers may wait for the same post, so the request continues if the first caller is interrupted.
      const run = Effect.flatMap(Effect.catchCause(questions.request(origin, want), later), end)
      return Effect.andThen(Effect.forkDetach(run), Deferred.await(own.result))
    }
    const one = (origin: number) => (want: PostContentCodec.Want): Effect.Effect<Fetched> =>
      Effect.suspend(() => {
        const known = pending.get(want.id)
        return known !== undefined && known.version >= want.version ? Deferred.await(known.result) : begin(origin, want)
      }).pipe(Waits.on("cells"))
    const keep: Fetcher["keep"] = Effect.fnUntraced(function*(origin, id, bytes) {
      const decoded = ReplicationRequests.decodeChanges(context.datacenters, origin, bytes)
      if (decoded._tag === "Refused") return yield* new UnreadableAnswer({ message: decoded.reason, cause: undefined })
      const applied = yield* context.gossip.apply(origin, decoded.changes, true, [id])
      yield* listener.onApplied(decoded.changes, applied)
      if (withoutWaiting(decoded.changes, applied).length < decoded.changes.length) {
        return yield* new UnreadableAnswer({ message: "the post waits for its owner's restrictions", cause: undefined })
      }
    })
    return { keep, fetch: (origin, wants) => Effect.forEach(wants, one(origin), { concurrency: "unbounded" }) }
  })
