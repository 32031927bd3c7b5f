/**
 * The state of a `PostOwner` actor, and every change of it: its cached post, and a readers-writer lock whose grants are
 * called turns.
 *
 * The changes of a post get their turns in the order of their arrival. Likes and votes that follow each other share a
 * turn, and so a commit (`Liking.ts`). An edit or a deletion has one of its own (`PostOwnerLive.ts`). `PostOwners.ts`
 * starts and stops the actors of a runner.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Counters from "@rookery/domain/posts/Counters"
import type { Post } from "@rookery/domain/posts/Post"

export type TurnKind = "shared" | "alone"

/** A change that waits for its turn. */
export interface Waiting {
  readonly kind: TurnKind
  readonly start: () => void
}

export interface Owner {
  readonly id: PostId
  /** As of the actor's last commit or read. Each commit of likes corrects them for the writes of other processes. */
  counters: Counters.PostCounters | undefined
  /** The whole post with these counters, if a change needed it, and until when it may be used. */
  copy: { readonly post: Post; readonly until: number } | undefined
  /** Changes that have their turn, and the kind of that turn. */
  running: number
  kind: TurnKind
  /** Oldest first. Bounded by the messages that the runner accepts. */
  readonly waiting: Array<Waiting>
}

export const make = (id: PostId): Owner => ({
  id,
  counters: undefined,
  copy: undefined,
  running: 0,
  kind: "shared",
  waiting: []
})

/**
 * How long a post's content is used, in milliseconds. Like a front's copy, it can miss only changes that do not raise
 * the version.
 */
const copyMillis = 1_000

/** Takes the post as it was just read or written. Undefined if it is gone. */
export const setPost = (owner: Owner, post: Post | undefined): void => {
  owner.counters = post && Counters.of(post)
  owner.copy = post && { post, until: performance.now() + copyMillis }
}

/**
 * Stores the counters that a commit returned. The cached content is dropped if somebody else has changed or deleted the
 * post.
 */
export const setCounters = (owner: Owner, counters: Counters.PostCounters | undefined): void => {
  owner.counters = counters
  if (owner.copy === undefined) return
  const { until } = owner.copy
  const post = counters !== undefined && until > performance.now()
    ? Counters.refreshed(owner.copy.post, counters)
    : undefined
  owner.copy = post && { post, until }
}

const isOpenTo = (owner: Owner, kind: TurnKind): boolean =>
  owner.running === 0 || (kind === "shared" && owner.kind === "shared")

const begin = (owner: Owner, kind: TurnKind): void => {
  owner.running++
  owner.kind = kind
}

/** Gives a change its turn, unless it must wait. */
export const tryBegin = (owner: Owner, kind: TurnKind): boolean => {
  if (owner.waiting.length > 0 || !isOpenTo(owner, kind)) return false
  begin(owner, kind)
  return true
}

/** Ends a change that has its turn. */
export const end = (owner: Owner): void => {
  owner.running--
}

export const wait = (owner: Owner, change: Waiting): void => {
  owner.waiting.push(change)
}

/** Takes a change out of the queue. Returns false if it has its turn already. */
export const withdraw = (owner: Owner, change: Waiting): boolean => {
  const at = owner.waiting.indexOf(change)
  if (at >= 0) owner.waiting.splice(at, 1)
  return at >= 0
}

/**
 * Starts the changes whose turn has come, and returns false if there are none. All count as running before the first
 * starts, since a change may end synchronously.
 */
export const startWaiting = (owner: Owner): boolean => {
  let count = 0
  for (; count < owner.waiting.length && isOpenTo(owner, owner.waiting[count]!.kind); count++) {
    begin(owner, owner.waiting[count]!.kind)
  }
  if (count === 0) return false
  for (const { start } of owner.waiting.splice(0, count)) start()
  return true
}
