/** Requests with which a datacenter copies the replicated tables of another. */
import { Schema } from "effect"
import { Id, kind } from "../JsonMessage.ts"

const Name = Schema.String.check(Schema.isMaxLength(63))

export const rowsMax = 200

/** `key` and `row` are JSON texts that only Postgres parses, since their numbers may exceed 2^53. */
const Version = Schema.Struct({
  key: Schema.String,
  /** Null if the row was deleted. */
  row: Schema.NullOr(Schema.String),
  changedAt: Id,
  origin: Schema.Int,
  position: Id
})
export type Version = typeof Version.Type

/** Asks for the position of the newest change of each table. */
export const positions = kind(
  "table-positions",
  {
    /** Allows an answer that was read for another datacenter, up to a second ago. */
    mayShare: Schema.optionalKey(Schema.Boolean)
  },
  {
    /** The age of a shared answer. */
    ageMillis: Schema.optionalKey(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 1_000 }))),
    positions: Schema.Record(Schema.String, Id),
    /** The lowest level among the datacenter's processes. Without it, the level counts as 0. */
    featureLevel: Schema.optionalKey(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 32_767 }))),
    /** Whether it needs no copies of counters. */
    isSparse: Schema.optionalKey(Schema.Boolean)
  }
)

/** Asks for the rows that have changed after a position, oldest change first. */
export const changes = kind(
  "table-changes",
  { table: Name, after: Id },
  {
    versions: Schema.Array(Version).check(Schema.isMaxLength(rowsMax)),
    /** The sender's positions (Positions.ts) after it has read the page. Only for those tables and for `notifying`. */
    restrictions: Schema.optionalKey(Schema.Record(Schema.String, Id))
  }
)

/** The tables whose rows notify people when they arrive. So they wait for the sender's restrictions. */
export const notifying: ReadonlyArray<string> = ["group_events", "important_posts"]
