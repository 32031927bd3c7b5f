/** Windows as packed values. One row or object for each entry would cost more than the query. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { modes } from "@rookery/domain/timelines/FanoutMode"
import type { ModeRow } from "../author/AuthorStore.ts"
import type { WindowRows } from "./TimelineTypes.ts"

export interface PackedWindow {
  readonly reader: AccountId
  readonly readerNo: LocalNo
  readonly followVersion: bigint
  /** 32-bit numbers, ascending. Null without followees. */
  readonly followees: Uint8Array | null
  /** Packed like `followees`. */
  readonly hidden: Uint8Array | null
  readonly hiddenMillis: number | null
  readonly modes: ReadonlyArray<readonly [author: string, no: number, mode: number, epoch: number]> | null
  /** Null if the reader follows none. */
  readonly tags: ReadonlyArray<string> | null
  /** Packed as in `EntryBytes`, with up to one entry more than the window can hold. */
  readonly entries: Uint8Array | null
  /** Some author's older posts are missing below this id. Null if none are missing. */
  readonly floor: bigint | null
}

const nothing = new Uint8Array(0)
/** Shared by all readers without hidden accounts, since it stays in memory with each window. */
const nobody = new Uint32Array(0)
const noTags: ReadonlyArray<string> = []

/** Unpacks the numbers, and leaves space for `more` further ones. */
const numbersOf = (packed: Uint8Array, more: number): Uint32Array => {
  const count = packed.byteLength / 4
  const numbers = new Uint32Array(count + more)
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength)
  for (let i = 0; i < count; i++) numbers[i] = view.getUint32(i * 4)
  return numbers
}

const followeesOf = (packed: Uint8Array, readerNo: number): Uint32Array => {
  const followees = numbersOf(packed, 1)
  followees[followees.length - 1] = readerNo
  return followees.sort()
}

const modeOf = ([author, no, mode, epoch]: readonly [string, number, number, number]): ModeRow => ({
  author: BigInt(author) as AccountId,
  authorNo: no as LocalNo,
  mode: modes[mode]!,
  epoch
})

/**
 * Unpacks a window. The floor of a full window is its lowest entry. It is never below the point where an author's posts
 * were cut off.
 */
export const windowOf = (row: PackedWindow, entriesMax: number): WindowRows => {
  const cut = row.floor ?? 0n
  const found = row.entries ?? nothing
  const entries = EntryBytes.above(found, cut, entriesMax)
  const isFull = EntryBytes.countOf(found) > entriesMax && EntryBytes.countOf(entries) === entriesMax
  return {
    reader: row.reader,
    readerNo: row.readerNo,
    followVersion: Number(row.followVersion),
    followees: followeesOf(row.followees ?? nothing, row.readerNo),
    hidden: row.hidden === null ? nobody : numbersOf(row.hidden, 0),
    hiddenMillis: row.hiddenMillis,
    entries,
    floor: isFull ? EntryBytes.idAt(entries, entriesMax - 1) : cut,
    modes: (row.modes ?? []).map(modeOf),
    tags: row.tags ?? noTags
  }
}
