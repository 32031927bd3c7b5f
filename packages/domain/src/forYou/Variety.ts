/** Orders scored posts so that neither strangers nor one author or thread take over the timeline. */

export interface Placeable {
  readonly score: number
  readonly author: number
  readonly thread: bigint
  /** The reader follows neither the author nor a hashtag of the post. */
  readonly isStranger: boolean
  /** It is a new post of a small account. */
  readonly isSmall: boolean
}

/** An author or a thread returns only after this many other posts, as long as there are others. */
const gap = 3

/** Each earlier post of the same author multiplies the score by this. */
const repeatFactor = 0.5

/** Every this many posts of strangers, one place belongs to a small account. */
const smallEvery = 5

/**
 * Returns at most `count` posts in the order of reading. `strangers` is their share, from 0 to 1. When one group runs
 * out, the other fills the rest, except that a share of 0 admits no stranger. The order continues that of `before`.
 */
export const arrange = <A extends Placeable>(
  posts: ReadonlyArray<A>,
  strangers: number,
  count: number,
  before: ReadonlyArray<A> = []
): Array<A> => {
  const sorted = posts.toSorted((a, b) => b.score - a.score)
  const followed = sorted.filter((post) => !post.isStranger)
  const others = strangers === 0 ? [] : sorted.filter((post) => post.isStranger)
  const placed: Array<A> = []
  const repeats = new Map<number, number>()
  let strangersPlaced = 0

  const isSpaced = (post: A): boolean => {
    for (let at = Math.max(0, placed.length - gap); at < placed.length; at++) {
      if (placed[at]!.author === post.author || placed[at]!.thread === post.thread) return false
    }
    return true
  }
  const takeBest = (pool: Array<A>, fits: (post: A) => boolean): A | undefined => {
    let best = -1
    let bestScore = -1
    // A repeat only lowers a score, so the search can stop early.
    for (let at = 0; at < pool.length && pool[at]!.score > bestScore; at++) {
      const post = pool[at]!
      if (!fits(post)) continue
      const score = post.score * repeatFactor ** (repeats.get(post.author) ?? 0)
      if (score > bestScore) [best, bestScore] = [at, score]
    }
    return best === -1 ? undefined : pool.splice(best, 1)[0]
  }
  const takeNext = (): A | undefined => {
    const isStrangersTurn = strangersPlaced + 1 <= strangers * (placed.length + 1) || followed.length === 0
    const [due, spare] = isStrangersTurn ? [others, followed] : [followed, others]
    const isReserved = isStrangersTurn && (strangersPlaced + 1) % smallEvery === 0
    return (isReserved ? takeBest(others, (post) => post.isSmall && isSpaced(post)) : undefined) ??
      takeBest(due, isSpaced) ?? takeBest(spare, isSpaced) ?? takeBest(due, () => true) ?? takeBest(spare, () => true)
  }

  const place = (post: A): void => {
    placed.push(post)
    repeats.set(post.author, (repeats.get(post.author) ?? 0) + 1)
    if (post.isStranger) strangersPlaced++
  }

  before.forEach(place)
  while (placed.length < before.length + count) {
    const post = takeNext()
    if (post === undefined) break
    place(post)
  }
  return placed.slice(before.length)
}
