/**
 * For each pulled author, the followers who are online on one shard. A pulled post names no readers, and this finds
 * those who need its live event without visiting anybody else. Plain code, owned by the shard's windows.
 */
import type { PulledAuthor, PulledAuthors } from "../timelines/PulledAuthors.ts"
import { follows } from "./UserTimelineState.ts"

export interface OnlineFollowers {
  /** The followees of each reader who is online. They stay while the reader's window loads again. */
  readonly followeesOf: Map<number, Uint32Array>
  /** Most authors have one such follower on a shard, stored without an array. */
  readonly byAuthor: Map<number, number | Array<number>>
  /** The version of the table of pulled authors when `followeesOf` got its first reader. */
  since: number
  /** Authors who were pulled only after that, and whose followers have been looked up. */
  readonly lookedUp: WeakSet<PulledAuthor>
}

export const make = (): OnlineFollowers => ({
  followeesOf: new Map(),
  byAuthor: new Map(),
  since: 0,
  lookedUp: new WeakSet()
})

const add = ({ byAuthor }: OnlineFollowers, authorNo: number, readerNo: number): void => {
  const readers = byAuthor.get(authorNo)
  if (Array.isArray(readers)) readers.push(readerNo)
  else byAuthor.set(authorNo, readers === undefined ? readerNo : [readers, readerNo])
}

const remove = ({ byAuthor }: OnlineFollowers, authorNo: number, readerNo: number): void => {
  const readers = byAuthor.get(authorNo)
  if (readers === readerNo) byAuthor.delete(authorNo)
  if (!Array.isArray(readers)) return
  const at = readers.indexOf(readerNo)
  if (at === -1) return
  readers[at] = readers.at(-1)!
  readers.pop()
  if (readers.length === 0) byAuthor.delete(authorNo)
}

export const removeReader = (online: OnlineFollowers, readerNo: number): void => {
  for (const authorNo of online.followeesOf.get(readerNo) ?? []) remove(online, authorNo, readerNo)
  online.followeesOf.delete(readerNo)
}

/** `followees` must not change afterwards. */
export const setReader = (
  online: OnlineFollowers,
  table: PulledAuthors,
  readerNo: number,
  followees: Uint32Array
): void => {
  if (online.followeesOf.get(readerNo) === followees) return
  removeReader(online, readerNo)
  if (online.followeesOf.size === 0) online.since = table.version
  online.followeesOf.set(readerNo, followees)
  for (const authorNo of followees) if (table.byNo.has(authorNo)) add(online, authorNo, readerNo)
}

const lookUp = ({ followeesOf }: OnlineFollowers, authorNo: number): Array<number> => {
  const readers: Array<number> = []
  for (const [readerNo, followees] of followeesOf) if (follows(followees, authorNo)) readers.push(readerNo)
  return readers
}

/** Returns a copy, since sending an event may disconnect people. It visits all readers only after a change of mode. */
export const of = (online: OnlineFollowers, table: PulledAuthors, authorNo: number): ReadonlyArray<number> => {
  if (online.followeesOf.size === 0) return []
  const pulled = table.byNo.get(authorNo)
  if (pulled === undefined) return lookUp(online, authorNo)
  if (pulled.enteredAt > online.since && !online.lookedUp.has(pulled)) {
    online.lookedUp.add(pulled)
    online.byAuthor.delete(authorNo)
    for (const readerNo of lookUp(online, authorNo)) add(online, authorNo, readerNo)
  }
  const readers = online.byAuthor.get(authorNo) ?? []
  return Array.isArray(readers) ? readers.slice() : [readers]
}
