/** `VisibilityRules` for programs that were written against a release. */
import * as Live from "../src/posts/VisibilityRules.ts"

export * from "../src/posts/VisibilityRules.ts"

/** In 0.4, a profile with a group's post was that group's. A program that states none of 0.5's facts means that. */
const onProfile = (post: Live.ViewedPost): Live.ViewedPost => {
  const { group } = post
  return group === undefined || (group.isVisited ?? group.moderates ?? group.isBlocked ?? group.isBanned) !== undefined
    ? post
    : { ...post, group: { ...group, isVisited: true } }
}

/** @public */
export const hiddenBy: typeof Live.hiddenBy = (context, post, reposted) =>
  Live.hiddenBy(context, context === "profile" ? onProfile(post) : post, reposted)

/** @public */
export const isShown: typeof Live.isShown = (context, post, reposted) => hiddenBy(context, post, reposted) === undefined
