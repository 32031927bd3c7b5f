import { assert, describe, it } from "@effect/vitest"
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Engagement } from "../../src/forYou/EngagementLog.ts"
import { learn } from "../../src/forYou/Learning.ts"
import { paceOf } from "../../src/forYou/Trials.ts"
import { historyOf } from "../../src/forYou/TuningJob.ts"

const seed = 1
const start = 29_000_000
const automatic: Score.Settings = { ...Score.defaults, automatic: ["fade", ...Tuning.learned] }

const like = (account: number, low: number, step: number): Engagement => ({
  account,
  low,
  high: 1,
  kind: 1,
  isEstablished: true,
  minute: start + Math.floor(step)
})

/** One like a minute by 150 people. `choose` returns the post of a person at a step. */
const community = (
  choose: (random: Seeded.Seeded, account: number, step: number) => number,
  first = 1,
  people = 150,
  count = 1_500
) => {
  const random = Seeded.make(seed)
  const likes = Array.from({ length: count }, (_, i) => {
    const [account, step] = [first + random.int(people), i * 1_500 / count]
    return like(account, choose(random, account, step), step)
  })
  return [...new Map(likes.toReversed().map((one) => [`${one.account} ${one.low}`, one])).values()].reverse()
}

/** Everybody likes what is new, so tastes say nothing. */
const crowd = community((random, _, step) => 1 + Math.floor(step / 5) + random.int(25))

const tune = (history: ReadonlyArray<Engagement>, settings = automatic, last?: Tuning.Tuning) =>
  learn(history.toSorted((a, b) => a.minute - b.minute), settings, last, 0)

const share = ({ weights }: Tuning.Tuning): number =>
  weights.popular / Math.max(weights.similar_likes, weights.related_posts)
const usualShare = Score.defaults.weights.popular / Score.defaults.weights.similar_likes

describe(`learning from a server's history (seed ${seed})`, () => {
  it.live("finds better weights, keeps the operator's, and changes none without proof on later events", () =>
    Effect.gen(function*() {
      const [learned, fixed] = [yield* tune(crowd), yield* tune(crowd, { ...automatic, automatic: ["fade"] })]
      assert.isAbove(share(learned), 4 * usualShare)
      assert.isAbove(learned.hits, fixed.hits)
      assert.deepStrictEqual([learned.trials, learned.popularHits], [fixed.trials, fixed.popularHits])

      const { weights } = Score.defaults
      const operator = {
        ...automatic,
        weights: { ...weights, popular: 0.3 },
        fadeMillis: 7,
        automatic: ["related_posts"] as const
      }
      assert.deepStrictEqual(Tuning.apply(operator, learned), {
        ...operator,
        weights: { ...operator.weights, related_posts: learned.weights.related_posts }
      })
      assert.deepStrictEqual((yield* tune(crowd.slice(0, 300))).weights, fixed.weights, "too few trials")

      // In the last fifth, people return to old posts of their own taste. What was fitted before does worse there.
      const turning = community((random, account, step) =>
        step < 500 || step > 1_170
          ? 10_000 + account % 10 * 100 + random.int(15)
          : 1 + Math.floor(step / 5) + random.int(25)
      )
      assert.deepStrictEqual((yield* tune(turning)).weights, fixed.weights)
    }))

  it.live("cannot be steered by a ring", () =>
    Effect.gen(function*() {
      const honest = yield* tune(crowd)
      // In small groups, the ring likes its own posts four times as often as all others. Popularity foresees none of it.
      const ring = community(
        (random, account, step) => 50_000 + account % 20 * 1_000 + Math.floor(step / 15) + random.int(4),
        1_000,
        60,
        6_000
      )
      const steered = yield* tune([...crowd, ...ring], automatic, honest)
      assert.isAbove(share(steered), 4 * usualShare)
      assert.isAbove(steered.paceMillis, honest.paceMillis / 2)

      const wordsOf = (likes: ReadonlyArray<Engagement>, kind: number) =>
        Int32Array.from(likes.flatMap(({ account, high, low, minute }) => [account, high, low, minute, kind]))
      // Likes of new accounts, and those that were taken back, are not even in the history.
      const pages = [wordsOf(ring, 2), wordsOf(crowd, 3), wordsOf(ring, 3), wordsOf(ring, -1)]
      assert.deepStrictEqual(yield* historyOf(pages), crowd)
    }))

  it("takes the time scales from the pace", () => {
    const scalesAt = (perDay: number) => {
      const history = Array.from({ length: Math.min(6_000, 14 * perDay) }, (_, i) => like(1 + i, 1, i * 1_440 / perDay))
      const settings = Tuning.apply(automatic, { paceMillis: paceOf(history), weights: Score.defaults.weights })
      return [settings.paceMillis!, settings.fadeMillis, Tuning.memoryMillisOf(settings)].map((millis) =>
        Math.round(millis / 60_000)
      )
    }
    assert.deepStrictEqual([30, 1_200, 1_000_000].map(scalesAt), [
      [1_440, 1_440, 20_160],
      [120, 120, 20_160],
      [5, 60, 2_880]
    ])
  })
})
