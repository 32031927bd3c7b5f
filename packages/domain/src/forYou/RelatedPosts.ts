/**
 * In release 0.3, a weight of 0 for `similar_likes` ended the ranking by people with the same likes. Release 0.4 added
 * `related_posts`, which ranks by them too. On a server that skipped 0.4 the two are tied, so that 0 keeps its meaning.
 */
import { Effect } from "effect"
import type * as Score from "./Score.ts"
import * as Tuning from "./Tuning.ts"

/** Whether the operator has turned `similar_likes` off, and has not set the weight of `related_posts`. */
export const dependsOnTie = (settings: Score.Settings): boolean =>
  settings.weights.similar_likes === 0 && Tuning.isAutomatic(settings, "related_posts")

/** As if the operator had set the weight to 0, so it is not learned either. */
const turnedOff = (settings: Score.Settings): Score.Settings => ({
  ...settings,
  weights: { ...settings.weights, related_posts: 0 },
  automatic: (settings.automatic ?? []).filter((what) => what !== "related_posts")
})

/** Returns what the operator's settings mean on this server. It runs `isTied` only if that matters. */
export const resolve = <E>(
  settings: Score.Settings,
  isTied: Effect.Effect<boolean, E>
): Effect.Effect<Score.Settings, E> =>
  dependsOnTie(settings)
    ? Effect.map(isTied, (tied) => tied ? turnedOff(settings) : settings)
    : Effect.succeed(settings)
