/**
 * Chooses the leading replies of a thread: with `order=top` they come right after the author's own thread. A branch
 * leads only with the replies down to a chosen one, so that a long side discussion cannot fill the first page.
 */
import type { PostId } from "../ids/Ids.ts"

/** In their order: by the viewer, by the author to somebody else, by somebody whom the viewer follows, much liked. */
export const reasons = ["own", "answer", "followed", "liked"] as const
type Reason = (typeof reasons)[number]

export interface Candidate {
  readonly id: PostId
  readonly reason: Reason
  /** 0 unless that is the reason. */
  readonly likes: number
}

export const branchesMax = 40
/** Their ids travel in every cursor. */
export const repliesMax = 60
/** A reply that is further below the post does not lead. */
export const depthMax = 10

export const candidatesMax: Readonly<Record<Reason, number>> = { own: 10, answer: 40, followed: 16, liked: 50 }

/** Replies that each reason may add. Some are always left for the last. */
const shares: Readonly<Record<Reason, number>> = { own: 10, answer: 30, followed: 8, liked: repliesMax }

/** Liked candidates of a second read, if the viewer sees too few of the first. */
export const likedMax = 400

/** Joins the candidates of several datacenters. The highest count of a reply wins, since only its owner has all likes. */
export const best = (candidates: ReadonlyArray<Candidate>, liked: number): ReadonlyArray<Candidate> =>
  reasons.flatMap((reason) => {
    const sorted = candidates.filter((one) => one.reason === reason).sort((a, b) => b.likes - a.likes)
    return Array.from(Map.groupBy(sorted, ({ id }) => id).values(), ([first]) => first!)
      .slice(0, reason === "liked" ? liked : candidatesMax[reason])
  })

export interface Visible {
  readonly id: PostId
  readonly replyTo: PostId | null
  readonly likes: number
}

/** From a direct reply down to a candidate. */
type Path = ReadonlyArray<Visible>

const byLikes = ([a]: Path, [b]: Path): number => b!.likes - a!.likes || Number(a!.id - b!.id)

const orders: Readonly<Record<Reason, (a: Path, b: Path) => number>> = {
  own: (a, b) => Number(b.at(-1)!.id - a.at(-1)!.id),
  // One long exchange must not take the place of many answers.
  answer: (a, b) => a.length - b.length || byLikes(a, b),
  followed: byLikes,
  liked: byLikes
}

const pathTo = (id: PostId, post: PostId, visible: ReadonlyMap<PostId | null, Visible>): Path => {
  const path: Array<Visible> = []
  for (let at = visible.get(id); at !== undefined && path.length < depthMax; at = visible.get(at.replyTo)) {
    path.unshift(at)
    if (at.replyTo === post) return path
  }
  return []
}

/** The viewer's own branches, then one for each other reason in turn. */
const alternated = (branches: ReadonlyMap<Visible, Reason>): ReadonlyArray<Visible> => {
  const { answer = [], followed = [], liked = [], own = [] } = Object.groupBy(
    branches.keys(),
    (one) => branches.get(one)!
  )
  const turns = Array.from({ length: branches.size }, (_, i) => [answer[i], liked[i], followed[i]])
  return [...own, ...turns.flat().filter((one) => one !== undefined)]
}

/**
 * Returns the leading replies, depth first. A candidate counts only if it and all replies above it are `visible`, so
 * the order tells nothing about the others.
 */
export const choose = (
  post: PostId,
  candidates: ReadonlyArray<Candidate>,
  visible: ReadonlyMap<PostId, Visible>,
  alternates: boolean
): ReadonlyArray<PostId> => {
  const branches = new Map<Visible, Reason>()
  const chosen = new Set<Visible>()
  for (const reason of reasons) {
    const sizeMax = Math.min(chosen.size + shares[reason], repliesMax)
    const paths = candidates.filter((one) => one.reason === reason).map(({ id }) => pathTo(id, post, visible))
    for (const path of paths.filter(({ length }) => length > 0).sort(orders[reason])) {
      const added = path.filter((reply) => !chosen.has(reply))
      if (chosen.size + added.length > sizeMax || (branches.size === branchesMax && !branches.has(path[0]!))) continue
      if (!branches.has(path[0]!)) branches.set(path[0]!, reason)
      for (const reply of added) chosen.add(reply)
    }
  }
  const children = Map.groupBy(chosen, ({ replyTo }) => replyTo)
  if (alternates) children.set(post, [...alternated(branches)])
  const below = (parent: PostId): ReadonlyArray<PostId> =>
    (children.get(parent) ?? []).flatMap(({ id }) => [id, ...below(id)])
  return below(post)
}
