/** `VisibilityRules` for programs that were written against a release. */
import * as Live from "../src/posts/VisibilityRules.ts"

export * from "../src/posts/VisibilityRules.ts"

/** 0.5 added these facts, and rules that need them. A program that states none of them gets the rules of 0.4. */
const isOfEarlierRelease = (group: Live.ViewedGroup | undefined): group is Live.ViewedGroup =>
  group !== undefined && (group.isVisited ?? group.moderates ?? group.isBlocked ?? group.isBanned) === undefined

/**
 * In 0.4, a profile with a group's post was that group's, the mute of a group counted only in its members' own
 * timelines, and no followed hashtag brought its posts.
 */
const completed = (post: Live.ViewedPost, isInOwnTimeline: boolean): Live.ViewedPost => {
  const { group } = post
  if (!isOfEarlierRelease(group)) return post
  const isVisited = !(isInOwnTimeline && group.relationship.follows)
  return { ...post, inFollowedTag: false, group: { ...group, isVisited } }
}

/** @public */
export const hiddenBy: typeof Live.hiddenBy = (context, post, reposted) =>
  Live.hiddenBy(context, completed(post, Live.isOwnTimeline(context)), reposted && completed(reposted, false))

/** @public */
export const isShown: typeof Live.isShown = (context, post, reposted) => hiddenBy(context, post, reposted) === undefined
