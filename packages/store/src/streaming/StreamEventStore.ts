/**
 * Events of a person's stream in commit order, for `/api/x/stream`. A position never lies above an open transaction. So
 * a stream that resumes from a position, on any front, has no gap and no repeat.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/**
 * The numbers are part of positions and of `post_changes`, so never change them. An `update` in `post_changes` is a
 * post that arrived late.
 */
export const streamEventKinds = { update: 1, delete: 2, edit: 3, notification: 4 } as const
export type StreamEventKind = (typeof streamEventKinds)[keyof typeof streamEventKinds]

/**
 * Place in a stream: everything at or below it has been seen. `millis` (since 1970) limits how far back the query must
 * look.
 */
export interface Position {
  readonly transaction: bigint
  readonly kind: number
  readonly id: bigint
  readonly millis: number
}

export interface StreamEvent {
  readonly kind: StreamEventKind
  /** Id of the post or of the notification. */
  readonly id: bigint
  readonly position: Position
}

export interface StreamEventPage {
  /** Oldest first. */
  readonly events: ReadonlyArray<StreamEvent>
  /** Continue from here. */
  readonly position: Position
  /** Whether the page was full, so that more events may be available at once. */
  readonly more: boolean
  /** Whether open transactions may still add events. Later commits wait for them. */
  readonly hasOpenTransactions: boolean
}

/** Asks for the events of an account since a time, in milliseconds since 1970. */
export interface EventsSince {
  readonly account: AccountId
  readonly since: number
}

export interface RecentEvent extends Pick<StreamEvent, "id" | "kind"> {
  readonly account: AccountId
  /** When it was written. Of several edits of a post, only the last counts. */
  readonly millis: number
}

/** Maximum age of a position in milliseconds. Older changes of posts may be deleted. */
export const positionAgeMax = 7 * 24 * 3_600_000

export class StreamEventStore extends Context.Service<StreamEventStore, {
  /** The current position. It is that of the oldest open transaction, so that all later commits are included. */
  readonly currentPosition: Effect.Effect<Position, StoreError>
  /**
   * Returns up to `limit` events after `position`. Undefined if the position is too old or belongs to another database.
   */
  readonly after: (
    account: AccountId,
    position: Position,
    limit: number
  ) => Effect.Effect<StreamEventPage | undefined, StoreError>
  /**
   * Returns the newest `limit` events of each person, oldest first. Unlike `after`, it does not wait for open
   * transactions.
   */
  readonly recent: (
    people: ReadonlyArray<EventsSince>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<RecentEvent>, StoreError>
}>()("rookery/store/StreamEventStore") {}
