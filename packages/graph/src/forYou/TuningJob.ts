/**
 * Learns from the latest engagement once an hour, on one runner. Without new engagement, a round ends after checking
 * for it.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Jobs from "@rookery/observe/Jobs"
import { EngagementStore, engagementWords } from "@rookery/store/forYou/EngagementStore"
import { Clock, Effect } from "effect"
import type { Engagement } from "./EngagementLog.ts"
import { historyMax, learn } from "./Learning.ts"
import { apply } from "./RecentEngagement.ts"

const everyMillis = 3_600_000

/** The pause at the start, and until there is something to learn from. */
const firstMillis = 300_000

/** The first time span that a round reads. The span grows until it has `historyMax` engagements. */
const spanMillisMin = 600_000

/** If a longer span has this many engagements, the round keeps the previous span. */
const readMax = 4 * historyMax

/** Returns the engagements of established accounts that were not taken back, oldest first. */
export const historyOf = Effect.fnUntraced(function*(pages: ReadonlyArray<Int32Array>) {
  const standing = new Map<string, Engagement>()
  const keyOf = ({ account, high, kind, low }: Omit<Engagement, "minute" | "isEstablished">) =>
    `${account} ${high} ${low} ${kind}`
  const add = (one: Engagement): void => {
    if (!one.isEstablished) return
    standing.set(keyOf(one), standing.get(keyOf(one)) ?? one)
  }
  const atOnce = 4_000 * engagementWords
  for (const words of pages) {
    for (let at = 0; at < words.length; at += atOnce) {
      apply({ add, remove: (one) => void standing.delete(keyOf(one)) }, words.subarray(at, at + atOnce))
      yield* Effect.yieldNow
    }
  }
  return [...standing.values()].slice(-historyMax)
})

/** `shards` are all shards. */
export const round = Effect.fnUntraced(function*(settings: Score.Settings, shards: ReadonlyArray<number>) {
  const store = yield* EngagementStore
  if (!(yield* store.isLearning)) return Jobs.after(firstMillis)
  const now = yield* Clock.currentTimeMillis
  const last = yield* store.tuning
  if (last !== undefined && now - last.at < everyMillis) {
    return Jobs.after(Math.min(everyMillis, last.at + everyMillis - now))
  }
  const pause = Jobs.after(last === undefined ? firstMillis : everyMillis)

  const query = { shards, from: undefined, to: yield* store.position, newAccountMillis: settings.newAccountMillis }
  const sinceLast = Math.min(Score.postAgeMillisMax, now - (last?.at ?? 0))
  if ((yield* store.read({ ...query, spanMillis: sinceLast, after: undefined })).words.length === 0) return pause

  const read = Effect.fnUntraced(function*(spanMillis: number) {
    const found = { pages: [] as Array<Int32Array>, count: 0 }
    let after: bigint | undefined
    do {
      const page = yield* store.read({ ...query, spanMillis, after })
      found.pages.push(page.words)
      found.count += page.words.length / engagementWords
      after = page.next
    } while (after !== undefined && found.count < readMax)
    return found
  })
  let found = yield* read(spanMillisMin)
  for (let span = spanMillisMin; found.count < historyMax && span < Score.postAgeMillisMax;) {
    span = Math.min(Score.postAgeMillisMax, Math.ceil(span * Math.min(8, 1.2 * historyMax / found.count)))
    const more = yield* read(span)
    if (more.count >= readMax && found.count > 0) break
    found = more
  }
  const history = yield* historyOf(found.pages)
  if (history.length === 0) return Jobs.after(everyMillis)
  yield* store.saveTuning(yield* learn(history, settings, last, now))
  return Jobs.after(everyMillis)
})

export const start = (settings: Score.Settings, shards: ReadonlyArray<number>) =>
  Jobs.singleton(
    { name: "for-you-tuning", everyMillis: firstMillis, isDelayed: true, failure: '"For you" could not be tuned' },
    round(settings, shards)
  )
