/** Requests that move an account. The datacenter of the former account sends all of them. Each is safe to repeat. */
import { Schema } from "effect"
import { Account, kind } from "../JsonMessage.ts"

/** Most people or rows that one request handles. */
export const pageMax = 100

const move = { former: Account, successor: Account }
const Username = Schema.String.check(Schema.isMinLength(1), Schema.isMaxLength(200))
const Email = Schema.NullOr(Schema.String.check(Schema.isMaxLength(320)))
const pageOf = <S extends Schema.Top>(item: S) => Schema.Array(item).check(Schema.isMaxLength(pageMax))

/** Shows that a datacenter is there and knows moves. It answers with an unused id, and stores nothing. */
export const prepare = kind(
  "move-prepare",
  { email: Email },
  {
    id: Account,
    isEmailTaken: Schema.Boolean,
    /** Whether the sweep after a split is under way. 0.11 does not send it. */
    isSweeping: Schema.optionalKey(Schema.Boolean)
  }
)

/** Creates the successor, suspended. `isOpen` is true if an earlier run has ended the suspension. */
export const create = kind("move-create", { ...move, username: Username, email: Email }, { isOpen: Schema.Boolean })

/** Goes to the datacenter that decides about the name. */
export const username = kind("move-username", { ...move, username: Username }, {})

/** Sends a part of a page of the person's own data (moves/OwnData.ts). The whole page is JSON. */
export const data = kind(
  "move-data",
  { ...move, table: Schema.String, offset: Schema.Int, bytes: Schema.Uint8ArrayFromBase64, isLast: Schema.Boolean },
  {}
)

/**
 * Applies what other people have set for the former account to the successor (moves/References.ts). `next` is null at
 * the end.
 */
export const references = kind(
  "move-references",
  { ...move, table: Schema.String, after: Schema.NullOr(Account) },
  { next: Schema.NullOr(Account) }
)

/** `isSuspended` is true if the staff has suspended the person. */
export const open = kind("move-open", { ...move, isSuspended: Schema.optionalKey(Schema.Boolean) }, {})

/** Accept follows in advance: those of the successor by `people`, and those of `people` by the successor. */
export const acceptFollowers = kind("move-accept-followers", { ...move, people: pageOf(Account) }, {})
export const acceptSuccessor = kind(
  "move-accept-successor",
  { ...move, people: pageOf(Account) },
  { accepted: pageOf(Account) }
)

/** Lets `people` follow the successor instead of the former account. Without `isAccepted`, they may have to ask. */
export const switchFollowers = kind(
  "move-switch-followers",
  { ...move, people: pageOf(Account), isAccepted: Schema.Boolean },
  {}
)

const Followee = Schema.Struct({
  id: Account,
  isAccepted: Schema.Boolean,
  reblogs: Schema.Boolean,
  notify: Schema.Boolean,
  languages: Schema.NullOr(Schema.Array(Schema.String))
})

/** Lets the successor follow people. */
export const follow = kind("move-follow", { ...move, people: pageOf(Followee) }, {})
