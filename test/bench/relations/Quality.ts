/**
 * Counts how many hidden follows are among the first suggestions, and does the same for two simple ways to suggest
 * people.
 */
import type * as RunnerGraph from "@rookery/graph/FollowGraph"
import { followerCounts, type FollowGraph } from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import type { LoadedGraph } from "../cluster/LoadGraph.ts"
import { followeesOf, type Hidden } from "./Edges.ts"

const shown = 20

export interface Quality {
  readonly people: number
  /** Hidden follows of these people. */
  readonly hidden: number
  readonly found: Readonly<Record<"suggestions" | "popularity" | "common neighbours", number>>
}

const byPoints = (points: Iterable<readonly [account: number, points: number]>): ReadonlyArray<number> =>
  [...points].sort(([, a], [, b]) => b - a).map(([account]) => account)

/** Returns the first accounts that the person does not follow. */
const strangers = (graph: FollowGraph, person: number, ranked: ReadonlyArray<number>): ReadonlyArray<number> => {
  const known = new Set([person, ...followeesOf(graph, person)])
  const found: Array<number> = []
  for (let i = 0; i < ranked.length && found.length < shown; i++) if (!known.has(ranked[i]!)) found.push(ranked[i]!)
  return found
}

const commonNeighbours = (graph: FollowGraph, person: number): ReadonlyArray<number> => {
  const points = new Map<number, number>()
  for (const friend of followeesOf(graph, person)) {
    for (const account of followeesOf(graph, friend)) points.set(account, (points.get(account) ?? 0) + 1)
  }
  return strangers(graph, person, byPoints(points))
}

/** Asks for people who have a hidden follow and at least one other. */
export const measure = (
  runner: RunnerGraph.FollowGraph,
  { graph, hidden }: Hidden,
  { nos }: LoadedGraph,
  peopleMax: number
) =>
  Effect.gen(function*() {
    const indexOf = new Map(Array.from(nos, (no, i) => [no, i]))
    const people = [...hidden.keys()].filter((person) => followeesOf(graph, person).length > 0).slice(0, peopleMax)
    const popular = byPoints(followerCounts(graph).entries())
    const found = { suggestions: 0, popularity: 0, "common neighbours": 0 }
    for (const person of people) {
      const hits = (accounts: ReadonlyArray<number | undefined>) =>
        accounts.filter((account) => hidden.get(person)!.has(account ?? -1)).length
      const suggested = yield* runner.suggest({ no: nos[person]!, hidden: new Set() }, [], shown)
      found.suggestions += hits(suggested.map(({ no }) => indexOf.get(no)))
      found.popularity += hits(strangers(graph, person, popular))
      found["common neighbours"] += hits(commonNeighbours(graph, person))
    }
    return {
      people: people.length,
      hidden: people.reduce((sum, person) => sum + hidden.get(person)!.size, 0),
      found
    } satisfies Quality
  })
