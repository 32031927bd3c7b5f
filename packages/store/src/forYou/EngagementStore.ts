/** The log of likes, reposts and replies of the last 48 hours. Triggers write it, and runners follow it. */
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/** Which transactions had committed at one moment. */
export interface LogPosition {
  readonly snapshot: string
  /** Microseconds since 1970, by the clock of the database. */
  readonly at: bigint
}

export interface EngagementQuery {
  /** Those of the engaging accounts. */
  readonly shards: ReadonlyArray<number>
  /** The query returns what was committed after `from`, and before `to`. Without `from`, it returns 48 hours. */
  readonly from: LogPosition | undefined
  readonly to: LogPosition
  /** `next` of the page before. */
  readonly after: bigint | undefined
  /** An account is established from this age on, unless it is restricted or private. */
  readonly newAccountMillis: number
}

/** A row is `local number | high word of the post's id | low word | minute since 1970 | kind × 2 + established`. */
export const engagementWords = 5

export interface EngagementPage {
  /** Oldest first. The kind is negative for an engagement that was taken back. */
  readonly words: Int32Array
  /** Undefined after the last page. */
  readonly next: bigint | undefined
}

export class EngagementStore extends Context.Service<EngagementStore, {
  readonly position: Effect.Effect<LogPosition, StoreError>
  readonly read: (query: EngagementQuery) => Effect.Effect<EngagementPage, StoreError>
}>()("rookery/store/EngagementStore") {}
