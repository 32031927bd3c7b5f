/** What a server has learned from its own history: its pace, and the weights of the sources that a replay can judge. */
import * as Score from "./Score.ts"

/** These depend on the engagement alone. The other sources need the follows of that time, which no log has. */
export const learned = ["similar_likes", "related_posts", "popular"] as const
export type Weights = Readonly<Record<(typeof learned)[number], number>>

export interface Tuning {
  /** When it was measured, in milliseconds since 1970. */
  readonly at: number
  /** The time in which the server gets `paceEngagements`, within limits. */
  readonly paceMillis: number
  readonly weights: Weights
  /** The latest engagements that were replayed, and for how many the post was among the person's first 20. */
  readonly trials: number
  readonly hits: number
  /** The same for a ranking by `popular` alone. */
  readonly popularHits: number
}

/** The pace is the time for this many engagements. */
export const paceEngagements = 100

/** Returns for how long the server remembers engagements at its pace. Posts of followees count as new for as long. */
export const memoryMillisOf = ({ paceMillis = 0 }: Score.Settings): number =>
  Math.min(
    Score.postAgeMillisMax,
    Math.max(Score.engagementMillis, paceMillis * Score.engagementsKept / paceEngagements)
  )

/** Processes read the tuning again after this time. */
export const freshMillis = 60_000

export const isAutomatic = ({ automatic = [] }: Score.Settings, what: Score.Source | "fade"): boolean =>
  automatic.includes(what)

/** Returns the settings in effect. What the operator has set stays. */
export const apply = (settings: Score.Settings, tuning?: Pick<Tuning, "paceMillis" | "weights">): Score.Settings => {
  if (tuning === undefined) return settings
  const weights = { ...settings.weights }
  for (const source of learned) if (isAutomatic(settings, source)) weights[source] = tuning.weights[source]
  if (!isAutomatic(settings, "fade")) return { ...settings, weights }
  // A reader's followees do not post faster because the server is large.
  const { paceMillis } = tuning
  return { ...settings, weights, paceMillis, fadeMillis: Math.max(settings.fadeMillis, paceMillis) }
}
