/**
 * What owners last told this front about their posts: the announcement, the poll and the counters. So a post needs no
 * row to be shown. While its owner is unavailable, the last state serves.
 */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import type { Post } from "@rookery/domain/internal/posts/Post"
import * as Reactions from "@rookery/domain/internal/reactions/Reactions"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import * as SideLoads from "@rookery/front/internal/cache/SideLoads"
import { Array as Arrays, Effect } from "effect"
import type { FeedCoverage } from "../changeFeed/FeedCoverage.ts"
import { ownerOf } from "../Datacenters.ts"
import type { ReplicatedPoll, ReplicatedPost } from "../messages/ReplicatedChange.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import type { PostContent } from "../posts/PostContent.ts"
import type { Linked } from "../Topology.ts"
import type { AccountTotals } from "./AccountTotals.ts"
import type { OwnerGuard } from "./OwnerGuard.ts"
import * as StateRequests from "./StateRequests.ts"

export type Counts = Omit<ReadRequests.PostTotals, "id" | "isQuoteRevoked">

export interface State {
  readonly announced: ReplicatedPost
  readonly poll: ReplicatedPoll | undefined
  readonly totals: ReadRequests.PostTotals
  /** The counters in this database when the owner was asked. What people here did since is added to the totals. */
  readonly localThen: Counts
  /** Both by `performance.now()`. */
  readonly askedAt: number
  readonly answeredAt: number
  /** Whether the owner's change feed has named the post since the request. */
  isChangedAtOwner: boolean
  /** The latest change of the local counters since, and when this front saw it. */
  change?: { readonly to: Counts; readonly at: number }
  /** Whether the post had a row when this front last looked. */
  hasRow: boolean
}

/** A post to look up, with its counters in this database and the version of its row, or 0. */
export interface Wanted extends Counts {
  readonly id: PostId
  readonly version: number
  /** The version of the content that this datacenter has, or 0. */
  readonly copyVersion: number
}

export interface Found {
  /** Current states, or else the last ones. `gone`: the owner has no such post for this datacenter. */
  readonly states: Map<PostId, State | "gone">
  /** The contents that came with the answers. */
  readonly contents: Array<PostContent>
}

export interface PostStates {
  /** Sends at most one request to each owner, for up to `ReadRequests.postsMax` posts. */
  readonly of: (wanted: ReadonlyArray<Wanted>) => Effect.Effect<Found>
  readonly markChanged: (id: PostId) => void
  /** Whether a post that was loaded at `loadedAt` still equals the owner's, as far as the change feed tells. */
  readonly isUnchanged: (id: bigint, loadedAt: number) => boolean
  readonly last: (id: PostId) => State | undefined
  /** Adds the last totals to a post that an actor here has just changed. */
  readonly afterWrite: (post: Post) => Post
}

/** States that are remembered, with about 600 bytes each. */
const knownMax = 100_000

/** For this long, a state is not asked for again. Every like reloads its post, and must not cost a request. */
export const freshMillis = 2_000

/** The same for a post whose counters have changed here. Its reader has probably seen it within this time. */
const changedMillis = 10_000

/** The time that a change gets to reach the owner, unless the state would become older than `heldMillisMax`. */
const arrivalMillis = 2_000
const heldMillisMax = 15_000

/** A state that is older is not used. Deletions are remembered for at least a week. */
const usableMillis = 86_400_000

export const countsOf = ({ likes, quotes = 0, reactions, replies, reposts }: Pick<Post, keyof Counts>): Counts => ({
  likes,
  ...reactions && { reactions },
  reposts,
  replies,
  quotes
})

/** Returns a post that has the counters of this database with those of all datacenters. */
export const withTotals = (post: Post, { localThen, totals }: State): Post => {
  const local = countsOf(post)
  const sum = (name: Exclude<keyof Counts, "reactions">): number =>
    Math.max(0, totals[name] + local[name] - localThen[name])
  const { quotes: _local, reactions: own = [], ...rest } = post
  const ownThen = (localThen.reactions ?? []).map(([name, count]) => [name, -count] as const)
  const reactions = Reactions.sum([...totals.reactions ?? [], ...own, ...ownThen])
  return {
    ...rest,
    likes: sum("likes"),
    ...reactions && { reactions },
    reposts: sum("reposts"),
    replies: sum("replies"),
    ...(sum("quotes") === 0 ? {} : { quotes: sum("quotes") }),
    ...(totals.isQuoteRevoked ? { isQuoteRevoked: true } : {})
  }
}

const noteChange = (state: State, post: Pick<Post, keyof Counts>): void => {
  const { likes, reactions, replies, reposts } = state.change?.to ?? state.localThen
  const isSame = likes === post.likes && reposts === post.reposts && replies === post.replies &&
    String(reactions) === String(post.reactions)
  if (!isSame) state.change = { to: countsOf(post), at: performance.now() }
}

/**
 * A change of a moment ago may not have reached the owner, whose totals would then take back what somebody has seen. So
 * the earlier state serves a little longer, also if one change has undone another.
 */
const isHeld = ({ askedAt, change }: State): boolean => {
  if (change === undefined) return false
  const now = performance.now()
  return now - askedAt < (now - change.at < arrivalMillis ? heldMillisMax : changedMillis)
}

const byId = <A extends { readonly id: PostId }>(all: ReadonlyArray<A>): ReadonlyMap<PostId, A> =>
  new Map(all.map((one) => [one.id, one]))

const requestFor = (wanted: ReadonlyArray<Wanted>) => ({
  ids: wanted.map(({ id }) => id),
  rowVersions: wanted.map(({ version }) => version),
  copyVersions: wanted.map(({ copyVersion }) => copyVersion)
})

export const make = (
  topology: Linked,
  guard: OwnerGuard,
  accounts: Pick<AccountTotals, "learn">,
  feed: Pick<FeedCoverage, "covers">
): PostStates => {
  const requestsUnderWay = SideLoads.make<PostId>()
  const known = new Map<PostId, State>()
  const last: PostStates["last"] = (id) => {
    const state = known.get(id)
    return state !== undefined && state.askedAt > performance.now() - usableMillis ? state : undefined
  }

  const isFresh = (post: Wanted): boolean => {
    const state = known.get(post.id)
    if (state === undefined || state.announced.version < post.version) return false
    noteChange(state, post)
    const hasContent = state.announced.repostOf !== null || post.copyVersion >= state.announced.version
    return hasContent && (performance.now() - state.askedAt < freshMillis || isHeld(state))
  }

  /** Somebody here may have changed the counters during the request, and its answer may or may not include that. */
  const isOvertaken = ({ id, version }: ReplicatedPost): boolean => {
    const state = known.get(id)
    return state?.announced.version === version && isHeld(state)
  }

  const ask = Effect.fnUntraced(
    function*(owner: number, wanted: ReadonlyArray<Wanted>, found: Found, isCurrent: (id: PostId) => boolean) {
      const askedAt = performance.now()
      const answer = yield* guard(owner, StateRequests.ask(topology, owner, requestFor(wanted)))
      if (answer === undefined) return
      const posts = byId(answer.changes.filter((change) => change._tag === "Post"))
      const polls = byId(answer.changes.filter((change) => change._tag === "Poll"))
      const allTotals = byId(answer.totals)
      accounts.learn(owner, answer.authors, askedAt)
      found.contents.push(...answer.contents)
      for (const post of wanted) {
        const announced = posts.get(post.id)
        const totals = allTotals.get(post.id)
        if (totals === undefined) {
          known.delete(post.id)
          found.states.set(post.id, "gone")
        } else if (announced !== undefined && !isOvertaken(announced)) {
          const state: State = {
            announced,
            totals,
            poll: polls.get(post.id),
            localThen: countsOf(post),
            askedAt,
            answeredAt: performance.now(),
            isChangedAtOwner: !isCurrent(post.id),
            hasRow: false
          }
          RecentKeys.put(known, post.id, state, knownMax)
        }
      }
    }
  )

  const of: PostStates["of"] = Effect.fnUntraced(function*(wanted) {
    const found: Found = { states: new Map(), contents: [] }
    const byOwner = Map.groupBy(wanted.filter((post) => !isFresh(post)), ({ id }) => ownerOf(topology.datacenters, id)!)
    const requests = [...byOwner].flatMap(([owner, own]) =>
      Arrays.chunksOf(own, ReadRequests.postsMax).map((part) =>
        requestsUnderWay.run((isCurrent) => ask(owner, part, found, isCurrent))
      )
    )
    yield* Effect.all(requests, { concurrency: "unbounded", discard: true })
    for (const { id, version } of wanted) {
      const state = last(id)
      if (state === undefined) continue
      state.hasRow = version > 0
      found.states.set(id, state)
    }
    return found
  })

  const markChanged: PostStates["markChanged"] = (id) => {
    requestsUnderWay.invalidate(id)
    const state = known.get(id)
    if (state !== undefined) state.isChangedAtOwner = true
  }

  const isUnchanged: PostStates["isUnchanged"] = (id, loadedAt) => {
    const state = known.get(id as PostId)
    return state !== undefined && !state.isChangedAtOwner && state.change === undefined &&
      state.answeredAt <= loadedAt && feed.covers(id, state.askedAt)
  }

  const afterWrite: PostStates["afterWrite"] = (post) => {
    const state = last(post.id)
    if (state === undefined) return post
    noteChange(state, post)
    return withTotals(post, state)
  }

  return { of, markChanged, isUnchanged, last, afterWrite }
}
