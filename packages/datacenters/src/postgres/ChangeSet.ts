/**
 * Groups the changes of a message by kind. Keeps only the newest change of each record, since statements accept each
 * record once.
 */
import type {
  ReplicatedAccount,
  ReplicatedAccountCounts,
  ReplicatedBlock,
  ReplicatedChange,
  ReplicatedFollow,
  ReplicatedFollowAnswer,
  ReplicatedLike,
  ReplicatedPoll,
  ReplicatedPost,
  ReplicatedPostCounts,
  ReplicatedTombstone
} from "../messages/ReplicatedChange.ts"

export interface ChangeSet {
  readonly Account: ReadonlyArray<ReplicatedAccount>
  readonly AccountCounts: ReadonlyArray<ReplicatedAccountCounts>
  readonly Post: ReadonlyArray<ReplicatedPost>
  readonly Tombstone: ReadonlyArray<ReplicatedTombstone>
  readonly Follow: ReadonlyArray<ReplicatedFollow>
  readonly Answer: ReadonlyArray<ReplicatedFollowAnswer>
  readonly Block: ReadonlyArray<ReplicatedBlock>
  readonly Like: ReadonlyArray<ReplicatedLike>
  readonly Counts: ReadonlyArray<ReplicatedPostCounts>
  readonly Poll: ReadonlyArray<ReplicatedPoll>
}

type OfTag<T extends ReplicatedChange["_tag"]> = Extract<ReplicatedChange, { readonly _tag: T }>

const newestOf = <A>(
  changes: ReadonlyArray<A>,
  keyOf: (change: A) => unknown,
  rankOf: (change: A) => number
): ReadonlyArray<A> => {
  const newest = new Map<unknown, A>()
  for (const change of changes) {
    const key = keyOf(change)
    const known = newest.get(key)
    if (known === undefined || rankOf(known) < rankOf(change)) newest.set(key, change)
  }
  return [...newest.values()]
}

const versionOf = (change: { readonly version: number }): number => change.version

/** For answers with the same version, the higher verdict wins. */
const answerRank = (change: ReplicatedFollowAnswer): number => change.version * 4 + change.verdict

export const make = (changes: ReadonlyArray<ReplicatedChange>): ChangeSet => {
  const groups = Map.groupBy(changes, (change) => change._tag)
  const of = <T extends ReplicatedChange["_tag"]>(tag: T): ReadonlyArray<OfTag<T>> =>
    (groups.get(tag) ?? []) as Array<OfTag<T>>
  const tombstones = newestOf(of("Tombstone"), (change) => change.id, (change) => -change.deletedAt)
  const ended = new Set(tombstones.map((change) => change.id))
  const pair = (change: ReplicatedFollow | ReplicatedFollowAnswer): string => `${change.follower} ${change.followee}`
  return {
    Account: newestOf(of("Account"), (change) => change.id, versionOf),
    AccountCounts: newestOf(of("AccountCounts"), (change) => change.id, versionOf),
    Post: newestOf(of("Post"), (change) => change.id, versionOf).filter((change) => !ended.has(change.id)),
    Tombstone: tombstones,
    Follow: newestOf(of("Follow"), pair, versionOf),
    Answer: newestOf(of("Answer"), pair, answerRank),
    Block: newestOf(of("Block"), (change) => `${change.account} ${change.target}`, versionOf),
    Like: newestOf(of("Like"), (change) => `${change.account} ${change.post}`, versionOf),
    Counts: newestOf(of("Counts"), (change) => change.post, versionOf),
    Poll: newestOf(of("Poll"), (change) => change.id, versionOf)
  }
}

/** Returns each account that the rows will refer to, once. */
export const accountsOf = (set: ChangeSet): ReadonlyArray<bigint> => {
  const ids = new Set<bigint>()
  for (const change of set.Account) ids.add(change.id)
  for (const change of set.AccountCounts) ids.add(change.id)
  for (const change of set.Post) ids.add(change.author).add(change.group ?? change.author)
  for (const change of set.Tombstone) if (change.author as bigint !== change.id) ids.add(change.author)
  for (const change of [...set.Follow, ...set.Answer]) ids.add(change.follower).add(change.followee)
  for (const change of set.Block) ids.add(change.account).add(change.target)
  for (const change of set.Like) ids.add(change.account)
  return [...ids]
}
