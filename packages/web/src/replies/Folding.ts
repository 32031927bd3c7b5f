/** Which posts a folded branch shows. Each function takes the posts of one branch, with parents before their replies. */
import type { Post } from "../api/Api.ts"

/** A branch of this size is not worth folding. */
export const wholeMax = 3

/** The first post, and the author's answer if it is near. */
export const previewOf = (posts: ReadonlyArray<Post>, author: string): ReadonlySet<string> => {
  const first = posts[0]!
  const near = posts.filter(({ inReplyToId }) => inReplyToId === first.id)
  const ids = new Set<unknown>(near.map(({ id }) => id))
  const answer = [...near, ...posts.filter(({ inReplyToId }) => ids.has(inReplyToId))].find(({ account }) =>
    account.id === author
  )
  const isSmall = posts.length + unloadedBelow(posts) <= wholeMax
  return new Set((isSmall ? posts : [first, answer ?? first]).map(({ id }) => id))
}

/** The wanted posts, and all above them. */
export const downTo = (posts: ReadonlyArray<Post>, isWanted: (post: Post) => boolean): ReadonlyArray<Post> => {
  const needed = new Set<unknown>()
  for (const post of posts.toReversed()) {
    if (needed.has(post.id) || isWanted(post)) needed.add(post.id).add(post.inReplyToId)
  }
  return posts.filter(({ id }) => needed.has(id))
}

/**
 * How many direct replies to these posts are not among them, by their counters. Those may have replies too, and the
 * reader may not see them all.
 */
export const unloadedBelow = (posts: ReadonlyArray<Post>): number => {
  const children = Map.groupBy(posts, ({ inReplyToId }) => inReplyToId)
  return posts.reduce(
    (sum, { id, repliesCount }) => sum + Math.max(0, repliesCount - (children.get(id)?.length ?? 0)),
    0
  )
}
