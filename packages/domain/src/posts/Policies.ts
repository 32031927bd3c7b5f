/**
 * An author's choice of who may reply to a post, or quote it. Each policy admits those of the next one too.
 * `policy_admits` in store/replies/functions.sql repeats the decision for the commit.
 */
export const policies = ["everybody", "followers", "mentioned", "nobody"] as const
export type Policy = (typeof policies)[number]

/** What somebody is to the post. */
export interface Standing {
  readonly self: boolean
  /** Whether they follow its author. */
  readonly follows: boolean
  readonly mentioned: boolean
}

export const admits = (policy: Policy, { follows, mentioned, self }: Standing): boolean =>
  self || policy === "everybody" || (policy !== "nobody" && mentioned) || (policy === "followers" && follows)
