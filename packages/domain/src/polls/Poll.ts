/** Polls of posts. Their limits are in Limits.ts. */
import { Schema } from "effect"

const question = {
  options: Schema.Array(Schema.String),
  /** Whether people may choose several options. */
  multiple: Schema.Boolean,
  /** Whether the votes for each option stay hidden until the end. */
  hideTotals: Schema.Boolean
}

/**
 * A poll that a person wants to publish. `seconds` is how long it runs after the post appears or is edited. An edit
 * that keeps the end also names it exactly, as `endsAt` in milliseconds since 1970.
 */
export const PollDraft = Schema.Struct({ ...question, seconds: Schema.Int, endsAt: Schema.optionalKey(Schema.Number) })
export type PollDraft = typeof PollDraft.Type

export const Poll = Schema.Struct({
  ...question,
  /** Milliseconds since 1970. */
  expiresAt: Schema.Number,
  /** Votes for each option, in order. */
  votes: Schema.Array(Schema.Int),
  /** How many people voted. */
  voters: Schema.Int
})
export type Poll = typeof Poll.Type

/** A new poll, without votes. `now` is in milliseconds since 1970. */
export const ofDraft = ({ endsAt, seconds, ...question }: PollDraft, now: number): Poll => ({
  ...question,
  expiresAt: endsAt ?? now + seconds * 1_000,
  votes: question.options.map(() => 0),
  voters: 0
})

/** If an edit moves the end by less than this, the client may have sent the same request twice. Milliseconds. */
const repeatMillis = 10_000

/** Whether an edit at `now` leaves the poll as it is. */
export const isSame = (poll: Poll | undefined, draft: PollDraft | null, now: number): boolean =>
  poll === undefined || draft === null
    ? poll === undefined && draft === null
    : poll.multiple === draft.multiple && poll.hideTotals === draft.hideTotals &&
      Math.abs(poll.expiresAt - now - draft.seconds * 1_000) < repeatMillis &&
      poll.options.length === draft.options.length && poll.options.every((option, i) => option === draft.options[i])

/** Choices are stored as a sum of `2 ** position`, so an account has one row for each poll. */
export const choicesSum = (positions: ReadonlyArray<number>): number =>
  positions.reduce((sum, position) => sum | (1 << position), 0)

/** Reverses {@link choicesSum}. */
export const positionsOf = (sum: number): ReadonlyArray<number> =>
  Array.from({ length: 32 - Math.clz32(sum) }, (_, position) => position).filter((position) =>
    (sum & (1 << position)) !== 0
  )
