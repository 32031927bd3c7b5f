/** Decides how an author's posts reach their followers: by push or by pull. */

/**
 * - `push`: fan-out writes the post into the window of every follower whose window is in memory.
 * - `pull`: fan-out only adds the post to the author feed caches of the runners. Reads merge it into the page.
 * - `both`: the transition between the two, in either direction.
 */
export const modes = ["push", "both", "pull"] as const
export type Mode = (typeof modes)[number]

/** An operator's setting for one author. With `auto` the follower count decides. */
export const overrides = ["auto", "push", "pull"] as const
export type Override = (typeof overrides)[number]

export interface Threshold {
  /** The number of local followers at which an author switches to pull. */
  readonly promoteAt: number
  /**
   * Below this share of `promoteAt`, an author switches back to push. The gap prevents frequent switching near the
   * threshold.
   */
  readonly demoteShare: number
}

export const defaultThreshold: Threshold = { promoteAt: 10_000, demoteShare: 0.7 }

/** The mode that an author should have. During a transition (`both`), `heading` is the transition's target. */
export const target = (
  mode: Mode,
  heading: "push" | "pull",
  override: Override,
  followers: number,
  threshold: Threshold
): "push" | "pull" => {
  if (override !== "auto") return override
  const current = mode === "both" ? heading : mode
  if (current === "push") return followers >= threshold.promoteAt ? "pull" : "push"
  return followers < threshold.promoteAt * threshold.demoteShare ? "push" : "pull"
}
