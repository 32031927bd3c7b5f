/**
 * Votes across datacenters. The owner of a poll counts the votes of all people, so the totals are exact and the same
 * everywhere. The datacenter of the voter remembers what they chose, and notifies them of the end.
 *
 * A frozen runner of either datacenter may pass a vote on after an edit has reset the poll (I11). The owner cannot check
 * the vote's ticket. So the vote names a ballot that was known while the ticket was valid, and counts in no later one.
 */
import type { Bus } from "@rookery/bus/Bus"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Invalidations from "@rookery/entities/Invalidations"
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { PollStore, Vote, VoteResult } from "@rookery/store/polls/PollStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Data, Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import * as VoteRequests from "../messages/requests/VoteRequests.ts"
import * as OwnPositions from "../restrictions/OwnPositions.ts"
import { nameOf } from "../Topology.ts"

class WrongVotes extends Data.TaggedError("WrongVotes")<{ readonly message: string }> {}

const keyOf = ({ account, postId }: Pick<Vote, "account" | "postId">): string => `${postId} ${account}`

/** Sends votes, and stores the new totals. Returns the answer to each vote. */
const ask = Effect.fnUntraced(function*(context: GossipContext, owner: number, votes: ReadonlyArray<Vote>) {
  const ballots = yield* context.gossip.ballotsOf(votes)
  const sent = votes.map(({ account, ballot, choices, postId }, i) => (
    { post: String(postId), account: String(account), choices, ballot: ballot ?? ballots[i]! }
  ))
  const { polls, votes: answers } = yield* DatacenterCalls.ask(context, owner, VoteRequests.votes, { votes: sent })
  const decoded = ReplicationRequests.decodeChanges(context.datacenters, owner, polls)
  if (decoded._tag === "Refused" || answers.length !== votes.length) {
    return yield* Effect.fail(new WrongVotes({ message: `${nameOf(context, owner)} gave a wrong answer to votes` }))
  }
  yield* context.gossip.apply(owner, decoded.changes, true)
  return answers.map((one, i) => ({ ...one, isOutdated: one.result === "NoChoice" && one.ballot > sent[i]!.ballot }))
})

/** The copy of a poll may be missing, or older than what the voter saw. Such votes go again with the owner's ballot. */
const askWithRetry = Effect.fnUntraced(function*(context: GossipContext, owner: number, votes: ReadonlyArray<Vote>) {
  const answers = yield* ask(context, owner, votes)
  const outdated = answers.flatMap(({ ballot, isOutdated }, i) => isOutdated ? [{ ...votes[i]!, ballot }] : [])
  if (outdated.length === 0) return answers
  const repeated = yield* ask(context, owner, outdated)
  return answers.map((one) => one.isOutdated ? repeated.shift()! : one)
})

/**
 * Sends votes to the owner of their polls, which counts them. Stores the new totals here, and returns the results in
 * order.
 */
export const send = (
  context: GossipContext,
  owner: number,
  votes: ReadonlyArray<Vote>
): Effect.Effect<ReadonlyArray<VoteResult>, DatacenterUnreachable | WrongVotes | StoreError> =>
  Effect.gen(function*() {
    const answers = yield* askWithRetry(context, owner, votes)
    const known = new Map(votes.flatMap(({ account, postId }, i) => {
      const { ballot, choices } = answers[i]!
      return choices === 0 ? [] : [[keyOf({ account, postId }), { account, postId, ballot, choices }] as const]
    }))
    const isNew = yield* context.gossip.saveVotes([...known.values()])
    const counted = new Set(votes.filter((_, i) => answers[i]!.result === "Counted").map(keyOf))
    const lost = new Set([...known.keys()].filter((key, i) => isNew[i] === true && !counted.has(key)))
    // If the owner has counted a vote that is new here, its first answer was lost. So the repeated request succeeds.
    return votes.map((vote, i) => {
      const { choices, result } = answers[i]!
      return result === "Voted" && lost.has(keyOf(vote)) && (choices & vote.choices) === vote.choices
        ? "Counted"
        : result
    })
  })

/** Answers the votes of other datacenters until the scope closes. */
export const answer = (context: GossipContext, polls: PollStore["Service"], bus: Bus["Service"]) =>
  DatacenterCalls.answer(context, VoteRequests.votes, ({ votes }, from) =>
    Effect.gen(function*() {
      const given = votes.map(({ account, ballot, choices, post }): Vote => ({
        account: BigInt(account) as AccountId,
        postId: BigInt(post) as PostId,
        choices,
        ballot
      }))
      if (given.some(({ account }) => Datacenters.ownerOf(context.datacenters, account) !== from)) {
        return yield* Effect.fail("a vote is by an account of another datacenter")
      }
      const results = yield* polls.vote(given)
      const ids = [...new Set(given.map(({ postId }) => postId))]
      const known = new Map((yield* polls.votes(given)).map((vote) => [keyOf(vote), vote.choices]))
      const changes = yield* context.gossip.renewPolls(ids)
      yield* Invalidations.postsChanged(bus, ids)
      const positions = yield* OwnPositions.forChanges(context, changes)
      const ballots = new Map(
        changes.flatMap((change) => change._tag === "Poll" ? [[change.id, change.ballot] as const] : [])
      )
      return {
        votes: given.map((vote, i) => ({
          result: results[i]!,
          ballot: ballots.get(vote.postId) ?? 0,
          choices: known.get(keyOf(vote)) ?? 0
        })),
        polls: ReplicationRequests.encodeChanges(nameOf(context, context.datacenters.own), changes, positions)
      }
    }))
