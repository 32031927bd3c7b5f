/** The followers of an author in this datacenter, as Postgres packs them for the Author actor. */
import type { AccountId } from "@rookery/domain/ids/Ids"

/** The followers of an author and the matching `edgeSequence`, read in one snapshot. */
export interface FollowerRows {
  readonly author: AccountId
  readonly edgeSequence: number
  /** Local numbers of the followers, and the shard of each at the same index. In any order. */
  readonly numbers: Uint32Array
  readonly shards: Uint16Array
}

export interface Packed {
  readonly edgeSequence: bigint
  readonly chunk: Uint8Array | null
}

const followerBytes = 6

/** A query for the column `chunk`. `author` is SQL. A remote follower has the shard 0, unless a split has made it remote. */
export const select = (author: string): string => `
  SELECT coalesce(string_agg(int4send(follower_no) || int2send(follower_shard), ''), '') AS chunk
  FROM follows WHERE followee = ${author} AND active AND follower_shard <> 0 AND NOT is_remote(follower)`

/** Combines all chunks of one author. */
export const unpack = (author: AccountId, rows: ReadonlyArray<Packed>): FollowerRows => {
  const count = rows.reduce((sum, row) => sum + (row.chunk?.byteLength ?? 0), 0) / followerBytes
  const numbers = new Uint32Array(count)
  const shards = new Uint16Array(count)
  let i = 0
  for (const { chunk } of rows) {
    if (chunk === null) continue
    const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.byteLength)
    for (let at = 0; at < chunk.byteLength; at += followerBytes) {
      numbers[i] = view.getUint32(at)
      shards[i++] = view.getUint16(at + 4)
    }
  }
  return { author, edgeSequence: Number(rows[0]!.edgeSequence), numbers, shards }
}
