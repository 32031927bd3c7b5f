/**
 * Replays a log of engagements through the ranking code, with a simulated clock. Before a sample of them, it asks
 * whether the item is among the person's first 20. The log has no follows and no authors, so this tests the sources
 * `similar_likes` and `popular`.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Variety from "@rookery/domain/forYou/Variety"
import * as Candidates from "@rookery/graph/forYou/Candidates"
import * as EngagementLog from "@rookery/graph/forYou/EngagementLog"
import { gunzipSync } from "node:zlib"

export interface Event {
  readonly seconds: number
  /** People and items are numbered from 1. */
  readonly person: number
  readonly item: number
}

const pageLength = 20
const baselineHalfLifeSeconds = 7_200
const bytesMax = 1024 ** 3

/** Reads lines of `seconds person item`, plain or in gzip. Throws `RangeError` for a line of another form. */
export const parse = (file: Buffer): ReadonlyArray<Event> => {
  const text = (file[0] === 0x1f && file[1] === 0x8b ? gunzipSync(file) : file).toString()
  const numbering = () => {
    const numbers = new Map<string, number>()
    return (name: string): number => numbers.get(name) ?? numbers.set(name, numbers.size + 1).size
  }
  const [personOf, itemOf] = [numbering(), numbering()]
  return text.split("\n").flatMap((raw, index) => {
    const line = raw.trim()
    if (line === "" || line.startsWith("#")) return []
    const [time, person, item] = line.split(/[\s,]+/)
    if (item === undefined || !(Number(time) >= 0)) {
      throw new RangeError(`line ${index + 1} of the events is not "seconds person item"`)
    }
    return [{ seconds: Number(time), person: personOf(person!), item: itemOf(item) }]
  }).sort((a, b) => a.seconds - b.seconds)
}

/** Returns the first page of a person, who has engaged with the items in `own`. */
type Rank = (person: number, own: ReadonlySet<number>, seconds: number) => ReadonlyArray<number>

const makeForYou = (settings: Score.Settings) => {
  const log = EngagementLog.make(bytesMax, settings.fadeMillis)
  const candidates = Candidates.make(log, settings)
  const add = ({ item, person, seconds }: Event): void =>
    log.add({ account: person, low: item, high: 0, kind: 1, isEstablished: true, minute: Math.floor(seconds / 60) })
  const rank: Rank = (reader, own, seconds) => {
    const excluded = Array.from(own, BigInt)
    const seeds = Candidates.seedsFrom(candidates.ownOf(reader), excluded.toReversed())
    const found = candidates.find({ reader, followees: [], seeds, offered: [], excluded }, seconds * 1000)
    const scored = Candidates.merge([found]).map((engaged) => ({
      score: Score.sumOf(Score.signalsOf([], engaged, 0, settings), settings),
      author: Number(engaged.id),
      thread: engaged.id,
      isStranger: true,
      isSmall: false
    }))
    return Variety.arrange(scored, 1, pageLength).map(({ thread }) => Number(thread))
  }
  return { add, rank }
}

/** Both rank the items that somebody engaged with in the last 48 hours. */
const makeBaselines = () => {
  const items = new Map<number, { readonly first: number; last: number; popularity: number }>()
  const faded = (popularity: number, seconds: number) => popularity * 2 ** (-seconds / baselineHalfLifeSeconds)
  const add = ({ item, seconds }: Event): void => {
    const known = items.get(item) ?? { first: seconds, last: seconds, popularity: 0 }
    items.set(item, { ...known, last: seconds, popularity: faded(known.popularity, seconds - known.last) + 1 })
  }
  const by =
    (scoreOf: (item: NonNullable<ReturnType<typeof items.get>>, now: number) => number): Rank => (_, own, now) => {
      const active: Array<readonly [item: number, score: number]> = []
      for (const [item, known] of items) {
        if (now - known.last <= Score.engagementMillis / 1000 && !own.has(item)) {
          active.push([item, scoreOf(known, now)])
        }
      }
      return active.sort((a, b) => b[1] - a[1]).slice(0, pageLength).map(([item]) => item)
    }
  return {
    add,
    isActive: (item: number, now: number) =>
      now - (items.get(item)?.last ?? -Infinity) <= Score.engagementMillis / 1000,
    newest: by(({ first }) => first),
    fading: by(({ last, popularity }, now) => faded(popularity, now - last))
  }
}

export interface Replayed {
  readonly asked: number
  /** Sampled events that no ranking could foresee, since nobody had engaged with the item in 48 hours. */
  readonly unforeseeable: number
  /** Hits among the `asked`. */
  readonly hits: Readonly<Record<"forYou" | "fading" | "newest", number>>
}

/** Asks before about `samples` events of the last fifth. A ranking knows only the events of earlier seconds. */
export const replay = (events: ReadonlyArray<Event>, samples: number, settings = Score.defaults): Replayed => {
  const forYou = makeForYou(settings)
  const baselines = makeBaselines()
  const ranks = { forYou: forYou.rank, fading: baselines.fading, newest: baselines.newest }
  const hits = { forYou: 0, fading: 0, newest: 0 }
  const owns = new Map<number, Set<number>>()
  const ownOf = (person: number) => owns.get(person) ?? owns.set(person, new Set()).get(person)!
  const from = Math.floor(events.length * 0.8)
  const step = Math.max(1, Math.floor((events.length - from) / samples))
  let [known, asked, unforeseeable] = [0, 0, 0]
  for (let at = from; at < events.length; at += step) {
    const { item, person, seconds } = events[at]!
    for (; events[known]!.seconds < seconds; known++) {
      const event = events[known]!
      if (ownOf(event.person).has(event.item)) continue
      ownOf(event.person).add(event.item)
      forYou.add(event)
      baselines.add(event)
    }
    if (ownOf(person).has(item)) continue
    if (!baselines.isActive(item, seconds)) {
      unforeseeable++
      continue
    }
    asked++
    for (const name of ["forYou", "fading", "newest"] as const) {
      if (ranks[name](person, ownOf(person), seconds).includes(item)) hits[name]++
    }
  }
  return { asked, unforeseeable, hits }
}
