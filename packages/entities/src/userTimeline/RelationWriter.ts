/**
 * Commits blocks, mutes, removals of followers and answers to follow requests of one account. Then it updates both
 * accounts' windows and invalidates the fronts' caches.
 */
import type { Bus } from "@rookery/bus/Bus"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type CallError, NotFound, Refused, refused } from "@rookery/protocol/Errors"
import type { EdgeRow } from "@rookery/store/relations/FollowStore"
import {
  blocksAndMutesMax,
  type RelationChange,
  type RelationResult,
  type RelationStore,
  type WindowChange
} from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import * as Invalidations from "../Invalidations.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import * as StaleVersions from "../StaleVersions.ts"

type Needs = Runtime & ActorClients & Pick<OutboxClaims, "finishOutboxRow">

export type ChangeError = StoreError | NotFound | Refused | CallError

export interface RelationWriter {
  /**
   * Ends when this account's window shows the change. The other account's window follows at once, or later from the
   * outbox. Returns this account's new follow version, if the change touched its window.
   */
  readonly change: (
    other: AccountId,
    change: RelationChange,
    ticket?: bigint
  ) => Effect.Effect<number | undefined, ChangeError>
}

export interface RelationWriterDeps {
  readonly relations: RelationStore["Service"]
  readonly bus: Bus["Service"]
  readonly reader: AccountId
  /** The follow version that a commit expects. It is read again after a stale write. */
  readonly loadReader: Effect.Effect<{ readonly followVersion: number }, StoreError | NotFound>
  readonly forgetReader: () => void
  readonly changeOwnWindow: (change: WindowChange) => Effect.Effect<void, CallError>
  readonly deliverEdgeLater: (edge: EdgeRow, outboxId: bigint) => Effect.Effect<void>
}

/** Sends a change to the shard that hosts the window. */
export const updateWindow = (runner: Needs, { readerShard, ...change }: WindowChange) =>
  runner.actors.timelineShard(runner.directory.timelineShardId(readerShard)).ChangeRelation({
    readerNo: change.readerNo,
    followVersion: change.followVersion,
    otherNo: change.otherNo,
    other: change.other,
    following: change.following,
    hidden: change.hidden,
    hiddenMillis: change.hiddenMillis
  }).pipe(Effect.timeout(runner.settings.messageTimeoutMillis))

/** Updates the windows and deletes the outbox row. Repeats are harmless, since a window applies each version once. */
export const deliver = (
  runner: Needs,
  windows: ReadonlyArray<WindowChange>,
  outboxId: bigint
): Effect.Effect<void, StoreError | CallError> =>
  Effect.andThen(
    Effect.forEach(windows, (window) => updateWindow(runner, window), { concurrency: "unbounded", discard: true }),
    runner.finishOutboxRow(outboxId)
  )

export const make = (runner: Needs, deps: RelationWriterDeps): RelationWriter => {
  const { reader, relations } = deps

  const commitOnce = (other: AccountId, change: RelationChange, ticket: bigint | undefined) =>
    Effect.gen(function*() {
      const { followVersion } = yield* deps.loadReader
      return yield* relations.change({
        account: reader,
        other,
        change,
        followVersion,
        ticket,
        claimMillis: runner.settings.claimMillis
      })
    })

  // The caller waits only for their own window. If the other account's window cannot be updated now, the outbox does it
  // later.
  const updateWindows = (windows: ReadonlyArray<WindowChange>, outboxId: bigint | undefined) => {
    const own = windows.filter((window) => window.reader === reader)
    const others = windows.filter((window) => window.reader !== reader)
    const toOthers = Effect.andThen(
      Effect.forEach(others, (window) => updateWindow(runner, window), { discard: true }),
      outboxId === undefined ? Effect.void : runner.finishOutboxRow(outboxId)
    )
    return Effect.andThen(
      Effect.forEach(own, (window) => deps.changeOwnWindow(window), { discard: true }),
      Effect.catch(
        toOthers,
        (error) => Effect.logDebug("a window could not be updated; the outbox will retry it", error)
      )
    )
  }

  const finish = (
    result: StaleVersions.Current<RelationResult>,
    other: AccountId
  ): Effect.Effect<number | undefined, ChangeError> => {
    switch (result._tag) {
      case "Changed":
      case "Same":
        return Effect.gen(function*() {
          const changed = result._tag === "Changed" ? result : undefined
          for (const { edge, outboxId } of changed?.edges ?? []) yield* deps.deliverEdgeLater(edge, outboxId)
          // Invalidate the fronts first. They hide the posts even if a window does not answer.
          yield* Invalidations.relationsChanged(deps.bus, [reader, other])
          yield* updateWindows(result.windows, changed?.outboxId)
          return result.windows.find((window) => window.reader === reader)?.followVersion
        })
      case "NotFound":
        return Effect.fail(new NotFound({ what: "account or request" }))
      case "Full":
        return Effect.fail(
          refused(`the list of blocks or mutes is full (maximum is ${blocksAndMutesMax})`, "list_full")
        )
    }
  }

  return {
    change: (other, change, ticket) =>
      other === reader
        ? Effect.fail(new Refused({ reason: "this cannot be done to oneself" }))
        : Effect.flatMap(
          StaleVersions.retry(commitOnce(other, change, ticket), deps.forgetReader),
          (result) => finish(result, other)
        )
  }
}
