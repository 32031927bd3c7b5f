/** Tells the owner what "For you" has learned, and how well it does. */
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { Route } from "../../http/Route.ts"
import * as AdminAccess from "../moderation/AdminAccess.ts"
import * as ForYouSchemas from "./ForYouSchemas.ts"
import type * as Reader from "./Reader.ts"

const originOf = (given: Score.Settings, inUse: Score.Settings, source: Score.Source) => {
  if (inUse.weights[source] !== given.weights[source]) return "learned"
  const isLearnable = Tuning.learned.some((one) => one === source)
  const isSet = isLearnable
    ? !Tuning.isAutomatic(given, source)
    : given.weights[source] !== Score.defaults.weights[source]
  return isSet ? "setting" : "default"
}

const minutes = (millis: number): number => Math.round(millis / 60_000)

const entity = (given: Score.Settings, tuning: Tuning.Tuning | undefined) => {
  const inUse = Tuning.apply(given, tuning)
  const rate = (hits: "hits" | "popularHits") =>
    tuning?.trials ? Number((tuning[hits] / tuning.trials).toFixed(3)) : null
  return {
    measured_at: tuning === undefined ? null : new Date(tuning.at).toISOString(),
    trials: tuning?.trials ?? 0,
    hit_rate: rate("hits"),
    popularity_hit_rate: rate("popularHits"),
    fade_minutes: minutes(inUse.fadeMillis),
    pace_minutes: inUse.paceMillis === undefined ? null : minutes(inUse.paceMillis),
    weights: Score.sources.map((source) => ({
      source,
      weight: inUse.weights[source],
      origin: originOf(given, inUse, source)
    } as const))
  }
}

export const route = (deps: Pick<Deps, "accounts"> & Pick<Reader.Needs, "forYou" | "scoring">): Route =>
  AdminAccess.administrative(deps, "GET", "for_you", "admin:read", {
    summary: 'What "For you" has learned from this server',
    answer: ForYouSchemas.ForYouTuning
  }, () => Effect.map(deps.forYou.tuning, (tuning) => Answer.json(entity(deps.scoring, tuning))))
