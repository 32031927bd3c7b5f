/**
 * Live events for online readers whose windows are loading again. Only the load shows whom and which hashtags they
 * still follow. Plain code, owned by the shard's windows.
 */
import type { EventKind } from "@rookery/protocol/EventBatch"
import * as SessionState from "../session/SessionState.ts"

export interface HeldEvent {
  readonly kind: EventKind
  readonly id: bigint
  readonly authorNo: number
  /** Set if the event came by the post's hashtags instead of its author. */
  readonly tags?: ReadonlyArray<string>
}

/** The maps are keyed by the reader's local number. */
export interface HeldEvents {
  readonly sessions: SessionState.SessionTable
  readonly heldEvents: Map<number, Array<HeldEvent>>
  /** The hashtags of the reader's previous window. */
  readonly formerTags: Map<number, ReadonlyArray<string>>
}

/** For one reader. */
const eventsMax = 256

/** Beyond the limit it ends the shard's event channels, so that the fronts catch up from Postgres. */
export const hold = ({ heldEvents, sessions }: HeldEvents, readerNo: number, event: HeldEvent): void => {
  if (!SessionState.isOnline(sessions, readerNo)) return
  const held = heldEvents.get(readerNo) ?? []
  if (held.length < eventsMax) heldEvents.set(readerNo, [...held, event])
  else SessionState.closeAll(sessions)
}

export const holdForTags = (shard: HeldEvents, tags: ReadonlyArray<string>, event: HeldEvent): void => {
  for (const [readerNo, followed] of shard.formerTags) {
    if (tags.some((tag) => followed.includes(tag))) hold(shard, readerNo, { ...event, tags })
  }
}

/** Removes and returns the events of a reader, oldest first. */
export const take = ({ formerTags, heldEvents }: HeldEvents, readerNo: number): ReadonlyArray<HeldEvent> => {
  const held = heldEvents.get(readerNo) ?? []
  heldEvents.delete(readerNo)
  formerTags.delete(readerNo)
  return held
}
