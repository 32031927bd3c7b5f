/** What `StreamEventStore` takes and returns. */
import type { AccountId } from "@rookery/domain/ids/Ids"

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
