/** The newest part of a timeline, and its changes. A change that has no effect returns the same list. */
import type { Status } from "./Api.ts"

export interface PostList {
  /** Newest first, each id once. */
  readonly posts: ReadonlyArray<Status>
  /** The list is complete down to this id. It is 0 if the timeline has no older posts. */
  readonly floor: bigint
}

export const empty: PostList = { posts: [], floor: 0n }

/** Adds the posts that the list lacks, except those below its floor. Beyond `postsMax`, the oldest posts leave. */
export const add = (list: PostList, posts: ReadonlyArray<Status>, postsMax: number): PostList => {
  const known = new Set(list.posts.map(({ id }) => id))
  const added = posts.filter(({ id }) => BigInt(id) >= list.floor && !known.has(id))
  if (added.length === 0) return list
  const all = [...list.posts, ...added].sort((a, b) => BigInt(a.id) < BigInt(b.id) ? 1 : -1)
  return all.length <= postsMax
    ? { posts: all, floor: list.floor }
    : { posts: all.slice(0, postsMax), floor: BigInt(all[postsMax - 1]!.id) }
}

/** Replaces a post, also inside its reposts. A response that was overtaken by an edit is ignored. */
export const replace = (list: PostList, post: Status): PostList => {
  const isOutdated = (old: Status | null): boolean =>
    old?.id === post.id && (old.edited_at ?? "") <= (post.edited_at ?? "")
  if (!list.posts.some((old) => isOutdated(old) || isOutdated(old.reblog))) return list
  const posts = list.posts.map((old) =>
    isOutdated(old) ? post : isOutdated(old.reblog) ? { ...old, reblog: post } : old
  )
  return { posts, floor: list.floor }
}

export const filter = (list: PostList, stays: (post: Status) => boolean): PostList => {
  const posts = list.posts.filter(stays)
  return posts.length === list.posts.length ? list : { posts, floor: list.floor }
}

/** Removes a post, and its reposts. */
export const remove = (list: PostList, id: string): PostList =>
  filter(list, (post) => post.id !== id && post.reblog?.id !== id)
