/**
 * Who liked, reposted or replied to which post recently, as in GraphJet (Sharma et al., VLDB 2016).
 *
 * Engagements are appended to one circular log, and leave it at the other end when they are too old or the memory is
 * full. Each links to the one before it of the same account, and of the same post. So both sides of the graph can be
 * read newest first, and an engagement takes 16 bytes.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as IdIndex from "@rookery/domain/structures/IdIndex"
import { decay } from "@rookery/domain/trends/Trends"
import * as PostTable from "./PostTable.ts"

export interface Engagement {
  /** The local number of the account. */
  readonly account: number
  /** The words of the post's id. */
  readonly low: number
  readonly high: number
  readonly kind: Score.Kind
  /** Whether it counts for people who do not follow the account. */
  readonly isEstablished: boolean
  /** Minutes since 1970. */
  readonly minute: number
}

/** Engagements, newest first. The next read overwrites them. */
export interface Read {
  length: number
  /** The slot of the post, or the account. */
  readonly other: Uint32Array
  /** The share of the engagement that is left at its age. */
  readonly left: Float64Array
  /** In minutes. */
  readonly age: Uint16Array
  readonly kind: Uint8Array
  readonly isEstablished: Uint8Array
}

const readMax = 8_192

export interface EngagementLog {
  readonly posts: PostTable.PostTable
  /** Engagements must come roughly in the order of time. An earlier one counts as happening now. */
  readonly add: (engagement: Engagement) => void
  readonly remove: (engagement: Pick<Engagement, "account" | "low" | "high" | "kind">) => void
  /** Sets the clock, and forgets what is too old. */
  readonly advance: (minute: number) => void
  /** Reads an account's newest `max` engagements. Those that were taken back count for `max`. */
  readonly ofAccount: (account: number, max: number) => Read
  /** Like `ofAccount` for each of them in order, but much faster. */
  readonly ofAccounts: (accounts: ArrayLike<number>, max: number, use: (account: number, read: Read) => void) => void
  readonly ofPost: (slot: number, max: number) => Read
  /** How many engagements an account has. With more than 262,144 accounts, several share one count. */
  readonly activityOf: (account: number) => number
  /** Changes how fast `left` and the popularity of posts fade. */
  readonly setFading: (fadeMillis: number, halfLifeMillis: number) => void
  readonly size: () => number
  readonly bytes: () => number
}

/** Positions and links have 26 bits. */
const linkBits = 26
const linkMask = 2 ** linkBits - 1
const chunkBits = 14
const chunkMask = 2 ** chunkBits - 1

/**
 * An entry is `account | minute, slot, established, kind | link of the account | link of the post`. A link is the distance to
 * the earlier entry, or 0. The upper 6 bits of both links and 3 bits above the slot hold the minute modulo 32,768,
 * which is more than 14 days. A removed entry has the kind 0.
 */
const entryWords = 4
const chunkBytes = (chunkMask + 1) * entryWords * 4
const kindMask = 3
const establishedBit = 4
const slotShift = 3
const minuteMask = 2 ** 15 - 1

const minutesMin = Score.engagementMillis / 60_000
const minutesMax = Score.postAgeMillisMax / 60_000

const activityMask = 2 ** 18 - 1

/** Popularity is summed again from at most this many engagements. A server that has more forgets them within hours. */
const recountedMax = 300_000

/** How far back an account's engagements are searched for one that is taken back, or repeated. */
const searchMax = 1_000

/** Accounts whose entries are fetched together. Their memory pages must fit into the processor's TLB. */
const prefetchGroupMax = 16

const minuteAt = (words: Uint32Array, at: number): number =>
  (words[at + 2]! >>> linkBits) | ((words[at + 3]! >>> linkBits) << 6) | ((words[at + 1]! >>> 29) << 12)

const slotIn = (word: number): number => (word >>> slotShift) & linkMask

const offsetOf = (position: number): number => (position & chunkMask) * entryWords

/** Tabulates a decay function for each age in minutes. */
export const byMinute = (at: (ageMillis: number) => number): Float64Array =>
  Float64Array.from({ length: minuteMask + 1 }, (_, age) => at(age * 60_000))

export const make = (bytesMax: number, fadeMillis: number): EngagementLog => {
  let fades = byMinute((age) => Score.fade(age, fadeMillis))
  let halfLife = Score.popularityHalfLifeMillis
  let decays = byMinute((age) => decay(age, halfLife))
  const activity = new Uint16Array(activityMask + 1)
  const chunks = new Array<Uint32Array | undefined>(2 ** (linkBits - chunkBits)).fill(undefined)
  const newestOf = IdIndex.makePairs()
  let chunkCount = 0
  let oldest = 0
  let size = 0
  let now = 0
  const posts = PostTable.make((minute) => decays[(now - minute) & minuteMask]!)

  const ageAt = (words: Uint32Array, at: number): number => (now - minuteAt(words, at)) & minuteMask

  /** Returns the position that a link leads to, or -1 if that entry has left the log. */
  const follow = (position: number, link: number): number => {
    const distance = link & linkMask
    return distance === 0 || distance > ((position - oldest) & linkMask) ? -1 : (position - distance) & linkMask
  }

  const cancel = (words: Uint32Array, at: number): void => {
    const word = words[at + 1]!
    if ((word & kindMask) === 0) return
    activity[words[at]! & activityMask]!--
    if ((word & establishedBit) !== 0) {
      posts.count(slotIn(word), -1, -(word & kindMask) * decays[ageAt(words, at)]!, now)
    }
    words[at + 1] = word & ~kindMask
  }

  const dropOldest = (): void => {
    const words = chunks[oldest >>> chunkBits]!
    const at = offsetOf(oldest)
    const slot = slotIn(words[at + 1]!)
    cancel(words, at)
    if (newestOf.get(words[at]!, 0) === oldest) newestOf.delete(words[at]!, 0)
    if (posts.newestOf(slot) === oldest) posts.release(slot)
    if ((oldest & chunkMask) === chunkMask) {
      chunks[oldest >>> chunkBits] = undefined
      chunkCount--
    }
    oldest = (oldest + 1) & linkMask
    size--
  }

  const hasOlderThan = (minutes: number): boolean =>
    size > 0 && ageAt(chunks[oldest >>> chunkBits]!, offsetOf(oldest)) > minutes

  const advance = (minute: number): void => {
    if (minute <= now) return
    while (hasOlderThan((size > Score.engagementsKept ? minutesMin : minutesMax) - (minute - now))) dropOldest()
    now = minute
  }

  const find = ({ account, kind }: Pick<Engagement, "account" | "kind">, slot: number): number => {
    let position = slot === -1 ? -1 : newestOf.get(account, 0)
    for (let step = 0; position !== -1 && step < searchMax; step++) {
      const words = chunks[position >>> chunkBits]!
      const at = offsetOf(position)
      if (slotIn(words[at + 1]!) === slot && (words[at + 1]! & kindMask) === kind) return position
      position = follow(position, words[at + 2]!)
    }
    return -1
  }

  const bytes = (): number => chunkCount * chunkBytes + newestOf.bytes() + posts.bytes()

  /** Memory returns only in whole chunks. The tables never shrink, so the log gets the memory that they leave. */
  const isFull = (): boolean => size > chunkMask && (bytes() > bytesMax || size >= linkMask - chunkMask)

  const add: EngagementLog["add"] = (engagement) => {
    const { account, high, isEstablished, kind, low, minute } = engagement
    advance(minute)
    // The database allows one like and one repost of a post, but any number of replies.
    if (kind === Score.kinds.reply && find(engagement, posts.slotOf(low, high)) !== -1) return
    while (isFull()) dropOldest()
    const position = (oldest + size++) & linkMask
    if ((position & chunkMask) === 0) {
      chunks[position >>> chunkBits] = new Uint32Array(chunkBytes / 4)
      chunkCount++
    }
    const linkTo = (earlier: number): number => earlier === -1 ? 0 : (position - earlier) & linkMask
    const slot = posts.acquire(low, high)
    const words = chunks[position >>> chunkBits]!
    const at = offsetOf(position)
    words[at] = account
    words[at + 1] = ((now >>> 12) << 29) | (slot << slotShift) | (isEstablished ? establishedBit : 0) | kind
    words[at + 2] = linkTo(newestOf.get(account, 0)) | (now << linkBits)
    words[at + 3] = linkTo(posts.newestOf(slot)) | ((now >>> 6) << linkBits)
    newestOf.set(account, 0, position)
    posts.setNewest(slot, position)
    activity[account & activityMask]!++
    if (isEstablished) posts.count(slot, 1, kind, now)
  }

  const read: Read = {
    length: 0,
    other: new Uint32Array(readMax),
    left: new Float64Array(readMax),
    age: new Uint16Array(readMax),
    kind: new Uint8Array(readMax),
    isEstablished: new Uint8Array(readMax)
  }
  const walk = (from: number, max: number, isOfAccount: boolean): Read => {
    let length = 0
    for (let position = from, steps = Math.min(max, readMax); position !== -1 && steps > 0; steps--) {
      const words = chunks[position >>> chunkBits]!
      const at = offsetOf(position)
      const word = words[at + 1]!
      if ((word & kindMask) !== 0) {
        read.other[length] = isOfAccount ? slotIn(word) : words[at]!
        const age = ageAt(words, at)
        read.age[length] = age
        read.left[length] = fades[age]!
        read.kind[length] = word & kindMask
        read.isEstablished[length++] = (word & establishedBit) === 0 ? 0 : 1
      }
      position = follow(position, words[at + (isOfAccount ? 2 : 3)]!)
    }
    read.length = length
    return read
  }

  const starts = new Int32Array(prefetchGroupMax)
  const positions = new Int32Array(prefetchGroupMax)
  /**
   * Brings the entries into the processor's cache. Each step along an account's links is a cache miss, but the misses
   * of different accounts overlap.
   */
  const prefetch = (count: number, max: number): void => {
    positions.set(starts)
    for (let step = 0, walking = count; step < max && walking > 0; step++) {
      walking = 0
      for (let i = 0; i < count; i++) {
        const position = positions[i]!
        if (position === -1) continue
        positions[i] = follow(position, chunks[position >>> chunkBits]![offsetOf(position) + 2]!)
        walking++
      }
    }
  }

  const ofAccounts: EngagementLog["ofAccounts"] = (accounts, max, use) => {
    for (let first = 0; first < accounts.length; first += prefetchGroupMax) {
      const count = Math.min(prefetchGroupMax, accounts.length - first)
      for (let i = 0; i < count; i++) starts[i] = newestOf.get(accounts[first + i]!, 0)
      prefetch(count, max)
      for (let i = 0; i < count; i++) use(accounts[first + i]!, walk(starts[i]!, max, true))
    }
  }

  const setFading: EngagementLog["setFading"] = (millis, halfLifeMillis) => {
    fades = byMinute((age) => Score.fade(age, millis))
    if (halfLifeMillis === halfLife) return
    halfLife = halfLifeMillis
    decays = byMinute((age) => decay(age, halfLife))
    posts.clearPopularity()
    for (let i = Math.max(0, size - recountedMax); i < size; i++) {
      const position = (oldest + i) & linkMask
      const [words, at] = [chunks[position >>> chunkBits]!, offsetOf(position)]
      const word = words[at + 1]!
      if ((word & establishedBit) !== 0) {
        posts.count(slotIn(word), 0, (word & kindMask) * decays[ageAt(words, at)]!, now)
      }
    }
  }

  return {
    posts,
    setFading,
    activityOf: (account) => activity[account & activityMask]!,
    add,
    remove: (engagement) => {
      const position = find(engagement, posts.slotOf(engagement.low, engagement.high))
      if (position !== -1) cancel(chunks[position >>> chunkBits]!, offsetOf(position))
    },
    advance,
    ofAccount: (account, max) => walk(newestOf.get(account, 0), max, true),
    ofAccounts,
    ofPost: (slot, max) => walk(posts.newestOf(slot), max, false),
    size: () => size,
    bytes
  }
}
