import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as RelatedPosts from "../../src/forYou/RelatedPosts.ts"
import * as Score from "../../src/forYou/Score.ts"
import * as Tuning from "../../src/forYou/Tuning.ts"

const learned = { paceMillis: 600_000, weights: { similar_likes: 2, related_posts: 3, popular: 4 } }

/** The weight of `related_posts` after learning, on a server whose operator has set `given`. */
const weightWith = (given: Partial<Tuning.Weights>, isTied: Effect.Effect<boolean>) => {
  const automatic = Tuning.learned.filter((source) => !(source in given))
  const settings = { ...Score.defaults, weights: { ...Score.defaults.weights, ...given }, automatic }
  return Tuning.apply(Effect.runSync(RelatedPosts.resolve(settings, isTied)), learned).weights.related_posts
}

it("turns related posts off with similar likes only where they are tied, whatever was learned", () => {
  assert.strictEqual(weightWith({ similar_likes: 0 }, Effect.succeed(true)), 0)
  assert.strictEqual(weightWith({ similar_likes: 0 }, Effect.succeed(false)), 3)
})

it("lets a set weight win, and asks the database only if the answer matters", () => {
  const unasked = Effect.die("asked")
  assert.strictEqual(weightWith({ similar_likes: 0, related_posts: 5 }, unasked), 5)
  assert.strictEqual(weightWith({ similar_likes: 1 }, unasked), 3)
  assert.strictEqual(weightWith({}, unasked), 3)
})

it("keeps the meaning of 0 in the settings of a program for release 0.3", () => {
  const { related_posts: _, ...released } = Score.defaults.weights
  const inUse = (similar_likes: number) =>
    Tuning.apply({ ...Score.defaults, weights: { ...released, similar_likes } as Score.Settings["weights"] })
  assert.deepStrictEqual([0, 1].map((weight) => inUse(weight).weights.related_posts), [0, 5])
})
