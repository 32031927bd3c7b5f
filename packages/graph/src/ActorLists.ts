/**
 * Reads follows that the actors of this runner hold anyway, so that the graph needs no copy of them (decision 140). A
 * list counts only if it has the version that the graph read from Postgres with the account's facts.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { factWords } from "@rookery/store/graph/GraphStore"

export interface VersionedList {
  readonly version: number
  readonly numbers: Uint32Array
}

/**
 * Both functions return undefined if no actor of this runner holds the list. Actors replace their arrays, and never
 * change them.
 */
export interface ActorLists {
  /** The followees of a home timeline: ascending, and with the reader. The version is the follow version. */
  readonly followees: (shard: number, reader: number) => VersionedList | undefined
  /** All followers of an author, in any order. The version is the edge sequence. */
  readonly followers: (author: AccountId) => VersionedList | undefined
}

/** For a graph without actors. */
export const none: ActorLists = { followees: () => undefined, followers: () => undefined }

const ifCurrent = (list: VersionedList | undefined, version: number | undefined): Uint32Array | undefined =>
  list !== undefined && list.version % 2 ** 32 === version ? list.numbers : undefined

const without = (numbers: Uint32Array, no: number): Uint32Array => {
  // Node takes small buffers from a pool. An array with its own memory would cost more than the copy.
  const { buffer, byteOffset } = Buffer.allocUnsafe(numbers.byteLength)
  const rest = new Uint32Array(buffer, byteOffset, numbers.length - 1)
  for (let from = 0, to = 0; from < numbers.length; from++) if (numbers[from] !== no) rest[to++] = numbers[from]!
  return rest
}

/** Returns the current list of an account, if an actor has it. `facts` is the account's list of that name. */
export const find = (
  actors: ActorLists,
  kind: "followees" | "followers",
  no: number,
  facts: Uint32Array
): Uint32Array | undefined => {
  const shard = facts[factWords.shard]
  if (shard === undefined) return undefined
  if (kind === "followers") {
    const author = AccountId.make(Snowflake.fromWords(facts[factWords.idHigh]!, facts[factWords.idLow]!))
    return ifCurrent(actors.followers(author), facts[factWords.edgeSequence])
  }
  const followees = ifCurrent(actors.followees(shard, no), facts[factWords.followVersion])
  return followees && without(followees, no)
}
