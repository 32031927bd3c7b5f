/** The tasks of the outbox, and their conversion from rows. */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { EdgeRow, WindowChange } from "../relations/RelationTypes.ts"

/** A new notification, and the person who gets it. */
export interface Announced {
  readonly account: AccountId
  readonly accountNo: LocalNo
  readonly id: bigint
}

/** `owner` is the account whose actor does the work. */
export type OutboxTask =
  | {
    readonly _tag: "Fanout"
    readonly postId: PostId
    readonly replyTo: PostId | null
    readonly repostOf: PostId | null
    readonly visibility: number
  }
  /** A deleted post. The counters of the post that it replied to or reposted have changed. */
  | {
    readonly _tag: "Removed"
    readonly postId: PostId
    readonly replyTo: PostId | null
    readonly repostOf: PostId | null
    readonly visibility: number | null
  }
  /** `narrowedFrom` is the earlier visibility, if the change has raised it. */
  | {
    readonly _tag: "Edited"
    readonly postId: PostId
    readonly visibility: number | null
    readonly narrowedFrom?: number
  }
  | { readonly _tag: "Edge"; readonly edge: EdgeRow }
  | { readonly _tag: "Transition"; readonly epoch: number }
  /** A block, mute or follow between the owner and another person changed. Their windows must change too. */
  | { readonly _tag: "Relation"; readonly windows: ReadonlyArray<WindowChange> }
  /**
   * The owner was suspended, their suspension ended, or they are being deleted. The fronts must know. A deletion names
   * the `posts` and the other `accounts` whose counters it changed.
   */
  | { readonly _tag: "Account"; readonly posts?: ReadonlyArray<PostId>; readonly accounts?: ReadonlyArray<AccountId> }
  /** The owner's account is no longer locked. Waiting follow requests are accepted. */
  | { readonly _tag: "Unlocked" }
  /** The owner has new notifications for their open streams. */
  | {
    readonly _tag: "Notify"
    readonly accountNo: LocalNo
    readonly shard: number
    readonly ids: ReadonlyArray<bigint>
  }
  /** The notifications of one batch of likes or one slice of an audience. The row has no owner. */
  | { readonly _tag: "NotifyMany"; readonly notifications: ReadonlyArray<Announced> }

export interface OutboxRow {
  readonly id: bigint
  readonly owner: AccountId
  readonly task: OutboxTask
  /** Bitmap of the shards that are done: bit `shard & 7` of byte `shard >> 3`. Empty at first. */
  readonly progress: Uint8Array
  readonly attempts: number
  /** Milliseconds since 1970. */
  readonly createdAt: number
}

/** Numbers of the tasks in the database. Never reuse one. */
export const taskKinds = {
  Fanout: 0,
  Removed: 1,
  Edited: 2,
  Edge: 3,
  Transition: 4,
  Notify: 5,
  Relation: 6,
  Account: 7,
  Unlocked: 8,
  NotifyMany: 9
} as const

/** Rows of higher kinds come from a later version. They are not claimed here, and wait for a runner that has it. */
export const lastTaskKind = Math.max(...Object.values(taskKinds))

/**
 * Milliseconds during which the process that wrote an outbox row also handles it. After that, a sweeper may claim the
 * row.
 */
export const followUpClaimMillis = 5_000

export interface StoredTask {
  readonly id: bigint
  readonly owner: AccountId
  readonly kind: number
  readonly postId: PostId | null
  readonly payload: unknown
  readonly progress: Uint8Array
  readonly attempts: number
  readonly createdAt: Date
}

/**
 * The post that a post replied to or reposted. The row of a deleted post may lack them. Ids in payloads are decimal
 * strings, since JSON numbers lose precision.
 */
interface ParentsPayload {
  readonly replyTo?: string | null
  readonly repostOf?: string | null
}

/**
 * Payload for an edited or deleted post. The visibility is missing for posts of other datacenters, and in rows of older
 * versions.
 */
interface ChangePayload extends ParentsPayload {
  readonly visibility?: number
  readonly narrowedFrom?: number
}

interface FanoutPayload extends ParentsPayload {
  readonly visibility: number
}

interface EdgePayload {
  readonly follower: string
  readonly followerNo: number
  readonly followerShard: number
  readonly followee: string
  readonly followeeNo: number
  readonly active: boolean
  readonly version: number
  readonly sequence: number
  readonly followVersion: number
}

interface NotifyPayload {
  readonly no: number
  readonly shard: number
  readonly ids: ReadonlyArray<string>
}

const notifyTaskOf = (payload: NotifyPayload): OutboxTask => ({
  _tag: "Notify",
  accountNo: payload.no as LocalNo,
  shard: payload.shard,
  ids: payload.ids.map(BigInt)
})

/** Each item is `account local-number notification`. */
export interface ManyPayload {
  readonly items: ReadonlyArray<string>
}

export const announcedOf = ({ items }: ManyPayload): ReadonlyArray<Announced> =>
  items.map((item) => {
    const [account, no, id] = item.split(" ")
    return { account: BigInt(account!) as AccountId, accountNo: Number(no) as LocalNo, id: BigInt(id!) }
  })

const postId = (text: string | null | undefined): PostId | null =>
  text === null || text === undefined ? null : BigInt(text) as PostId

const parentsOf = ({ replyTo, repostOf }: ParentsPayload) => ({ replyTo: postId(replyTo), repostOf: postId(repostOf) })

const visibilityOf = (payload: unknown): number | null => (payload as ChangePayload).visibility ?? null

const edgeOf = (payload: EdgePayload): OutboxTask => ({
  _tag: "Edge",
  edge: {
    ...payload,
    follower: BigInt(payload.follower) as AccountId,
    followee: BigInt(payload.followee) as AccountId,
    followerNo: payload.followerNo as LocalNo,
    followeeNo: payload.followeeNo as LocalNo
  }
})

interface RelationPayload {
  readonly windows: ReadonlyArray<
    Omit<WindowChange, "reader" | "other"> & { readonly reader: string; readonly other: string }
  >
}

const relationOf = (payload: RelationPayload): OutboxTask => ({
  _tag: "Relation",
  windows: payload.windows.map((change) => ({
    ...change,
    reader: BigInt(change.reader) as AccountId,
    other: BigInt(change.other) as AccountId
  }))
})

interface AccountPayload {
  readonly posts?: ReadonlyArray<string>
  readonly accounts?: ReadonlyArray<string>
}

const accountTaskOf = ({ accounts, posts }: AccountPayload): OutboxTask => ({
  _tag: "Account",
  ...(posts === undefined ? {} : { posts: posts.map((id) => BigInt(id) as PostId) }),
  ...(accounts === undefined ? {} : { accounts: accounts.map((id) => BigInt(id) as AccountId) })
})

const taskOf = (row: StoredTask): OutboxTask => {
  switch (row.kind) {
    case taskKinds.Fanout: {
      const payload = row.payload as FanoutPayload
      return { _tag: "Fanout", postId: row.postId!, ...parentsOf(payload), visibility: payload.visibility }
    }
    case taskKinds.Removed:
      return {
        _tag: "Removed",
        postId: row.postId!,
        ...parentsOf(row.payload as ChangePayload),
        visibility: visibilityOf(row.payload)
      }
    case taskKinds.Edited: {
      const { narrowedFrom } = row.payload as ChangePayload
      const edited = { _tag: "Edited", postId: row.postId!, visibility: visibilityOf(row.payload) } as const
      return narrowedFrom === undefined ? edited : { ...edited, narrowedFrom }
    }
    case taskKinds.Edge:
      return edgeOf(row.payload as EdgePayload)
    case taskKinds.Transition:
      return { _tag: "Transition", epoch: (row.payload as { epoch: number }).epoch }
    case taskKinds.Relation:
      return relationOf(row.payload as RelationPayload)
    case taskKinds.Account:
      return accountTaskOf(row.payload as AccountPayload)
    case taskKinds.Unlocked:
      return { _tag: "Unlocked" }
    case taskKinds.Notify:
      return notifyTaskOf(row.payload as NotifyPayload)
    case taskKinds.NotifyMany:
      return { _tag: "NotifyMany", notifications: announcedOf(row.payload as ManyPayload) }
    default:
      throw new Error(`outbox row ${row.id} has the unknown kind ${row.kind}`)
  }
}

export const outboxRowOf = (row: StoredTask): OutboxRow => ({
  id: row.id,
  owner: row.owner,
  task: taskOf(row),
  progress: row.progress,
  attempts: row.attempts,
  createdAt: row.createdAt.getTime()
})
