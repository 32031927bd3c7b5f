/**
 * A simple model of the follow graph. It answers by trying everything, and uses the same rule for who may learn about a
 * follow.
 */
import { facts, isFollowVisible } from "@rookery/domain/graph/FollowVisibility"
import { type GraphListKind, GraphStore } from "@rookery/store/graph/GraphStore"
import type * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Layer } from "effect"
import type { ActorLists } from "../src/ActorLists.ts"
import type { Edges } from "./SampleGraphs.ts"

export interface Model {
  /** Whom each account follows. Accounts are numbered from 1. */
  readonly follows: ReadonlyArray<Set<number>>
  /** The facts of each account for everybody. */
  readonly facts: Array<number>
  /** Counts the changes of each account's follows, in both directions. */
  readonly versions?: Array<number>
}

export const accountsOf = (model: Model): ReadonlyArray<number> => Array.from(model.follows.keys()).slice(1)

const withFacts = (random: Seeded.Seeded, follows: ReadonlyArray<Set<number>>): Model => ({
  follows,
  versions: follows.map(() => 0),
  facts: follows.map(() => {
    const draw = (share: number, bit: number) => random.chance(share) ? bit : 0
    return draw(0.1, facts.hidesFollows) | draw(0.15, facts.locked) | draw(0.05, facts.suspended) |
      draw(0.9, facts.discoverable)
  })
})

/** Makes a graph in which some accounts have far more followers than others. */
export const generate = (random: Seeded.Seeded, accounts: number, follows: number): Model => {
  const sets = Array.from({ length: accounts + 1 }, () => new Set<number>())
  for (let i = 0; i < follows; i++) {
    const follower = 1 + random.int(accounts)
    const followee = 1 + Math.floor(accounts * random.next() ** 2)
    if (follower !== followee) sets[follower]!.add(followee)
  }
  return withFacts(random, sets)
}

export const fromEdges = (random: Seeded.Seeded, edges: Edges): Model => {
  const sets: Array<Set<number>> = [new Set()]
  const setOf = (no: number) => {
    while (sets.length <= no) sets.push(new Set())
    return sets[no]!
  }
  for (const [from, to] of edges) {
    const [follower, followee] = [from + 1, to + 1]
    setOf(followee)
    if (follower !== followee) setOf(follower).add(followee)
  }
  return withFacts(random, sets)
}

export const followersOf = ({ follows }: Model, no: number): Array<number> =>
  follows.flatMap((followees, follower) => followees.has(no) ? [follower] : [])

const versionOf = (model: Model, no: number): number => model.versions?.[no] ?? 0

/** Actors that hold the lists of some accounts as they are now. They miss all later changes. */
export const actorsOf = (model: Model, accounts: ReadonlyArray<number>): ActorLists => {
  const hold = (numbersOf: (no: number) => Uint32Array) =>
    new Map(accounts.map((no) => [no, { version: versionOf(model, no), numbers: numbersOf(no) }]))
  const followees = hold((no) => Uint32Array.of(no, ...model.follows[no]!).sort())
  const followers = hold((no) => Uint32Array.from(followersOf(model, no)).reverse())
  return { followees: (_, reader) => followees.get(reader), followers: (author) => followers.get(Number(author)) }
}

/** The model as a store. */
export const layerOf = (model: Model, dismissed: ReadonlyMap<number, ReadonlyArray<number>> = new Map()) => {
  const numbersOf: Readonly<Record<GraphListKind, (no: number) => Iterable<number>>> = {
    followees: (no) => model.follows[no]!,
    followers: (no) => followersOf(model, no),
    dismissed: (no) => dismissed.get(no) ?? [],
    community: () => [],
    facts: (no) => [model.facts[no]!, 1, 0, no, versionOf(model, no), versionOf(model, no)]
  }
  const listOf = (kind: GraphListKind, no: number) => {
    const numbers = Uint32Array.from(numbersOf[kind](no))
    return kind === "facts" ? numbers : numbers.sort()
  }
  return Layer.succeed(GraphStore, {
    lists: (kind, nos) => Effect.sync(() => nos.map((no) => ({ no, numbers: listOf(kind, no) }))),
    numbersOf: () => Effect.succeed([]),
    remoteAmong: () => Effect.succeed([]),
    latestFollowees: () => Effect.succeed([]),
    publishedRun: Effect.succeed(undefined),
    popular: () => Effect.succeed([]),
    authorsOf: () => Effect.succeed([]),
    dismiss: () => Effect.void
  })
}

/** Whether the viewer may learn that one account follows another, and it is true. */
export const isKnown = (
  model: Model,
  viewer: number,
  hidden: ReadonlySet<number>,
  follower: number,
  followee: number
): boolean => {
  const factsOf = (no: number) =>
    model.facts[no]! | (no === viewer ? facts.isViewer : 0) |
    (model.follows[viewer]!.has(no) ? facts.followedByViewer : 0) |
    (hidden.has(no) ? facts.hiddenFromViewer : 0)
  return model.follows[follower]!.has(followee) && isFollowVisible(factsOf(follower), factsOf(followee))
}

/** The length of the shortest chain that the viewer may know, up to three. Undefined if there is none. */
export const distance = (
  model: Model,
  viewer: number,
  hidden: ReadonlySet<number>,
  from: number,
  to: number
): number | undefined => {
  let reached = new Set([from])
  for (let steps = 1; steps <= 3; steps++) {
    reached = new Set(
      [...reached].flatMap((no) => [...model.follows[no]!].filter((next) => isKnown(model, viewer, hidden, no, next)))
    )
    if (reached.has(to)) return steps
  }
  return undefined
}
