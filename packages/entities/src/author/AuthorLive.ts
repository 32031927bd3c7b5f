/**
 * Implements the `Author` actor. It answers as soon as a post is committed and in its author's own window. Fan-out
 * continues afterwards.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import { visibilityNumber } from "@rookery/domain/posts/Post"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import * as Tracing from "@rookery/observe/Tracing"
import { Author } from "@rookery/protocol/Author"
import { kinds } from "@rookery/protocol/DeliveryBatch"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect } from "effect"
import { Entity } from "effect/cluster"
import { orUnavailable } from "../Unavailability.ts"
import * as AuthorState from "./AuthorState.ts"
import * as FanoutDriver from "./FanoutDriver.ts"
import * as ModeTransitions from "./ModeTransitions.ts"
import type { Committed, Publishing } from "./Publishing.ts"

export const AuthorLive = (runner: FanoutDriver.Needs, publishing: Publishing) =>
  Author.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const authors = yield* AuthorStore
      const state = AuthorState.make(AccountId.make(BigInt(entityId)), runner.followerCache)

      const driveLater = (row: Parameters<typeof FanoutDriver.drive>[3]) =>
        Effect.sync(() =>
          runner.runFork(
            Effect.catch(
              FanoutDriver.drive(runner, state, authors, row).pipe(Tracing.span("fan-out")),
              (error) => Effect.logDebug("a fan-out failed; the outbox will retry it", error)
            )
          )
        )

      const reconsiderLater = Effect.sync(() =>
        runner.runFork(
          Effect.catch(
            ModeTransitions.reconsider(runner, state, authors),
            (error) => Effect.logDebug("a fan-out mode change failed; the outbox will retry it", error)
          )
        )
      )

      // Puts a post into its author's own window before the answer. If the shard does not accept it now, the fan-out
      // tries again. A repeated request delivers again, since the first answer and the window may have been lost.
      const afterCommit = (committed: Committed) => {
        const { post } = committed
        const inOwnWindow = FanoutDriver.startOwnDelivery(runner, kinds.push, state.account, post.authorNo, post.id)
        if (committed._tag === "Repeated") return inOwnWindow
        const task = {
          _tag: "Fanout" as const,
          postId: post.id,
          replyTo: post.replyTo,
          repostOf: post.repostOf,
          visibility: visibilityNumber(post.visibility)
        }
        return Effect.andThen(
          driveLater({ id: committed.outboxId, task, progress: new Uint8Array(0), post, inOwnWindow }),
          inOwnWindow
        )
      }

      const resume = (outboxId: bigint) =>
        Effect.gen(function*() {
          if (runner.driving.has(outboxId)) return
          const row = yield* runner.claimOutboxRow(outboxId)
          if (row === undefined) return
          yield* FanoutDriver.drive(runner, state, authors, row)
        })

      return Author.of({
        Publish: ({ payload }) =>
          publishing.commit(state, payload.requestKey, payload.draft).pipe(
            Effect.tap(afterCommit),
            Effect.map((committed) => committed.post)
          ),
        ApplyEdge: ({ payload }) =>
          orUnavailable(Effect.gen(function*() {
            yield* AuthorState.followers(state)
            AuthorState.applyEdge(state, payload.edge)
            const row = yield* AuthorState.row(state)
            const followers = yield* AuthorState.followers(state)
            state.row = { ...row, followers: followers.count }
            yield* reconsiderLater
            return AuthorState.modeRow(row)
          })),
        SetOverride: ({ payload }) =>
          orUnavailable(Effect.gen(function*() {
            const { outboxId, row } = yield* ModeTransitions.setOverride(state, authors, payload.override)
            // An override set during a transition writes its own outbox row. Drive it now, or it waits for the next
            // sweep.
            yield* outboxId === undefined
              ? reconsiderLater
              : driveLater({
                id: outboxId,
                task: { _tag: "Transition", epoch: row.epoch },
                progress: new Uint8Array(0)
              })
            return AuthorState.modeRow(row)
          })),
        Resume: ({ payload }) => orUnavailable(resume(payload.outboxId)),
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
