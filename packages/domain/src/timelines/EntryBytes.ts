/**
 * Timeline entries as bytes, to store a window and to load it again. Entries are sorted newest first and take 12 bytes:
 * the id in 8, the author's number in 4. They are big-endian, so comparing bytes compares ids. The hot paths make no
 * object for an entry: a window has hundreds of entries, and thousands of windows are loaded and stored.
 */
import type { Entry } from "./TimelinePage.ts"
import * as TimelineWindow from "./TimelineWindow.ts"

export const entryBytes = 12

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)

export const countOf = (bytes: Uint8Array): number => bytes.byteLength / entryBytes

/** The id of an entry; index 0 is the newest. */
export const idAt = (bytes: Uint8Array, index: number): bigint => viewOf(bytes).getBigUint64(index * entryBytes)

/** Returns at most `most` entries, the newest ones, with ids from `floor` up. The result shares memory with `bytes`. */
export const above = (bytes: Uint8Array, floor: bigint, most: number): Uint8Array => {
  const view = viewOf(bytes)
  const floorHi = Number(floor >> 32n)
  const floorLo = Number(floor & 0xffff_ffffn)
  const end = Math.min(bytes.byteLength, most * entryBytes)
  let at = 0
  for (; at < end; at += entryBytes) {
    const hi = view.getUint32(at)
    if (hi < floorHi || (hi === floorHi && view.getUint32(at + 4) < floorLo)) break
  }
  return bytes.subarray(0, at)
}

export const pack = (window: TimelineWindow.TimelineWindow): Uint8Array => {
  const bytes = new Uint8Array(window.length * entryBytes)
  const view = viewOf(bytes)
  for (let rank = window.length - 1, at = 0; rank >= 0; rank--, at += entryBytes) {
    view.setUint32(at, TimelineWindow.hiAt(window, rank))
    view.setUint32(at + 4, TimelineWindow.loAt(window, rank))
    view.setUint32(at + 8, TimelineWindow.authorAt(window, rank))
  }
  return bytes
}

/** Inserts the entries into a window, oldest first, because appending an entry is the cheapest insertion. */
export const insertInto = (window: TimelineWindow.TimelineWindow, bytes: Uint8Array): void => {
  const view = viewOf(bytes)
  for (let at = bytes.byteLength - entryBytes; at >= 0; at -= entryBytes) {
    TimelineWindow.insert(window, view.getUint32(at), view.getUint32(at + 4), view.getUint32(at + 8))
  }
}

/** Packs entries that are sorted newest first. For short lists; `pack` is faster for windows. */
export const of = (entries: ReadonlyArray<Entry>): Uint8Array => {
  const bytes = new Uint8Array(entries.length * entryBytes)
  const view = viewOf(bytes)
  entries.forEach(({ authorNo, id }, i) => {
    view.setBigUint64(i * entryBytes, id)
    view.setUint32(i * entryBytes + 8, authorNo)
  })
  return bytes
}

/** Unpacks each entry into an object. For short lists only. */
export const entriesOf = (bytes: Uint8Array): Array<Entry> => {
  const view = viewOf(bytes)
  return Array.from({ length: countOf(bytes) }, (_, i) => ({
    id: view.getBigUint64(i * entryBytes),
    authorNo: view.getUint32(i * entryBytes + 8)
  }))
}
