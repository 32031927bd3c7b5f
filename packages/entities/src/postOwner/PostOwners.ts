/**
 * The state of this runner's `PostOwner` actors. An actor is a plain object, so that starting one costs nearly nothing.
 * It lives while it has work, and a little longer if it has the post's content.
 *
 * It gives the changes of its post their turns, in the order of their arrival. Likes and votes that follow each other
 * share a turn, and so a commit. An edit or a deletion has one of its own.
 */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import * as Counters from "@rookery/domain/internal/posts/Counters"
import type { Post } from "@rookery/domain/internal/posts/Post"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import { Effect, Latch } from "effect"

export type TurnKind = "shared" | "alone"

export interface Owner {
  readonly id: PostId
  /** As of the actor's last commit or read. Each commit of likes corrects them by what others have written. */
  counters: Counters.PostCounters | undefined
  /** The whole post with these counters, if a change needed it, and until when it may be used. */
  copy: { readonly post: Post; readonly until: number } | undefined
  /** Changes that have their turn, and the kind of that turn. */
  running: number
  kind: TurnKind
  /** Oldest first. Bounded by the messages that the runner accepts. */
  readonly waiting: Array<{ readonly kind: TurnKind; readonly start: () => void }>
}

export interface PostOwners {
  /** Joins the shared turn of a post, and returns its actor. Undefined if the change must wait: use `inTurn` then. */
  readonly join: (id: PostId) => Owner | undefined
  /** Ends a change that has joined. */
  readonly leave: (owner: Owner) => void
  readonly inTurn: <A, E>(
    id: PostId,
    kind: TurnKind,
    change: (owner: Owner) => Effect.Effect<A, E>
  ) => Effect.Effect<A, E>
}

/** How long a post's content is used, in milliseconds. Like the front's copy, it only lacks changes without a version. */
const copyMillis = 1_000
/** Actors without work that are kept for their content. */
const restingMax = 256

/** Takes the post as it was just read or written. Undefined if it is gone. */
export const setPost = (owner: Owner, post: Post | undefined): void => {
  owner.counters = post && Counters.of(post)
  owner.copy = post && { post, until: performance.now() + copyMillis }
}

/** Takes the counters that a commit returned. The content goes if somebody else has changed or deleted the post. */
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

export const make = (): PostOwners => {
  const working = new Map<PostId, Owner>()
  const resting = new Map<PostId, Owner>()

  const ownerOf = (id: PostId): Owner => {
    const known = working.get(id)
    if (known !== undefined) return known
    const owner = resting.get(id) ??
      { id, counters: undefined, copy: undefined, running: 0, kind: "shared", waiting: [] }
    resting.delete(id)
    working.set(id, owner)
    return owner
  }
  const tryBegin = (owner: Owner, kind: TurnKind): boolean => {
    if (owner.waiting.length > 0 || !isOpenTo(owner, kind)) return false
    begin(owner, kind)
    return true
  }
  /** Starts the changes whose turn has come. All are counted first, since one may end at once. */
  const advance = (owner: Owner): void => {
    let count = 0
    for (; count < owner.waiting.length && isOpenTo(owner, owner.waiting[count]!.kind); count++) {
      begin(owner, owner.waiting[count]!.kind)
    }
    if (count > 0) { for (const { start } of owner.waiting.splice(0, count)) start() }
    else if (owner.running === 0) {
      working.delete(owner.id)
      if (owner.copy !== undefined) RecentKeys.put(resting, owner.id, owner, restingMax)
    }
  }
  const leave = (owner: Owner): void => {
    owner.running--
    advance(owner)
  }

  return {
    join: (id) => {
      const owner = ownerOf(id)
      return tryBegin(owner, "shared") ? owner : undefined
    },
    leave,
    inTurn: (id, kind, change) =>
      Effect.uninterruptibleMask((restore) => {
        const owner = ownerOf(id)
        const started = Latch.makeUnsafe(tryBegin(owner, kind))
        const place = { kind, start: () => void started.openUnsafe() }
        if (!started.isOpen()) owner.waiting.push(place)
        const end = Effect.sync(() => {
          const at = owner.waiting.indexOf(place)
          if (at < 0) return leave(owner)
          owner.waiting.splice(at, 1)
          advance(owner)
        })
        return Effect.ensuring(restore(Effect.andThen(started.await, () => change(owner))), end)
      })
  }
}
