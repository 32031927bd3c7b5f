/** Settings of the replication store, and the database format of changes. */
import type { Datacenters } from "../Datacenters.ts"
import { kinds, type ReplicatedAccount, type ReplicatedChange } from "../messages/ReplicatedChange.ts"

export interface Settings {
  readonly datacenters: Datacenters
  /** Returns the cluster shard (from 1) of an account's actors. Own and remote accounts use the same hash. */
  readonly shardOf: (id: string) => number
  /**
   * How long tombstones are kept after the deletion, in milliseconds. Must exceed all clock errors and the retention
   * time of the streams.
   */
  readonly tombstoneMillis: number
}

/**
 * Margin in milliseconds for judging the age of a post. Covers clock differences between datacenters and the duration
 * of transactions.
 */
export const ageMarginMillis = 3_600_000

const tags: ReadonlyMap<number, string> = new Map(Object.entries(kinds).map(([tag, kind]) => [kind, tag]))

/** Rows of higher kinds come from a later version, and wait for a runner that has it. */
export const lastKind = Math.max(...tags.keys())

/** Values of `gossip_marks.kind`: whose counters have changed. */
export const marks = { post: 0, author: 1, reader: 2, poll: 3 } as const

/** The bits in the result of `gossip_settle`: what has happened to a follow and to its request. */
export const followChanges = { began: 1, ended: 2, asked: 4, unasked: 8 } as const

const idNames = new Set([
  "id",
  "author",
  "replyTo",
  "replyToAuthor",
  "repostOf",
  "conversation",
  "quoted",
  "group",
  "commentOn",
  "rootAuthor",
  "follower",
  "followee",
  "account",
  "target",
  "post"
])

export interface StoredChange {
  readonly kind: number
  readonly payload: Readonly<Record<string, unknown>>
}

const valueOf = (name: string, value: unknown): unknown => {
  if (name === "mentions" || name === "groupMentions") return (value as ReadonlyArray<string>).map(BigInt)
  if (name === "link" && value !== null) {
    const { host, id } = value as { readonly id: string; readonly host: string }
    return { id: BigInt(id), host }
  }
  return idNames.has(name) && typeof value === "string" ? BigInt(value) : value
}

/**
 * Converts a stored row. SQL functions wrote the payload, so it has the right shape.
 */
export const changeOf = ({ kind, payload }: StoredChange): ReplicatedChange => {
  const fields = Object.entries(payload).map(([name, value]) => [name, valueOf(name, value)] as const)
  return { _tag: tags.get(kind)!, ...Object.fromEntries(fields) } as unknown as ReplicatedChange
}

/** Returns the fields of a profile as JSON. */
export const fieldsOf = (change: ReplicatedAccount): string => JSON.stringify(change.fields)
