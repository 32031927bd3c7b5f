/** Conversion of author rows for the Author actor. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { type Mode, modes, type Override, overrides } from "@rookery/domain/timelines/FanoutMode"

export interface ModeRow {
  readonly author: AccountId
  readonly authorNo: LocalNo
  readonly mode: Mode
  readonly epoch: number
}

export interface AuthorRow extends ModeRow {
  /**
   * Version of this row. It rises when the author publishes a post or the mode changes. Postgres refuses such a write
   * if the actor expects an older version.
   */
  readonly version: number
  readonly override: Override
  /** The target of a transition, while `mode` is `both`. */
  readonly heading: "push" | "pull"
  /** Sequence number of the newest change of the follower set. */
  readonly edgeSequence: number
  readonly followers: number
}

export const headings = ["push", "pull"] as const

export interface StoredAuthor {
  readonly author: AccountId
  readonly authorNo: LocalNo
  readonly version: bigint
  readonly mode: number
  readonly heading: number
  readonly override: number
  readonly epoch: number
  readonly edgeSequence: bigint
  readonly followers: number
}

export const authorColumns = `account AS author, no AS "authorNo", version, mode, heading, override, epoch,
  edge_sequence AS "edgeSequence", followers`

export const authorOf = (row: StoredAuthor): AuthorRow => ({
  author: row.author,
  authorNo: row.authorNo,
  version: Number(row.version),
  mode: modes[row.mode]!,
  heading: headings[row.heading]!,
  override: overrides[row.override]!,
  epoch: row.epoch,
  edgeSequence: Number(row.edgeSequence),
  followers: row.followers
})
