/**
 * The order of the replies to a post: its author's own thread, then the others depth first, the oldest sibling first.
 * A direct reply with all that is below it is a branch. Long threads are read a few branches at a time.
 */
import type { AccountId, PostId } from "../ids/Ids.ts"

/** Most replies in one answer, for a member as in Mastodon, and for a visitor. */
export const pageMax = { member: 4_096, visitor: 200 } as const

/** Most posts above the opened one in one answer. */
export const ancestorsMax = 100

/** Most replies in one read of ids. Of a larger branch, those nearest to the post are read. */
export const readMax = 8_192

/** Deleted and hidden replies are included, since others hang below them. */
export interface Reply {
  readonly id: PostId
  readonly parent: PostId
  /** Whether the author of the opened post wrote it. */
  readonly isByAuthor: boolean
}

export interface BranchQuery {
  /** The author of the opened post. */
  readonly author: AccountId
  /** The first branch. 0 for the beginning, which includes the author's own thread wherever it branches off. */
  readonly from: bigint
  /** Replies to read, at most `readMax`. There may be more if the first branch is larger. */
  readonly size: number
}

export interface Branches {
  /** In any order. Some may be there twice. */
  readonly replies: ReadonlyArray<Reply>
  /** The first branch that was not read. */
  readonly next: PostId | null
  /** Whether replies are missing from these branches. */
  readonly isCut: boolean
}

/** Joins what two datacenters have for the same query. */
export const merge = (a: Branches, b: Branches): Branches => ({
  replies: [...a.replies, ...b.replies],
  next: a.next === null || (b.next !== null && b.next < a.next) ? b.next : a.next,
  isCut: a.isCut || b.isCut
})

/** A reply, and the `from` of a query that finds it again. */
export interface Place {
  readonly id: PostId
  readonly from: bigint
}

/** Returns the replies in their order. It does not recurse, since a chain can be thousands deep. */
export const inOrder = (post: PostId, from: bigint, { next, replies }: Branches): ReadonlyArray<Place> => {
  const unique = new Map(replies.map((reply) => [reply.id, reply]))
  const children = Map.groupBy([...unique.values()].sort((a, b) => a.id < b.id ? 1 : -1), ({ parent }) => parent)
  const [own, others] = [new Array<Place>(), new Array<Place>()]
  const waiting = (children.get(post) ?? []).map(({ id, isByAuthor }) => ({ id, branch: id, isOwn: isByAuthor }))
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    const { branch, id, isOwn } = at
    if (isOwn) own.push({ id, from: 0n })
    else if (branch >= from && (next === null || branch < next)) others.push({ id, from: branch })
    for (const child of children.get(id) ?? []) waiting.push({ id: child.id, branch, isOwn: isOwn && child.isByAuthor })
  }
  return from === 0n ? [...own, ...others] : others
}

/** Moves the leading replies (replies/TopOrder.ts) out of their branches, to the end of the author's own thread. */
export const withLeading = (
  places: ReadonlyArray<Place>,
  from: bigint,
  leading: ReadonlyArray<PostId>
): ReadonlyArray<Place> => {
  if (leading.length === 0) return places
  const moved = new Set(leading)
  const others = places.filter((place) => place.from > 0n && !moved.has(place.id))
  if (from > 0n) return others
  const own = places.flatMap((place) => place.from === 0n ? place.id : [])
  return [...Array.from(new Set([...own, ...leading]), (id) => ({ id, from })), ...others]
}
