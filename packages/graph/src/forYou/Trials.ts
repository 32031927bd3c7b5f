/**
 * Replays a server's engagements. Before a sample of them it searches as for a reader, and notes the signals of the post
 * that the person then chose, and of its rivals. Any weights can be judged by these trials without another search.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import * as Candidates from "./Candidates.ts"
import * as EngagementLog from "./EngagementLog.ts"

type Engagement = EngagementLog.Engagement

export interface Trial {
  readonly account: number
  /** The values of `Tuning.learned` for each post. The chosen one is first, with 0 if the search missed it. */
  readonly signals: Float32Array
}

export const pageLength = 20

const trialsMax = 2_000

/** Maximum engagements of one account that count for the pace and the weights. They are called its votes. */
const votesMax = 20

/** The pace is measured over the latest 5,000 votes. */
const pace = { engagements: Tuning.paceEngagements, over: 5_000, millisMin: 5 * 60_000, millisMax: 24 * 3_600_000 }

/** Adding this many engagements to a log takes about as long as a search. */
const addedAtOnce = 2_000

/** Returns the indexes of the engagements from `from` on that have a vote, newest first. */
const votesIn = (history: ReadonlyArray<Engagement>, from: number): ReadonlyArray<number> => {
  const counts = new Map<number, number>()
  const votes: Array<number> = []
  for (let at = history.length - 1; at >= from; at--) {
    const { account } = history[at]!
    const count = counts.get(account) ?? 0
    if (count === votesMax) continue
    counts.set(account, count + 1)
    votes.push(at)
  }
  return votes
}

/** `history` is oldest first, and not empty. A server's first engagements count as spread over a day at least. */
export const paceOf = (history: ReadonlyArray<Engagement>): number => {
  const votes = votesIn(history, 0).slice(0, pace.over)
  const minutes = history.at(-1)!.minute - history[votes.at(-1)!]!.minute
  const millis = Math.max(minutes, votes.length < pace.engagements ? 24 * 60 : 0) * 60_000
  return Math.min(pace.millisMax, Math.max(pace.millisMin, Math.round(millis * pace.engagements / votes.length)))
}

/** Undefined if the person has engaged with the post before, or nobody has. */
const trialOf = (
  log: EngagementLog.EngagementLog,
  candidates: Candidates.Candidates,
  { account, high, low, minute }: Engagement,
  settings: Score.Settings
): Trial | undefined => {
  const chosen = Snowflake.fromWords(high >>> 0, low >>> 0)
  const own = candidates.ownOf(account)
  if (log.posts.slotOf(low, high) === -1 || own.includes(chosen)) return undefined
  const known = new Set(own)
  // Popularity must have its own first page among the rivals, whatever the weights are.
  const offered = candidates.popular().filter((id) => !known.has(id)).slice(0, 2 * pageLength)
  const question = { reader: account, followees: [], seeds: Candidates.seedsFrom(own, []), offered, excluded: own }
  const found = Candidates.merge([candidates.find(question, minute * 60_000)])
  const signals = new Float32Array((found.length + 1) * Tuning.learned.length)
  found.forEach((engaged, i) => {
    const values = Score.signalsOf([], engaged, 0, settings)
    const at = engaged.id === chosen ? 0 : (i + 1) * Tuning.learned.length
    signals[at] = values.similar_likes ?? 0
    signals[at + 1] = values.related_posts ?? 0
    signals[at + 2] = values.popular ?? 0
  })
  return { account, signals }
}

/** Returns trials from the later half of the history, oldest first. Other work goes on between two of them. */
export const replay = Effect.fnUntraced(function*(history: ReadonlyArray<Engagement>, settings: Score.Settings) {
  const log = EngagementLog.make(Infinity, settings.fadeMillis)
  const candidates = Candidates.make(log, settings)
  const votes = votesIn(history, Math.floor(history.length / 2))
  const count = Math.min(trialsMax, votes.length)
  const asked = new Set(Array.from({ length: count }, (_, i) => votes[Math.floor(i * votes.length / count)]!))
  const trials: Array<Trial> = []
  for (let at = 0; at < history.length; at++) {
    const trial = asked.has(at) ? trialOf(log, candidates, history[at]!, settings) : undefined
    if (trial !== undefined) trials.push(trial)
    log.add(history[at]!)
    if (trial !== undefined || at % addedAtOnce === 0) yield* Effect.yieldNow
  }
  return trials
})
