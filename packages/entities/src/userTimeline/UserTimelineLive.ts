/**
 * Implements the `UserTimeline` actor. It writes the follows, blocks and mutes of one account, one change at a time.
 * Then it changes its own window (`UserTimelineState.ts`), and tells the actors of the other account.
 */
import { Bus } from "@rookery/bus/Bus"
import { AccountId, type LocalNo } from "@rookery/domain/ids/Ids"
import { followeesMax } from "@rookery/domain/Limits"
import { type CallError, NotFound, Refused, refused, Unavailable } from "@rookery/protocol/Errors"
import { type FollowFlags, UserTimeline } from "@rookery/protocol/UserTimeline"
import { ticketOf } from "@rookery/protocol/WriteTickets"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { ModeRow } from "@rookery/store/author/AuthorStore"
import type { EdgeRow, FollowResult, Reader } from "@rookery/store/relations/FollowStore"
import { type RelationChange, RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Latch, Layer, Semaphore } from "effect"
import { Entity } from "effect/cluster"
import type { ActorClients } from "../ActorClients.ts"
import type { GraphMemory } from "../graph/SharedFollows.ts"
import * as Invalidations from "../Invalidations.ts"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import * as StaleVersions from "../StaleVersions.ts"
import { orUnavailable } from "../Unavailability.ts"
import * as FollowChanges from "./FollowChanges.ts"
import * as FollowCommits from "./FollowCommits.ts"
import * as OwnWindow from "./OwnWindow.ts"
import * as PendingFollowRequests from "./PendingFollowRequests.ts"
import * as RelationWriter from "./RelationWriter.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"

type Needs =
  & Runtime
  & ActorClients
  & TimelineMemory
  & Pick<OutboxClaims, "claimOutboxRow" | "finishOutboxRow">
  & GraphMemory
  & NotificationDelivery.NotificationSignal

/**
 * How long an answer waits until the followee's Author knows the new follower, in milliseconds. From then on, the
 * followee's posts are sent as live events. If the Author takes longer, the backfill adds the next post without a live
 * event.
 */
const applyMillisMax = 250

/** The window of another person, or one whose shard has moved since the commit, needs a message. */
const backfill = (runner: Needs, reader: AccountId, edge: EdgeRow, mode: ModeRow): Effect.Effect<void, CallError> => {
  const { followee, followeeNo, follower, followerNo: readerNo, followerShard } = edge
  const { directory, loader, shards } = runner
  const own = follower === reader && directory.holdsLock(followerShard) ? shards.get(followerShard) : undefined
  return own === undefined
    ? runner.actors.timelineShard(directory.timelineShardId(followerShard))
      .Backfill({ readerNo, followeeNo, followee, mode })
    : orUnavailable(
      FollowChanges.backfill(runner, own, loader.newestOf, readerNo, { no: followeeNo, id: followee }, mode)
    )
}

/**
 * Updates the followee's Author, adds the followee's posts to the follower's window, and deletes the outbox row.
 * Repeats are harmless.
 */
const deliverEdge = (
  runner: Needs,
  reader: AccountId,
  edge: EdgeRow,
  outboxId: bigint,
  onApplied = () => {}
): Effect.Effect<void, StoreError | CallError> =>
  Effect.gen(function*() {
    const mode = yield* runner.actors.author(String(edge.followee)).ApplyEdge({
      edge: {
        follower: edge.follower,
        followerNo: edge.followerNo,
        followerShard: edge.followerShard,
        sequence: edge.sequence,
        active: edge.active
      }
    })
    onApplied()
    if (edge.active) yield* backfill(runner, reader, edge, mode)
    yield* runner.finishOutboxRow(outboxId)
  }).pipe(Effect.timeout(runner.settings.claimMillis))

const actors = (runner: Needs, follows: FollowCommits.FollowCommits) =>
  UserTimeline.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const reader = AccountId.make(BigInt(entityId))
      const shardNo = runner.directory.shardOf(entityId)
      const accounts = yield* AccountStore
      const relations = yield* RelationStore
      const bus = yield* Bus
      const turn = Semaphore.makeUnsafe(1)
      /** Each commit names this version, so Postgres refuses the commits of a former owner. */
      let known: Reader | undefined

      const loadReader = Effect.gen(function*() {
        known ??= yield* follows.reader(reader)
        if (known === undefined) return yield* Effect.fail(new NotFound({ what: "account" }))
        return known
      })

      const forgetReader = (): void => void (known = undefined)

      const commit = (
        followee: AccountId,
        following: boolean,
        flags: FollowFlags | undefined,
        ticket: bigint | undefined
      ) =>
        Effect.gen(function*() {
          const { followVersion } = yield* loadReader
          const change = { follower: reader, followee, following, followVersion, ticket }
          return yield* follows.set(flags === undefined ? change : { ...change, flags })
        }).pipe(
          // After an error, nobody knows whether the write happened. So the version is unknown too.
          Effect.onError(() => Effect.sync(forgetReader)),
          (write) => StaleVersions.retry(write, forgetReader)
        )

      const updateOwnWindow = (followVersion: number, followee: AccountId, followeeNo: LocalNo, following: boolean) =>
        Effect.gen(function*() {
          const { no } = yield* loadReader
          known = { no, followVersion }
          yield* OwnWindow.changeFollow(runner, shardNo, {
            readerNo: no,
            followVersion,
            followeeNo,
            followee,
            following
          })
        })

      /** Starts the delivery of an edge. Returns an effect that waits until the Author knows it. */
      const deliverEdgeLater = (edge: EdgeRow, outboxId: bigint) =>
        Effect.sync(() => {
          runner.graph.lists.drop([edge.followerNo, edge.followeeNo])
          const applied = Latch.makeUnsafe()
          runner.runFork(
            Effect.catch(
              deliverEdge(runner, reader, edge, outboxId, () => applied.openUnsafe()),
              (error) => Effect.logDebug("a follow could not be delivered; the outbox will retry it", error)
            )
          )
          return Effect.asVoid(Effect.timeoutOption(applied.await, applyMillisMax))
        })

      // A repeated request updates the window too, since the first one may have failed before it did.
      const finishUnchanged = (followVersion: number, followee: AccountId, following: boolean) =>
        Effect.gen(function*() {
          const [account] = yield* accounts.byIds([followee])
          if (account !== undefined) yield* updateOwnWindow(followVersion, followee, account.no, following)
        })

      const finish = (
        result: StaleVersions.Current<FollowResult>,
        followee: AccountId,
        following: boolean
      ): Effect.Effect<void, RelationWriter.ChangeError> => {
        switch (result._tag) {
          case "Changed":
            if (following) NotificationDelivery.wake(runner)
            return Effect.flatMap(
              deliverEdgeLater(result.edge, result.outboxId),
              (applied) =>
                Effect.andThen(
                  updateOwnWindow(result.edge.followVersion, followee, result.edge.followeeNo, following),
                  applied
                )
            )
          case "Same":
            return finishUnchanged(result.followVersion, followee, following)
          case "NotFound":
            return Effect.fail(new NotFound({ what: "account" }))
          case "Requested":
            NotificationDelivery.wake(runner)
            return Effect.void
          case "Blocked":
            return Effect.fail(refused("one of the two blocks the other", "cannot_follow"))
          case "Full":
            return Effect.fail(
              refused(`this account follows the maximum number of accounts (${followeesMax})`, "too_many_follows")
            )
        }
      }

      const setFollow = (
        followee: AccountId,
        following: boolean,
        flags: FollowFlags | undefined,
        ticket: bigint | undefined
      ) =>
        followee === reader
          ? Effect.fail(refused("accounts cannot follow themselves", "cannot_follow"))
          : commit(followee, following, flags, ticket).pipe(
            Effect.flatMap((result) => finish(result, followee, following)),
            // Fronts cache whom the reader follows, and whose reposts they have turned off. Runners cache the follows
            // of both.
            Effect.andThen(Invalidations.relationsChanged(bus, [reader, followee]))
          )

      const relationWriter = RelationWriter.make(runner, {
        relations,
        bus,
        reader,
        loadReader,
        forgetReader,
        changeOwnWindow: (window) => OwnWindow.changeRelation(runner, window.readerShard, window),
        deliverEdgeLater: (edge, outboxId) => Effect.asVoid(deliverEdgeLater(edge, outboxId))
      })

      /** The change may have raised this account's own follow version. */
      const changeRelation = (other: AccountId, change: RelationChange, ticket?: bigint) =>
        relationWriter.change(other, change, ticket).pipe(
          Effect.onError(() => Effect.sync(forgetReader)),
          Effect.tap((followVersion) =>
            Effect.sync(() => {
              if (known !== undefined && followVersion !== undefined) known = { ...known, followVersion }
            })
          )
        )

      const inTurn = <A, E>(change: Effect.Effect<A, E>) =>
        Effect.mapError(Effect.asVoid(turn.withPermits(1)(change)), asAnswer)

      const resumeEdge = (outboxId: bigint) =>
        Effect.gen(function*() {
          const row = yield* runner.claimOutboxRow(outboxId)
          if (row?.task._tag === "Edge") {
            const { follower, followee } = row.task.edge
            FollowChanges.reloadIfBehind(runner, row.task.edge)
            // The process that wrote the edge may have ended before it announced this.
            yield* Invalidations.relationsChanged(bus, [follower, followee])
            yield* deliverEdge(runner, reader, row.task.edge, row.id)
          }
          if (row?.task._tag === "Relation") yield* RelationWriter.deliver(runner, row.task.windows, row.id)
          if (row?.task._tag === "Unlocked") {
            const accept = (follower: AccountId) => inTurn(changeRelation(follower, { _tag: "Answer", accepted: true }))
            yield* Effect.andThen(
              PendingFollowRequests.acceptAll(reader, { accounts, relations, accept }),
              runner.finishOutboxRow(row.id)
            )
          }
        })

      const asAnswer = (error: unknown): Unavailable | NotFound | Refused =>
        error instanceof NotFound || error instanceof Refused || error instanceof Unavailable
          ? error
          : new Unavailable({ reason: String(error) })

      return UserTimeline.of({
        SetFollow: ({ headers, payload }) =>
          inTurn(setFollow(payload.followee, payload.following, payload.flags, ticketOf(headers))),
        SetBlock: ({ headers, payload }) =>
          inTurn(changeRelation(payload.other, { _tag: "Block", blocked: payload.blocked }, ticketOf(headers))),
        SetMute: ({ headers, payload: { millis, muted, notifications, other } }) =>
          inTurn(
            changeRelation(
              other,
              muted ? { _tag: "Mute", notifications, millis } : { _tag: "Unmute" },
              ticketOf(headers)
            )
          ),
        AnswerFollow: ({ headers, payload: { follower, ...answer } }) =>
          inTurn(changeRelation(follower, { _tag: "Answer", ...answer }, ticketOf(headers))),
        RemoveFollower: ({ headers, payload }) =>
          inTurn(changeRelation(payload.follower, { _tag: "RemoveFollower" }, ticketOf(headers))),
        ResumeEdge: ({ payload }) => orUnavailable(resumeEdge(payload.outboxId))
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )

export const UserTimelineLive = (runner: Needs) =>
  Layer.unwrap(Effect.map(FollowCommits.make(runner.settings.claimMillis), (follows) => actors(runner, follows)))
