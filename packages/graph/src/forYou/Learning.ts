/** Finds the weights that would have predicted a server's engagements best. */
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import { Effect } from "effect"
import type { Engagement } from "./EngagementLog.ts"
import { paceOf, pageLength, replay, type Trial } from "./Trials.ts"

/** The job replays this many engagements. */
export const historyMax = 150_000

/** With less evidence among the later trials, the weights stay. */
const evidence = { trials: 100, accounts: 20 }

/** A weight stays within this factor of its default, so that no source vanishes. */
const range = 64

/** The search multiplies and divides one weight at a time by these, for as long as that helps. */
const steps = [4, 2, Math.SQRT2]
const passesMax = 4

const popularAlone: Tuning.Weights = { similar_likes: 0, related_posts: 0, popular: 1 }

/** Returns the score of a trial's post at `at`. */
const scorer = (weights: Tuning.Weights) => {
  const [a, b, c] = Tuning.learned.map((source) => weights[source]) as [number, number, number]
  return (signals: Float32Array, at: number): number => a * signals[at]! + b * signals[at + 1]! + c * signals[at + 2]!
}

/** `merit` weights each chosen post by its rank. It changes more smoothly than `hits`, so that luck matters less. */
const judge = (trials: ReadonlyArray<Trial>, weights: Tuning.Weights) => {
  const scoreAt = scorer(weights)
  const width = Tuning.learned.length
  let [hits, merit] = [0, 0]
  for (const { signals } of trials) {
    const chosen = scoreAt(signals, 0)
    if (chosen === 0) continue
    let above = 0
    for (let at = width; at < signals.length; at += width) if (scoreAt(signals, at) >= chosen) above++
    if (above < pageLength) hits++
    merit += 1 / (1 + (above / pageLength) ** 2)
  }
  return { hits, merit }
}

/** The sum of the best score of each trial. */
const sumOfBestScores = (trials: ReadonlyArray<Trial>, weights: Tuning.Weights): number => {
  const scoreAt = scorer(weights)
  return trials.reduce((sum, { signals }) => {
    let best = 0
    for (let at = 0; at < signals.length; at += Tuning.learned.length) best = Math.max(best, scoreAt(signals, at))
    return sum + best
  }, 0)
}

const fit = Effect.fnUntraced(function*(trials: ReadonlyArray<Trial>, settings: Score.Settings, from: Tuning.Weights) {
  const free = Tuning.learned.filter((source) => Tuning.isAutomatic(settings, source))
  const scaled = (weights: Tuning.Weights, sources: typeof free, factor: number): Tuning.Weights => {
    const changed = { ...weights }
    for (const source of sources) {
      const usual = Score.defaults.weights[source]
      const weight = Math.min(usual * range, Math.max(usual / range, weights[source] * factor))
      changed[source] = Number(weight.toPrecision(3))
    }
    return changed
  }
  let best = { weights: from, merit: judge(trials, from).merit }
  for (const step of steps) {
    for (let pass = 0, before = -1; pass < passesMax && best.merit > before; pass++) {
      before = best.merit
      for (const [source, factor] of free.flatMap((one) => [[one, step], [one, 1 / step]] as const)) {
        const weights = scaled(best.weights, [source], factor)
        const { merit } = judge(trials, weights)
        if (merit > best.merit) best = { weights, merit }
        yield* Effect.yieldNow
      }
    }
  }
  // Only the ratios matter to the trials. Rescale, so that the learned sources keep their total weight relative to the
  // followees' sources.
  const hasAnchor = Tuning.learned.some((source) => !free.includes(source) && from[source] > 0)
  if (hasAnchor || best.weights === from) return best.weights
  return scaled(
    best.weights,
    free,
    sumOfBestScores(trials, settings.weights) / sumOfBestScores(trials, best.weights) || 1
  )
})

/**
 * New weights must not be worse for the older half of the accounts either. Local numbers rise with each new account, so
 * colluding new accounts reach that half only by outnumbering the rest.
 */
const isBetter = (trials: ReadonlyArray<Trial>, weights: Tuning.Weights, than: Tuning.Weights): boolean => {
  const accounts = [...new Set(trials.map(({ account }) => account))].sort((a, b) => a - b)
  if (trials.length < evidence.trials || accounts.length < evidence.accounts) return false
  const older = trials.filter(({ account }) => account < accounts[accounts.length >> 1]!)
  const [now, before] = [judge(trials, weights), judge(trials, than)]
  return now.hits >= before.hits && now.merit > before.merit && judge(older, weights).merit >= judge(older, than).merit
}

/**
 * Fits weights to the earlier trials of `history`, and keeps them if they do better on the later ones. `history` has
 * the engagements of established accounts, oldest first, and is not empty. `now` is in milliseconds since 1970.
 */
export const learn = Effect.fnUntraced(
  function*(
    history: ReadonlyArray<Engagement>,
    settings: Score.Settings,
    last: Tuning.Tuning | undefined,
    now: number
  ) {
    const paceMillis = paceOf(history)
    const kept = last?.weights ?? Score.defaults.weights
    const current = Tuning.apply(settings, { paceMillis, weights: kept })
    const trials = yield* replay(history, current)
    const earlier = trials.slice(0, trials.length * 0.6)
    const later = trials.slice(earlier.length)
    const fitted = yield* fit(earlier, settings, current.weights)
    const inUse = isBetter(later, fitted, current.weights) ? fitted : current.weights
    // A weight of the operator is not stored, or it would outlive its setting.
    const stored = (source: keyof Tuning.Weights): number =>
      (Tuning.isAutomatic(settings, source) ? inUse : kept)[source]
    const tuning: Tuning.Tuning = {
      at: now,
      paceMillis,
      weights: {
        similar_likes: stored("similar_likes"),
        related_posts: stored("related_posts"),
        popular: stored("popular")
      },
      trials: later.length,
      hits: judge(later, inUse).hits,
      popularHits: judge(later, popularAlone).hits
    }
    return tuning
  }
)
