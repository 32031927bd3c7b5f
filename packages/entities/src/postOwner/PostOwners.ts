/**
 * The `PostOwner` actors of one runner. An actor is a plain object, so that starting one costs nearly nothing. It lives
 * while it has work, and a little longer if it has the post's content.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Effect, Latch } from "effect"
import type { Owner, TurnKind } from "./PostOwnerState.ts"
import * as PostOwnerState from "./PostOwnerState.ts"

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
  /** How many actors are in memory. */
  readonly count: () => number
}

/** Maximum idle actors that are kept for their cached post. */
const idleMax = 256

export const make = (): PostOwners => {
  const working = new Map<PostId, Owner>()
  const idle = new Map<PostId, Owner>()

  const ownerOf = (id: PostId): Owner => {
    const known = working.get(id)
    if (known !== undefined) return known
    const owner = idle.get(id) ?? PostOwnerState.make(id)
    idle.delete(id)
    working.set(id, owner)
    return owner
  }
  const advance = (owner: Owner): void => {
    if (PostOwnerState.startWaiting(owner) || owner.running > 0) return
    working.delete(owner.id)
    if (owner.copy !== undefined) RecentKeys.put(idle, owner.id, owner, idleMax)
  }
  const leave = (owner: Owner): void => {
    PostOwnerState.end(owner)
    advance(owner)
  }

  return {
    join: (id) => {
      const owner = ownerOf(id)
      return PostOwnerState.tryBegin(owner, "shared") ? owner : undefined
    },
    leave,
    count: () => working.size + idle.size,
    inTurn: (id, kind, change) =>
      Effect.uninterruptibleMask((restore) => {
        const owner = ownerOf(id)
        const started = Latch.makeUnsafe(PostOwnerState.tryBegin(owner, kind))
        const waiter = { kind, start: () => void started.openUnsafe() }
        if (!started.isOpen()) PostOwnerState.wait(owner, waiter)
        const end = Effect.sync(() => PostOwnerState.withdraw(owner, waiter) ? advance(owner) : leave(owner))
        return Effect.ensuring(restore(Effect.andThen(started.await, () => change(owner))), end)
      })
  }
}
