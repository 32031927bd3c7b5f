/** An author gives a published post fewer readers. Its stored visibility only ever rises (docs/decisions/0218). */
import * as Audience from "./Audience.ts"
import { type Target, targets } from "./NarrowingTargets.ts"
import { type Post, visibilityNumber } from "./Post.ts"

export { type Target, targets }

/** The target with this stored visibility. Undefined for that of public posts. */
export const targetOf = (visibility: number): Target | undefined => targets[visibility - 1]

export const numberOf = (target: Target): number => visibilityNumber(Audience.storedFor(target))

export const refusals = {
  cannot_widen: "A post cannot get a wider audience",
  cannot_narrow: "Messages, comments, reposts and posts in groups keep their audience"
} as const

/** Why the post cannot get this audience. Asking for its present audience is no fault. */
export const refusalOf = (
  post: Pick<Post, "parts" | "repostOf" | "visibility">,
  target: Target
): keyof typeof refusals | undefined => {
  const audience = Audience.of(post)
  if (post.repostOf !== null || !(Audience.reachesFollowers(audience) || Audience.isOnlyMe(audience))) {
    return "cannot_narrow"
  }
  return numberOf(target) < visibilityNumber(post.visibility) ? "cannot_widen" : undefined
}

/** Whether the author who sends `choice` with an edit means fewer readers than the post has. */
export const isAskedBy = (choice: Audience.Choice, post: Pick<Post, "parts" | "visibility">): boolean =>
  choice === "only_me"
    ? !Audience.isOnlyMe(Audience.of(post))
    : visibilityNumber(Audience.storedFor(choice)) > visibilityNumber(post.visibility)
