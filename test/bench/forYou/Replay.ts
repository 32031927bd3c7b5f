/**
 * Replays a log of engagements with a simulated clock. Before a sample of them, it asks each ranker whether the item is
 * among the person's first 20. The log has no follows and no authors, so only sources without these are tested.
 */
import { postAgeMillisMax } from "@rookery/domain/forYou/Score"
import type { Tuning } from "@rookery/domain/forYou/Tuning"
import { Effect } from "effect"
import type { Event } from "./Events.ts"
import * as Production from "./Production.ts"
import * as SimpleRankers from "./SimpleRankers.ts"

const pageLength = 20

/** The job runs when these shares of the events have happened. In production it runs every hour. */
const tunedAt = [0.7, 0.8, 0.9]

/** In percent. `margin` is half of the 95 % interval. */
export interface Estimate {
  readonly mean: number
  readonly margin: number
}

export interface Replayed {
  readonly asked: number
  /** Sampled events that are left out, since the item was new to the log, or older than production shows. */
  readonly unshowable: number
  /** "For you" is the first. `lead` is by how much it does better than this ranker. */
  readonly rankers: ReadonlyArray<{ readonly name: string; readonly rate: Estimate; readonly lead: Estimate }>
  readonly tunings: ReadonlyArray<Tuning>
}

interface Outcome {
  readonly person: number
  /** 1 or 0 for each ranker. */
  readonly hits: ReadonlyArray<number>
}

/** The events of one person are not independent, so the interval treats each person as one observation. */
const estimate = (outcomes: ReadonlyArray<Outcome>, valueOf: (hits: Outcome["hits"]) => number): Estimate => {
  const mean = outcomes.reduce((sum, { hits }) => sum + valueOf(hits), 0) / outcomes.length
  const deviations = new Map<number, number>()
  for (const { hits, person } of outcomes) deviations.set(person, (deviations.get(person) ?? 0) + valueOf(hits) - mean)
  const squares = [...deviations.values()].reduce((sum, one) => sum + one ** 2, 0)
  return { mean: 100 * mean, margin: 196 * Math.sqrt(squares) / outcomes.length }
}

/** Asks before about `samples` events of the last fifth. Rankers and the job know only the events of earlier seconds. */
export const replay = Effect.fnUntraced(function*(events: ReadonlyArray<Event>, samples: number, followers: number) {
  const production = Production.make(followers, events[0]?.seconds ?? 0)
  const simple = SimpleRankers.make(events)
  const firsts = new Map<number, number>()
  const owns = new Map<number, Set<number>>()
  const ownOf = (person: number) => owns.get(person) ?? owns.set(person, new Set()).get(person)!
  const due = tunedAt.map((share) => Math.floor(share * events.length))
  const tunings: Array<Tuning> = []
  const outcomes: Array<Outcome> = []
  const from = Math.floor(events.length * 0.8)
  const step = Math.max(1, Math.floor((events.length - from) / samples))
  let [known, unshowable] = [0, 0]
  for (let at = from; at < events.length; at += step) {
    const { item, person, seconds } = events[at]!
    for (; events[known]!.seconds < seconds; known++) {
      const event = events[known]!
      if (!ownOf(event.person).has(event.item)) {
        ownOf(event.person).add(event.item)
        if (!firsts.has(event.item)) firsts.set(event.item, event.seconds)
        production.add(event)
        simple.add(event)
      }
      if (due.includes(known + 1)) tunings.push(yield* production.tune(event.seconds))
    }
    const own = ownOf(person)
    if (own.has(item)) continue
    const showable: Array<number> = []
    firsts.forEach((first, one) => {
      if (seconds - first <= postAgeMillisMax / 1000 && !own.has(one)) showable.push(one)
    })
    if (!showable.includes(item)) {
      unshowable++
      continue
    }
    const pages = [
      yield* production.firstPage(person, seconds, pageLength),
      ...simple.rank(person, showable, seconds, pageLength)
    ]
    outcomes.push({ person, hits: pages.map((page) => Number(page.includes(item))) })
  }
  const rankers = ["For you", ...SimpleRankers.names].map((name, i) => ({
    name,
    rate: estimate(outcomes, (hits) => hits[i]!),
    lead: estimate(outcomes, (hits) => hits[0]! - hits[i]!)
  }))
  return { asked: outcomes.length, unshowable, rankers, tunings } satisfies Replayed
})
