/**
 * The address of an `Author` actor in the cluster. It handles the messages for one author, with the state of the actor
 * that `Authors.ts` runs. New posts go into the actor's mailbox, as those from a `Publisher` do.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import { Author } from "@rookery/protocol/Author"
import { ticketOf } from "@rookery/protocol/WriteTickets"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect } from "effect"
import { Entity } from "effect/cluster"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import { orUnavailable } from "../Unavailability.ts"
import type { Authors } from "./Authors.ts"
import * as AuthorState from "./AuthorState.ts"
import * as FanoutDriver from "./FanoutDriver.ts"
import * as ModeTransitions from "./ModeTransitions.ts"

export const AuthorLive = (
  runner: FanoutDriver.Needs & Pick<OutboxClaims, "withOutboxRow">,
  running: Pick<Authors, "hold" | "publish">
) =>
  Author.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const authors = yield* AuthorStore
      const state = yield* running.hold(AccountId.make(BigInt(entityId)))

      const reconsiderLater = Effect.sync(() =>
        runner.runFork(
          Effect.catch(
            ModeTransitions.reconsider(runner, state, authors),
            (error) => Effect.logDebug("a fan-out mode change failed; the outbox will retry it", error)
          )
        )
      )

      const resume = (outboxId: bigint) =>
        runner.withOutboxRow(outboxId, (row) => FanoutDriver.drive(runner, state, authors, row))

      return Author.of({
        Publish: ({ headers, payload }) =>
          Effect.flatMap(
            running.publish([{ ...payload, author: state.account }], ticketOf(headers)),
            ([answer]) => "_tag" in answer! ? Effect.fail(answer) : Effect.succeed(answer!)
          ),
        ApplyEdge: ({ payload }) =>
          orUnavailable(Effect.gen(function*() {
            yield* AuthorState.followers(state)
            AuthorState.applyEdge(state, payload.edge)
            const row = yield* AuthorState.row(state)
            const followers = yield* AuthorState.followers(state)
            AuthorState.setRow(state, { ...row, followers: followers.count })
            yield* reconsiderLater
            return AuthorState.modeRow(row)
          })),
        SetOverride: ({ headers, payload }) =>
          orUnavailable(Effect.gen(function*() {
            const { outboxId, row } = yield* ModeTransitions.setOverride(
              state,
              authors,
              payload.override,
              ticketOf(headers)
            )
            // An override set during a transition writes its own outbox row. Drive it now, or it waits for the next
            // sweep.
            if (outboxId === undefined) yield* reconsiderLater
            else {
              const task = { _tag: "Transition", epoch: row.epoch } as const
              FanoutDriver.driveLater(runner, state, authors, { id: outboxId, task, progress: FanoutDriver.noProgress })
            }
            return AuthorState.modeRow(row)
          })),
        Resume: ({ payload }) => orUnavailable(resume(payload.outboxId)),
        Deliver: ({ payload }) =>
          orUnavailable(FanoutDriver.deliverRemote(runner, state, { _tag: "Fanout", ...payload })),
        Describe: () =>
          orUnavailable(Effect.gen(function*() {
            const followers = yield* AuthorState.followers(state)
            const row = yield* AuthorState.row(state)
            return {
              mode: AuthorState.modeRow(row),
              followers: followers.count,
              followerBytes: FollowerSet.byteLength(followers),
              backlog: state.backlog
            }
          }))
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
