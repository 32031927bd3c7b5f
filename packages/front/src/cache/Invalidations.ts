/** Drops cached data when the bus says that it changed. Drops all cached data if messages may have been lost. */
import type { Bus } from "@rookery/bus/Bus"
import * as Logs from "@rookery/observe/Logs"
import { decodeInvalidation, type Invalidation, invalidationSubject } from "@rookery/protocol/BusMessages"
import { Effect, Schedule, type Scope, Stream } from "effect"
import type { Tokens } from "../features/auth/Tokens.ts"
import type { ListFeeds } from "../features/lists/ListFeeds.ts"
import type { ListStreams } from "../features/lists/ListStreams.ts"
import type { AuthorPages } from "../features/timelines/AuthorPages.ts"
import type { Hydration } from "../read/Hydration.ts"
import type { ViewerContext } from "../read/ViewerContext.ts"

/** Checks the tokens of open streams again, and closes the streams if their token is no longer valid. */
export interface StreamCheck {
  readonly ofToken: (tokenHash: string) => void
  readonly ofAccount: (account: bigint) => void
  readonly all: () => void
}

/** Caches and streams that react to invalidations. */
export interface InvalidationTargets {
  readonly hydration: Hydration
  readonly authorPages: AuthorPages
  readonly tokens: Tokens
  readonly blocksAndMutes: ViewerContext
  readonly streams: StreamCheck
  /** Tells the streams of an account that its filters changed. */
  readonly sendFiltersChanged: (account: bigint) => void
  readonly listFeeds: ListFeeds
  readonly listStreams: ListStreams
}

const text = new TextDecoder()

const posted = (to: InvalidationTargets, author: bigint, post: bigint): void => {
  to.authorPages.drop(author)
  to.listFeeds.posted(author, post)
  to.listStreams.posted(author, post)
}

const listChanged = (to: InvalidationTargets, owner: bigint, list: bigint): void => {
  to.listFeeds.drop(owner, list)
  to.listStreams.reload(list)
}

const apply = (to: InvalidationTargets, message: Invalidation): void => {
  switch (message._tag) {
    case "PostChanged":
      for (const id of message.postIds) to.hydration.dropPost(BigInt(id))
      if (message.event !== undefined) {
        to.listStreams.changed(message.event.kind, BigInt(message.event.accountId), BigInt(message.postIds[0]!))
      }
      return
    case "AuthorsPosted":
      message.accountIds.forEach((id, i) => posted(to, BigInt(id), BigInt(message.postIds?.[i] ?? 0)))
      return
    case "Imported":
      to.authorPages.clear()
      to.listFeeds.clear()
      return
    case "AccountChanged":
      for (const id of message.accountIds) {
        to.hydration.dropAccount(BigInt(id))
        to.tokens.dropAccount(BigInt(id))
        to.streams.ofAccount(BigInt(id))
      }
      return
    case "RelationChanged":
      for (const id of message.accountIds) to.blocksAndMutes.drop(BigInt(id))
      if (message.listId !== undefined) listChanged(to, BigInt(message.accountIds[0]!), BigInt(message.listId))
      return
    case "FiltersChanged":
      for (const id of message.accountIds) {
        to.blocksAndMutes.drop(BigInt(id))
        to.sendFiltersChanged(BigInt(id))
      }
      return
    case "TokenRevoked":
      to.tokens.dropToken(message.tokenHash)
      to.streams.ofToken(message.tokenHash)
  }
}

const receive = (to: InvalidationTargets, data: Uint8Array) =>
  Effect.matchEffect(decodeInvalidation(text.decode(data)), {
    onSuccess: (message) => message === undefined ? Effect.void : Effect.sync(() => apply(to, message)),
    onFailure: (error) => Effect.logWarning(Logs.names.busMessageBroken, error)
  })

const clear = (to: InvalidationTargets): void => {
  to.hydration.clear()
  to.authorPages.clear()
  to.tokens.clear()
  to.blocksAndMutes.clear()
  to.listFeeds.clear()
  to.listStreams.reload()
  to.streams.all()
}

const dropAll = (to: InvalidationTargets, reason: string) =>
  Effect.sync(() => clear(to)).pipe(
    Effect.andThen(Effect.logWarning(Logs.names.busLost)),
    Effect.annotateLogs({ reason })
  )

/**
 * Subscribes, and applies messages until the subscription breaks. Clears the caches first, since it may have missed
 * earlier messages.
 */
const listenOnce = (bus: Bus["Service"], to: InvalidationTargets) =>
  Effect.scoped(Effect.gen(function*() {
    const deliveries = yield* bus.subscribe(invalidationSubject)
    clear(to)
    yield* Stream.runForEach(
      deliveries,
      (delivery) => delivery._tag === "Message" ? receive(to, delivery.data) : dropAll(to, delivery.reason)
    )
  }))

/** Listens for as long as the scope is open; subscribes again when the subscription fails or ends. */
export const listen = (bus: Bus["Service"], to: InvalidationTargets): Effect.Effect<void, never, Scope.Scope> =>
  listenOnce(bus, to).pipe(
    Effect.exit,
    Effect.repeat(Schedule.spaced(500)),
    Effect.forkScoped,
    Effect.asVoid
  )

/**
 * Marks all cached posts as possibly stale when `endedProcesses` emits. A process that ended may not have announced its
 * last changes. The outbox announces the important ones again, but not the counters of posts. Runs until the scope
 * closes.
 */
export const revalidateWhenProcessesEnd = (
  endedProcesses: Stream.Stream<unknown>,
  hydration: Pick<Hydration, "revalidatePosts">
): Effect.Effect<void, never, Scope.Scope> =>
  endedProcesses.pipe(
    Stream.runForEach(() =>
      Effect.andThen(Effect.sync(hydration.revalidatePosts), Effect.logInfo(Logs.names.memberEnded))
    ),
    Effect.forkScoped,
    Effect.asVoid
  )

/**
 * Sends an invalidation to every front, this one included. If the bus fails, stale entries stay in the caches until
 * they expire.
 */
export const announce = (
  deps: { readonly bus: Bus["Service"] },
  message: Invalidation
): Effect.Effect<void> =>
  deps.bus.publish(invalidationSubject, new TextEncoder().encode(JSON.stringify(message))).pipe(
    Effect.catchTag("BusError", (error) => Effect.logWarning(Logs.names.busLost, error))
  )
