/**
 * The newest posts of all authors, read in one scan. Many windows can take their entries from it. That costs less than
 * an index lookup for each followee of each reader. It helps less where people follow a tiny share of all authors.
 */
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { groupOf, reachesFollowers } from "../posts/AudienceSql.ts"
import type { WindowRows } from "./TimelineTypes.ts"

const { entryBytes } = EntryBytes
const authorOffset = 8

export interface NewestPosts {
  /**
   * As `EntryBytes`. Direct posts have the negative number of their author, since only the author's own window takes
   * them. A post in a group is there twice: like a direct post, and then with the number of the group.
   */
  readonly view: DataView
  /** The index of each author's newest post. */
  readonly newestOf: ReadonlyMap<number, number>
  /** For each post, the index of its author's next older one, or -1. */
  readonly older: Int32Array
  /** No post is missing from this id up. 0n if the scan reached the oldest post. */
  readonly floor: bigint
}

export const entryColumns = "id, author_no, visibility, parts, deleted_at"

/** SQL that packs the rows `p` as in `view`, if they meet the condition. They need the `entryColumns`. */
export const packedEntries = (condition = "true"): string => `coalesce(string_agg(
  int8send(id) || int4send(CASE WHEN ${reachesFollowers("p")} THEN author_no ELSE -author_no END)
    || CASE WHEN parts IS NULL THEN '' ELSE
      coalesce((SELECT int8send(p.id) || int4send(no) FROM authors WHERE account = ${groupOf("p")}), '') END,
  '' ORDER BY id DESC) FILTER (WHERE deleted_at IS NULL AND ${condition}), '')`

/** Reads the newest `count` rows. Deleted posts count too, so that they cannot make the scan longer. */
export const scan = (sql: SqlClient.SqlClient, count: number) =>
  Effect.map(
    sql<{ entries: Uint8Array; floor: bigint }>`
      SELECT CASE WHEN count(*) = ${count} THEN min(id) ELSE 0 END AS floor,
        ${sql.literal(packedEntries())} AS entries
      FROM (SELECT ${sql.literal(entryColumns)} FROM posts ORDER BY id DESC LIMIT ${count}) p`,
    ([row]): NewestPosts => {
      const { entries, floor } = row!
      const view = new DataView(entries.buffer, entries.byteOffset, entries.byteLength)
      const newestOf = new Map<number, number>()
      const older = new Int32Array(EntryBytes.countOf(entries))
      for (let i = older.length - 1; i >= 0; i--) {
        const author = view.getInt32(i * entryBytes + authorOffset)
        older[i] = newestOf.get(author) ?? -1
        newestOf.set(author, i)
      }
      return { view, newestOf, older, floor }
    }
  )

/**
 * Returns one bit for each post, set if the window takes it. Reading the bits in order is cheaper than sorting the
 * posts.
 */
const select = ({ newestOf, older }: NewestPosts, window: WindowRows): Int32Array => {
  const bits = new Int32Array(Math.ceil(older.length / 32))
  const add = (author: number): void => {
    for (let i = newestOf.get(author) ?? -1; i !== -1; i = older[i]!) bits[i >> 5]! |= 1 << (31 - i % 32)
  }
  const hidden = new Set(window.hidden)
  add(-1 * window.readerNo)
  for (const author of window.followees) if (!hidden.has(author)) add(author)
  return bits
}

/** Copies the first `entriesMax` selected posts. */
const copy = ({ view }: NewestPosts, bits: Int32Array, entriesMax: number): Uint8Array => {
  const copied = new DataView(new ArrayBuffer(entriesMax * entryBytes))
  let to = 0
  for (let word = 0; word < bits.length; word++) {
    for (let rest = bits[word]!; rest !== 0 && to < copied.byteLength;) {
      const bit = Math.clz32(rest)
      rest ^= 1 << (31 - bit)
      const from = (32 * word + bit) * entryBytes
      const id = view.getBigUint64(from)
      // The reader's own post in a group.
      if (to > 0 && copied.getBigUint64(to - entryBytes) === id) continue
      copied.setBigUint64(to, id)
      copied.setUint32(to + authorOffset, Math.abs(view.getInt32(from + authorOffset)))
      to += entryBytes
    }
  }
  return new Uint8Array(copied.buffer, 0, to)
}

/**
 * Adds the newest entries from `since` up to a window without entries. Undefined if the scan does not reach back far
 * enough for this reader.
 */
export const fill = (
  posts: NewestPosts,
  window: WindowRows,
  since: bigint,
  entriesMax: number
): WindowRows | undefined => {
  const entries = EntryBytes.above(copy(posts, select(posts, window), entriesMax), since, entriesMax)
  const isFull = EntryBytes.countOf(entries) === entriesMax
  return isFull || posts.floor <= since
    ? { ...window, entries, floor: isFull ? EntryBytes.idAt(entries, entriesMax - 1) : 0n }
    : undefined
}
