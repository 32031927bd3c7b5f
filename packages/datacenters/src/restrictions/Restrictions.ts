/**
 * The rule between datacenters: the sender's restrictions are applied before its private posts, follows and
 * notifications (I23). `RestrictionsLive.ts` implements this interface, which stands apart because `Topology` has it.
 */
import type { StoreError } from "@rookery/store/StoreError"
import { Data, type Effect } from "effect"
import type { Positions } from "../messages/Positions.ts"

/** The value of `obstacle` if the sender does not answer. */
export const unreachable = "unreachable"

/** `obstacle` is the table that could not be copied, or `unreachable`. */
export class NotCaughtUp
  extends Data.TaggedError("NotCaughtUp")<{ readonly obstacle: string; readonly message: string }>
{}

/** A replicated table, and the position up to which its rows are copied from one datacenter. */
export interface Cursor {
  readonly name: string
  readonly position: string
}

export interface CopiedPage {
  /** The cursor after the page. */
  readonly position: string
  /** Whether the sender had no further change. */
  readonly isLast: boolean
}

export interface Restrictions {
  /** This datacenter's positions. */
  readonly own: Effect.Effect<Positions, StoreError>
  /** The positions up to which the restrictions of `origin` are in force here. */
  readonly completeTo: (origin: number) => Effect.Effect<Positions, StoreError>
  /**
   * Copies and applies the restrictions of `origin` up to `wanted`. Sends no request if they are here already. Without
   * positions, it asks `origin` for its present ones.
   */
  readonly catchUp: (origin: number, wanted: Positions | undefined) => Effect.Effect<void, NotCaughtUp | StoreError>
  /** Like `catchUp`, for a reader who waits. Returns false if it fails or takes over a second. */
  readonly tryCatchUp: (origin: number, wanted: Positions | undefined) => Effect.Effect<boolean>
  /** Copies the next page of any replicated table. */
  readonly copyPage: (
    origin: number,
    cursor: Cursor
  ) => Effect.Effect<CopiedPage, NotCaughtUp | StoreError>
}
