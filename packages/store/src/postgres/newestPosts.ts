/**
 * The newest posts of all authors, read in one scan. Many windows can take their entries from it. That costs less than an index lookup for each
 * followee of each reader.
 */
import * as EntryBytes from "@rookery/domain/EntryBytes"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { WindowRows } from "../TimelineStore.ts"

const { entryBytes } = EntryBytes
const authorOffset = 8

export interface NewestPosts {
  /** As `EntryBytes`. Direct posts have the negative number of their author, since only the author's own window takes them. */
  readonly view: DataView
  /** The byte offsets of each author's posts, newest first. */
  readonly byAuthor: ReadonlyMap<number, ReadonlyArray<number>>
  /** No post is missing from this id up. 0n if the scan reached the oldest post. */
  readonly floor: bigint
}

/** Reads the newest `count` rows. Deleted posts count too, so that they cannot make the scan longer. */
export const scan = (sql: SqlClient.SqlClient, count: number) =>
  Effect.map(
    sql<{ entries: Uint8Array; floor: bigint }>`
      SELECT CASE WHEN count(*) = ${count} THEN min(id) ELSE 0 END AS floor,
        coalesce(string_agg(int8send(id) || int4send(CASE WHEN visibility < 3 THEN author_no ELSE -author_no END), '' ORDER BY id DESC)
          FILTER (WHERE deleted_at IS NULL), '') AS entries
      FROM (SELECT id, author_no, visibility, deleted_at FROM posts ORDER BY id DESC LIMIT ${count}) p`,
    ([row]): NewestPosts => {
      const { entries, floor } = row!
      const view = new DataView(entries.buffer, entries.byteOffset, entries.byteLength)
      const byAuthor = new Map<number, Array<number>>()
      for (let at = 0; at < view.byteLength; at += entryBytes) {
        const author = view.getInt32(at + authorOffset)
        const known = byAuthor.get(author)
        if (known === undefined) byAuthor.set(author, [at])
        else known.push(at)
      }
      return { view, byAuthor, floor }
    }
  )

/** Adds the newest entries from `since` up to a window without entries. Undefined if the scan does not reach back far enough for this reader. */
export const fill = ({ byAuthor, floor, view }: NewestPosts, window: WindowRows, since: bigint, entriesMax: number): WindowRows | undefined => {
  const hidden = new Set(window.hidden)
  const found = byAuthor.get(-1 * window.readerNo)?.slice(0, entriesMax) ?? []
  for (const author of window.followees) {
    const offsets = byAuthor.get(author)
    if (offsets === undefined || hidden.has(author)) continue
    for (let i = 0; i < offsets.length && i < entriesMax; i++) found.push(offsets[i]!)
  }
  const newest = [...new Uint32Array(found).sort().subarray(0, entriesMax)]
    .map((at) => ({ id: view.getBigUint64(at), authorNo: Math.abs(view.getInt32(at + authorOffset)) }))
    .filter(({ id }) => id >= since)
  const isFull = newest.length === entriesMax
  return isFull || floor <= since ? { ...window, entries: EntryBytes.of(newest), floor: isFull ? newest.at(-1)!.id : 0n } : undefined
}
