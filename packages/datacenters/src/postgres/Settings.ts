/** Settings of the replication store, and the database format of changes. */
import type { Datacenters } from "../Datacenters.ts"
import type { ReplicatedAccount, ReplicatedChange } from "../messages/ReplicatedChange.ts"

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

/** Kinds in the order of their numbers in `gossip_outbox` and on the wire, from 1. */
const tags = [
  "Account",
  "AccountCounts",
  "Post",
  "Tombstone",
  "Follow",
  "Answer",
  "Block",
  "Like",
  "Counts",
  "Post",
  "Poll"
] as const

/** Rows of higher kinds come from a later version, and wait for a runner that has it. */
export const lastKind = tags.length

export const postKind = tags.indexOf("Post") + 1
export const pollKind = tags.indexOf("Poll") + 1

const idNames = new Set([
  "id",
  "author",
  "replyTo",
  "replyToAuthor",
  "repostOf",
  "conversation",
  "quoted",
  "group",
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
  return { _tag: tags[kind - 1]!, ...Object.fromEntries(fields) } as unknown as ReplicatedChange
}

/** Returns the fields of a profile as JSON. */
export const fieldsOf = (change: ReplicatedAccount): string => JSON.stringify(change.fields)
