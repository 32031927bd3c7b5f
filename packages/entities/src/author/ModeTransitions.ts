/**
 * Moves an author between push and pull. A transition first writes mode `both`. When every shard with followers has
 * acknowledged that mode, the transition writes the target mode. All steps can be repeated safely, so another runner
 * can continue after a crash.
 */
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import { fanoutModeChanges } from "@rookery/observe/Metrics"
import type { CallError, NotFound } from "@rookery/protocol/Errors"
import type { AuthorStore } from "@rookery/store/author/AuthorStore"
import { type AuthorRow } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schedule } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import * as StaleVersions from "../StaleVersions.ts"
import * as AuthorState from "./AuthorState.ts"

type Needs = Runtime & ActorClients & Pick<OutboxClaims, "finishOutboxRow">

/** Shards that get the mode in parallel. */
const shardsAtOnce = 16
/**
 * How often a message to a shard is retried, for example while the shard moves. After that, the outbox repeats the
 * transition.
 */
const sendTries = 6

type TransitionError = StoreError | NotFound | CallError

type Change = Parameters<AuthorStore["Service"]["setMode"]>[2]

/**
 * Writes the mode if the row version is current. After a stale write, `change` is called again with the reloaded row.
 * `change` returns undefined if there is nothing to do.
 */
const write = (
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"],
  change: (row: AuthorRow) => Change | undefined
) => {
  const attempt = Effect.gen(function*() {
    const row = yield* AuthorState.row(state)
    const wanted = change(row)
    if (wanted === undefined) return { row, outboxId: undefined }
    const written = yield* authors.setMode(state.account, row.version, wanted)
    AuthorState.setRow(state, written?.row)
    return written
  })
  return StaleVersions.retry(attempt)
}

/** Sends the mode to every shard with followers. Ends when all shards have acknowledged. */
const sendMode = (runner: Needs, state: AuthorState.AuthorState, row: AuthorRow) =>
  Effect.gen(function*() {
    const followers = yield* AuthorState.followers(state)
    const modes = [AuthorState.modeRow(row)]
    const sendToShard = (shard: number) =>
      runner.actors.timelineShard(runner.directory.timelineShardId(shard)).ApplyModes({ modes }).pipe(
        Effect.timeout(runner.settings.messageTimeoutMillis),
        Effect.retry({ times: sendTries, schedule: Schedule.exponential("50 millis") })
      )
    yield* Effect.forEach(FollowerSet.shardsOf(followers), sendToShard, { concurrency: shardsAtOnce, discard: true })
  })

const goalOf = (runner: Needs, row: AuthorRow): "push" | "pull" =>
  FanoutMode.target(row.mode, row.heading, row.override, row.followers, runner.settings.threshold)

/** Completes a transition that is in mode `both`. */
const finish = (runner: Needs, state: AuthorState.AuthorState, authors: AuthorStore["Service"]) =>
  Effect.gen(function*() {
    const both = yield* AuthorState.row(state)
    if (both.mode === "both") {
      yield* sendMode(runner, state, both)
      yield* write(
        state,
        authors,
        (row) => row.mode === "both" ? { mode: row.heading, heading: row.heading, override: row.override } : undefined
      )
    }
    const settled = yield* AuthorState.row(state)
    yield* sendMode(runner, state, settled)
    fanoutModeChanges.at(settled.mode).value++
  })

const move = (runner: Needs, state: AuthorState.AuthorState, authors: AuthorStore["Service"]) =>
  Effect.gen(function*() {
    const row = yield* AuthorState.row(state)
    if (row.mode === goalOf(runner, row)) return
    const started = yield* write(
      state,
      authors,
      (current) =>
        current.mode === "both" || current.mode === goalOf(runner, current)
          ? undefined
          : { mode: "both", heading: goalOf(runner, current), override: current.override }
    )
    yield* finish(runner, state, authors)
    if (started.outboxId !== undefined) yield* runner.finishOutboxRow(started.outboxId)
  })

/** Moves the author to the mode that follower count and override require. Ends when the move is complete. */
export const reconsider = (
  runner: Needs,
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"]
): Effect.Effect<void, TransitionError> => state.transition.withPermits(1)(move(runner, state, authors))

/** Continues a transition from its outbox row. */
export const resume = (
  runner: Needs,
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"]
): Effect.Effect<void, TransitionError> => {
  const whole = Effect.gen(function*() {
    AuthorState.setRow(state, undefined) // An operator may have changed the row.
    yield* finish(runner, state, authors)
    yield* move(runner, state, authors)
  })
  return state.transition.withPermits(1)(whole)
}

/** Writes the override. Call `reconsider` afterwards to start the transition. */
export const setOverride = (
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"],
  override: FanoutMode.Override,
  ticket?: bigint
) => write(state, authors, (row) => ({ mode: row.mode, heading: row.heading, override, ticket }))
