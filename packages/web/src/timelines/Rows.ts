/** Orders the posts of a timeline for reading: a reply stands under the post that it answers. */
import type { Post } from "../api/Api.ts"
import { isMessage } from "../audience/Visibility.ts"

export interface Row {
  readonly post: Post
  /** The id of the newest post of its conversation, which is where the conversation stands in the timeline. */
  readonly place: string
  /** Whether it answers the post in the row above. */
  readonly isAnswer: boolean
  /** The ids of the replies that are folded below it. */
  readonly folded?: ReadonlyArray<string>
}

/** Most posts of a timeline that counts as short. */
export const shortMax = 5

/** Messages have their own pages. The API has them in home too, as other apps expect. */
export const isForHome = (post: Post): boolean => !isMessage(post)

const shownOf = (entry: Post): Post => entry.reblog ?? entry

export const rowsAsTheyAre = (posts: ReadonlyArray<Post>): ReadonlyArray<Row> =>
  posts.map((post) => ({ post, place: post.id, isAnswer: false }))

/** Adds the posts that `page` answers, and those that they answer, unless they are shown already. */
const withParents = (page: ReadonlyArray<Post>, parents: ReadonlyMap<string, Post>, shown: ReadonlySet<string>) => {
  const posts = [...page]
  const ids = new Set(page.map((entry) => shownOf(entry).id))
  for (const { inReplyToId } of posts) {
    const parent = parents.get(inReplyToId ?? "")
    if (parent === undefined || ids.has(parent.id) || shown.has(parent.id)) continue
    ids.add(parent.id)
    posts.push(parent)
  }
  return posts
}

/** `posts` are the newest first. */
const rowsOfPage = (posts: ReadonlyArray<Post>): ReadonlyArray<Row> => {
  const byId = new Map(posts.map((entry) => [shownOf(entry).id, entry]))
  const parentOf = (entry: Post): Post | undefined => byId.get(shownOf(entry).inReplyToId ?? "")
  const rootOf = (entry: Post): Post => {
    const parent = parentOf(entry)
    return parent === undefined ? entry : rootOf(parent)
  }
  const replies = Map.groupBy(posts.toReversed(), parentOf)
  const withReplies = (entry: Post): ReadonlyArray<Post> => {
    const isOwn = (reply: Post): number => Number(shownOf(reply).account.id === shownOf(entry).account.id)
    return [entry, ...(replies.get(entry) ?? []).toSorted((a, b) => isOwn(b) - isOwn(a)).flatMap(withReplies)]
  }
  return [...Map.groupBy(posts, rootOf)].flatMap(([root, [newest]]) =>
    withReplies(root).map((post, i, all) => ({
      post,
      place: newest!.id,
      isAnswer: i > 0 && parentOf(post) === all[i - 1]
    }))
  )
}

/**
 * Returns each post once. `parents` are answered posts from outside of the pages. Each page is ordered by itself, so a
 * page that loads later never changes the rows that somebody is reading.
 */
export const rowsOf = (pages: ReadonlyArray<ReadonlyArray<Post>>, parents: ReadonlyArray<Post>): ReadonlyArray<Row> => {
  const byId = new Map(parents.map((post) => [post.id, post]))
  const shown = new Set<string>()
  return pages.flatMap((page) => {
    const posts = withParents(page.filter(({ id }) => !shown.has(id)), byId, shown)
    for (const { id } of posts) shown.add(id)
    return rowsOfPage(posts)
  })
}
