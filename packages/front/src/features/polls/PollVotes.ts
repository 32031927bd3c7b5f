/** Adds what viewers voted to their states. One query serves many viewers. Pages without polls need none. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Poll from "@rookery/domain/polls/Poll"
import * as Batcher from "@rookery/protocol/Batcher"
import type { PollStore, Vote } from "@rookery/store/polls/PollStore"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import { emptyState, type ViewerStateByPost } from "../../read/ViewerState.ts"
import type { Account } from "../auth/Identity.ts"

export interface PollVotes {
  /** Looks up only the polls for which `mayHaveVoted` is true. Default: all. */
  readonly addTo: (
    states: ViewerStateByPost,
    viewer: Account,
    items: ReadonlyArray<Hydrated>,
    mayHaveVoted?: (post: PostId) => boolean
  ) => Effect.Effect<ViewerStateByPost, StoreError>
}

export const hasPoll = ({ inner, rendered }: Hydrated): boolean => (inner?.rendered ?? rendered).poll !== undefined

const batchMax = 1_000
const waitingMax = 8_192

type Choices = ReadonlyArray<number> | undefined

/** Authors count as people who voted, as in Mastodon: clients then show them the totals. */
const noChoices: Choices = []

export const make = (store: Pick<PollStore["Service"], "votes">): Effect.Effect<PollVotes, never, Scope.Scope> =>
  Effect.map(
    Batcher.make<Omit<Vote, "choices">, Choices, StoreError>({
      inFlightMax: 2,
      batchMax,
      limit: {
        waitingMax,
        full: () => new StoreError({ operation: "pollVotes", cause: new Error("too many reads are waiting") })
      },
      send: (pairs) =>
        Effect.map(store.votes(pairs), (votes) => {
          const sums = new Map(votes.map(({ account, choices, postId }) => [`${account} ${postId}`, choices]))
          return pairs.map(({ account, postId }) => {
            const sum = sums.get(`${account} ${postId}`)
            return sum === undefined ? undefined : Poll.positionsOf(sum)
          })
        })
    }),
    (lookups) => {
      const choicesOf = (viewer: Account, { author, rendered }: Hydrated): Effect.Effect<Choices, StoreError> =>
        author.row.id === viewer.id
          ? Effect.succeed(noChoices)
          : rendered.poll?.voters === 0
          ? Effect.succeed(undefined)
          : lookups.request({ account: viewer.id, postId: rendered.id })
      return {
        addTo: (states, viewer, items, mayHaveVoted = () => true) => {
          const polls = items.map((item) => item.inner ?? item).filter(({ author, rendered }) =>
            rendered.poll !== undefined && (author.row.id === viewer.id || mayHaveVoted(rendered.id))
          )
          if (polls.length === 0) return Effect.succeed(states)
          return Effect.map(
            Effect.forEach(polls, (item) => choicesOf(viewer, item), { concurrency: "unbounded" }),
            (found) => {
              const all = new Map(states)
              polls.forEach(({ rendered }, i) => {
                const choices = found[i]
                if (choices !== undefined) all.set(rendered.id, { ...(all.get(rendered.id) ?? emptyState), choices })
              })
              return all
            }
          )
        }
      }
    }
  )
