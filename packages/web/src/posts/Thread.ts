/** Arranges the replies to a post as a tree. */
import type { Post } from "../api/Api.ts"

export interface Reply {
  readonly post: Post
  readonly replies: ReadonlyArray<Reply>
}

/** Whether `reply`, which stands below `post`, is by the same author and does not answer a missing post of somebody else. */
const continues = (post: Post, reply: Post): boolean =>
  reply.account.id === post.account.id &&
  (reply.inReplyToId === post.id || reply.inReplyToAccountId === post.account.id)

/**
 * Returns the replies to `root`, in the given order. Those of the root's author come first, since a thread often continues
 * there. A reply whose parent is missing, because it was deleted or hidden, stands directly below the root.
 */
export const treeOf = (root: Post, descendants: ReadonlyArray<Post>): ReadonlyArray<Reply> => {
  const known = new Set([root.id, ...descendants.map(({ id }) => id)])
  const children = Map.groupBy(
    descendants,
    ({ inReplyToId }) => inReplyToId && known.has(inReplyToId) ? inReplyToId : root.id
  )
  const isFirst = (post: Post): boolean =>
    known.has(post.inReplyToId!) ? post.account.id === root.account.id : continues(root, post)
  // Without recursion, since a chain can be thousands deep.
  const nodes = new Map(descendants.map((post) => [post.id, { post, replies: [] as ReadonlyArray<Reply> }]))
  const repliesTo = (id: string): ReadonlyArray<Reply> =>
    (children.get(id) ?? [])
      .toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a)))
      .map((post) => nodes.get(post.id)!)
  for (const [id, node] of nodes) node.replies = repliesTo(id)
  return repliesTo(root.id)
}

/** Posts that follow one another in one column, and the replies that branch off it. */
export interface Column {
  readonly posts: ReadonlyArray<Post>
  readonly branches: ReadonlyArray<Column>
}

/**
 * A column goes on with a post that is `kept` in it, or else with the author's own next post. If `mayTakeTurns`, it
 * also goes on with an only reply.
 */
const follow = (first: Reply, mayTakeTurns: boolean, kept?: ReadonlySet<string>) => {
  const posts: Array<Post> = []
  const branches: Array<ReadonlyArray<Reply>> = []
  for (let at: Reply | undefined = first; at !== undefined;) {
    const { post, replies }: Reply = at
    const next: Reply | undefined = replies.find((reply) => kept?.has(reply.post.id)) ??
      replies.find((reply) => continues(post, reply.post)) ??
      (mayTakeTurns && replies.length === 1 ? replies[0] : undefined)
    posts.push(post)
    branches.push(replies.filter((reply) => reply !== next))
    at = next
  }
  return { posts, others: branches.flat() }
}

/** Branches are nested at most this deep. Styles stop indenting earlier, and browsers fail on very deep documents. */
const depthMax = 8

/** Returns the columns of these replies and of all below them, in the order of reading. */
const sideBySide = (replies: ReadonlyArray<Reply>): ReadonlyArray<Column> => {
  const columns: Array<Column> = []
  const waiting = replies.toReversed()
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    const { others, posts } = follow(at, true)
    columns.push({ posts, branches: [] })
    waiting.push(...others.toReversed())
  }
  return columns
}

const columnOf = (first: Reply, depth: number, kept?: ReadonlySet<string>): Column => {
  const { others, posts } = follow(first, depth > 0, kept)
  return { posts, branches: depth < depthMax ? others.map((reply) => columnOf(reply, depth + 1)) : sideBySide(others) }
}

/** Returns the column that begins with `root`: its author's thread. All other replies are branches. */
export const columnsOf = (root: Post, descendants: ReadonlyArray<Post>): Column =>
  columnOf({ post: root, replies: treeOf(root, descendants) }, 0)

/** Returns the column of a branch of `root`, from some of its posts. The first of them begins it. */
export const branchOf = (root: Post, posts: ReadonlyArray<Post>, kept?: ReadonlySet<string>): Column =>
  columnOf(treeOf(root, posts).find(({ post }) => post === posts[0])!, 1, kept)

/** In the order of reading. */
export const postsOf = ({ branches, posts }: Column): Array<Post> => [...posts, ...branches.flatMap(postsOf)]
