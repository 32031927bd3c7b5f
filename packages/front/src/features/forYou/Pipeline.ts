/**
 * Turns a reader's candidates (Sources.ts) into a list: filters, score and variety. Loading a post costs more than all
 * other steps. So a list is ordered by estimates, and each page loads only the posts that are about to get a place.
 */
import * as Controls from "@rookery/domain/forYou/Controls"
import * as Score from "@rookery/domain/forYou/Score"
import * as Variety from "@rookery/domain/forYou/Variety"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import { optionsOf } from "../../Settings.ts"
import { smallFollowers } from "./CommonLists.ts"
import type { Entry } from "./Entries.ts"
import * as Reader from "./Reader.ts"
import { scoringOf } from "./Sources.ts"

/** New posts in a list. As many earlier ones may follow. */
export const listMax = 100

/** How many candidates beyond the wanted places each round loads. The last round settles for what it has. */
const spares = [2, 12, 60, 400]

/** A list keeps more candidates than it has places if the reader's filters refuse many, but at most this many. */
const keptMax = 400

/** Placed entries come first. */
export interface List {
  readonly entries: ReadonlyArray<Entry>
  /** What this request has loaded: the posts that passed the filters, and undefined for the others. */
  readonly items: Map<bigint, Hydrated | undefined>
}

const offerOf = (reader: Reader.Reader, { id, signals }: Entry, item: Hydrated): Score.Offer | undefined => {
  if (Reader.followsSource(reader, item)) return "followed_account"
  if (Rules.followedTagOf(reader.bits, item) !== undefined) return "followed_hashtag"
  if ((signals.recent ?? signals.small_account) === undefined) return undefined
  const isSmall = item.author.row.followers < smallFollowers && Reader.ageOf(reader, id) < Score.engagementMillis
  return isSmall ? "small_account" : "recent"
}

/** Replaces the estimates of an entry by what its post says. */
export const refine = (deps: Reader.Needs, reader: Reader.Reader, entry: Entry, item: Hydrated): Entry => {
  const { author: { row }, rendered } = item
  const { followed_account: _, recent: _recent, small_account: _small, ...engaged } = entry.signals
  const signals: Score.Signals = engaged
  const offer = offerOf(reader, entry, item)
  const { fadeMillis } = scoringOf(reader, entry.isEarlier)
  if (offer !== undefined) signals[offer] = Score.fade(Reader.ageOf(reader, entry.id), fadeMillis)
  const isStranger = offer !== "followed_account" && offer !== "followed_hashtag"
  // Otherwise popular posts would reach strangers without the review that trends need.
  if (optionsOf(deps.settings).trends_need_review && isStranger) delete signals.popular
  return {
    ...entry,
    signals,
    factor: reader.showLess.length === 0 ? 1 : Controls.factorOf(reader.showLess, row.id, rendered.tags),
    state: "loaded",
    isStranger,
    author: row.no,
    thread: rendered.replyToAuthor === null ? entry.id : rendered.post.replyTo ?? entry.id
  }
}

interface Scored extends Variety.Placeable {
  readonly entry: Entry
}

/** An unknown author counts as one of their own. */
const scorer = ({ scoring }: Reader.Reader) => {
  let unknown = 0
  return (entry: Entry): Scored => ({
    entry,
    score: Score.sumOf(entry.signals, scoring) * entry.factor,
    author: entry.author || --unknown,
    thread: entry.thread,
    isStranger: entry.isStranger,
    isSmall: entry.signals.small_account !== undefined
  })
}

const isEstimated = ({ entry }: Scored): boolean => entry.state === "estimated"

/** Gives the first `count` entries their final places, as far as candidates pass the filters. */
export const place = Effect.fnUntraced(function*(
  deps: Reader.Needs,
  reader: Reader.Reader,
  list: List,
  count: number
): Effect.fn.Return<List, StoreError> {
  const { entries, items } = list
  const placed = entries.filter(({ state }) => state === "placed")
  if (placed.length >= count || placed.length === entries.length) return list
  const scored = scorer(reader)
  const before = placed.filter(({ isEarlier }) => isEarlier === entries.at(-1)!.isEarlier).map(scored)
  const free = listMax - before.length
  const wanted = Math.min(count - placed.length, free)
  const arrange = (posts: ReadonlyArray<Scored>, length: number) =>
    Variety.arrange(posts, reader.controls.strangers / 100, length, before)
  // A thread is known as far as its posts, or their parents, are loaded.
  const threads = new Map(placed.map(({ id, thread }) => [id, thread]))

  let pool = entries.slice(placed.length).map(scored).filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)
  let [loaded, passed] = [0, 0]
  for (const spare of spares) {
    const next = arrange(pool, wanted + spare)
    if (!next.slice(0, wanted).some(isEstimated)) break
    const due = next.filter(isEstimated).map(({ entry }) => entry).sort((a, b) => a.id < b.id ? -1 : 1)
    for (const { id } of due) items.set(id, undefined)
    for (const item of yield* Reader.admitted(deps, reader, due.map(({ id }) => id))) items.set(item.rendered.id, item)
    const refined = due.flatMap((estimate) => {
      const item = items.get(estimate.id)
      if (item === undefined) return []
      const entry = refine(deps, reader, estimate, item)
      const thread = threads.get(entry.thread) ?? entry.thread
      threads.set(entry.id, thread)
      return [scored({ ...entry, thread })]
    }).filter(({ score }) => score > 0)
    const replaced = new Set(due)
    pool = [...pool.filter(({ entry }) => !replaced.has(entry)), ...refined]
    loaded += due.length
    passed += refined.length
  }

  const next = arrange(pool.filter((one) => !isEstimated(one)), wanted)
  // Of the rest, the list keeps the entries that later pages will most likely show.
  before.push(...next)
  const isNew = before.length === next.length
  const rest = next.length < wanted || next.length >= free ? [] : arrange(
    pool.filter((one) => !next.includes(one)),
    isNew ? Math.min(keptMax, Math.ceil((free - wanted) * (loaded + 1) / (passed + 1))) : keptMax
  )
  const added = next.map(({ entry }): Entry => ({ ...entry, state: "placed" }))
  return { entries: [...placed, ...added, ...rest.map(({ entry }) => entry)], items }
})
