/** A person's like of a post, with or without an emoji, and what it changes in a copy of the post. */
import type { Entity, Post } from "../api/Api.ts"

/** An emoji, or the shortcode of a custom one with its picture. */
export type Named = Pick<Reaction, "name" | "staticUrl" | "url">

export type Reaction = Entity<"Reaction">

/** `true` is a like without an emoji. */
export type Like = boolean | Named

export const reactionsOf = (post: Post): Array<Reaction> => post.reactions ?? []

const having = (post: Post, reactions: Array<Reaction>): Post => ({ ...post, reactions })

export const likeOf = (post: Post): Like => reactionsOf(post).find(({ me }) => me) ?? post.favourited

/** The server may drop or add the selector for colour. */
const isSame = (one: Named, other: Named): boolean =>
  one.name.replaceAll("\ufe0f", "") === other.name.replaceAll("\ufe0f", "")

/** Lists load at different times, so some copies of a post may have this like already. */
export const withLike = (post: Post, like: Like): Post => {
  const others = reactionsOf(post).map((one) => one.me ? { ...one, count: one.count - 1, me: false } : one)
  const all = typeof like === "boolean" ? others : others.some((one) => isSame(one, like))
    ? others.map((one) => isSame(one, like) ? { ...one, ...like, count: one.count + 1, me: true } : one)
    : [...others, { ...like, count: 1, me: true }]
  const favourited = like !== false
  const favouritesCount = Math.max(0, post.favouritesCount + Number(favourited) - Number(post.favourited))
  return having({ ...post, favourited, favouritesCount }, all.filter(({ count }) => count > 0))
}

/** Takes newer counts. Emoji keep their places, so that none moves away under a finger. */
export const withCounts = (post: Post, counts: ReadonlyArray<Reaction>): Post => {
  const known = reactionsOf(post)
  const kept = known.flatMap((one) => {
    const now = counts.find((other) => isSame(one, other))
    // The reader's own may still be on its way.
    return now !== undefined ? [{ ...now, me: one.me }] : one.me ? [{ ...one, count: 1 }] : []
  })
  const added = counts.filter((one) => !known.some((other) => isSame(one, other)))
  return having(post, [...kept, ...added.map((one) => ({ ...one, me: false }))])
}

/** Copies the fields of a post that was read later. One without reactions lacks their key. */
export const withFresh = (before: Post, fresh: Partial<Post>): Post => {
  const { reactions: _reactions, ...rest } = before
  return { ...rest, ...fresh }
}
