/** The newest part of a list that is paged by `max_id`. A change that has no effect returns the same list. */
import * as Transport from "../Transport.ts"
import type { Reading } from "./Source.ts"

interface Item {
  readonly id: string
}

export interface SortedList<A> {
  /** Newest first, each id once. */
  readonly items: ReadonlyArray<A>
  /** The list is complete down to this id. It is 0 if there are no older items. */
  readonly floor: bigint
}

/** A route with pages, and how to take the items from one. */
export interface Pages<A> {
  readonly route: string
  readonly path?: object
  readonly query?: object | undefined
  readonly itemsOf: (page: never) => ReadonlyArray<A>
}

export const empty: SortedList<never> = { items: [], floor: 0n }

/** The most items that the server puts on a page. */
const limitMax = 40

/** The most requests of one read. Filters can make pages short or empty. */
const requestsMax = 50

const higher = (a: bigint, b: bigint): bigint => a > b ? a : b

export const hasMore = ({ floor, items }: SortedList<Item>, itemsMax: number): boolean =>
  floor > 0n && items.length < itemsMax

/** Adds the items that the list lacks, except those below its floor. Beyond `itemsMax`, the oldest items leave. */
export const add = <A extends Item>(list: SortedList<A>, items: ReadonlyArray<A>, itemsMax: number): SortedList<A> => {
  const known = new Set(list.items.map(({ id }) => id))
  const added = items.filter(({ id }) => BigInt(id) >= list.floor && !known.has(id))
  if (added.length === 0) return list
  const all = [...list.items, ...added].sort((a, b) => BigInt(a.id) < BigInt(b.id) ? 1 : -1)
  return all.length <= itemsMax
    ? { items: all, floor: list.floor }
    : { items: all.slice(0, itemsMax), floor: BigInt(all[itemsMax - 1]!.id) }
}

export const filter = <A>(list: SortedList<A>, stays: (item: A) => boolean): SortedList<A> => {
  const items = list.items.filter(stays)
  return items.length === list.items.length ? list : { items, floor: list.floor }
}

/** Reads up to `count` items below `below`. With `old`, it stops when it has covered that list and one page. */
const readDown = async <A extends Item>(
  { itemsOf, path, query, route }: Pages<A>,
  { get, pageSize }: Reading,
  count: number,
  below?: bigint,
  old?: SortedList<A>
): Promise<SortedList<A>> => {
  const items: Array<A> = []
  for (let requests = 1, floor = below;; requests++) {
    const limit = Math.min(count - items.length, limitMax)
    const received = await get(route, { path, query: { ...query, limit, max_id: floor?.toString() } })
    const page = itemsOf(received.data as never)
    items.push(...page)
    floor = BigInt(new URLSearchParams(Transport.nextQueryOf(received)).get("max_id") ?? 0)
    // A short page that ends as the whole list did saves the request for the empty page after it.
    if (old?.floor === 0n && page.length > 0 && page.length < limit && page.at(-1)!.id === old.items.at(-1)?.id) {
      floor = 0n
    }
    const coversOld = old !== undefined && floor <= old.floor && items.length >= pageSize
    if (floor === 0n || coversOld || items.length >= count || requests === requestsMax) return { items, floor }
  }
}

/**
 * Reads the list again, down to its floor. It gets at least one page, and grows by at most one. Of the items that the
 * server no longer returns, only those that `stay` are kept.
 */
export const read = async <A extends Item>(
  pages: Pages<A>,
  old: SortedList<A>,
  reading: Reading,
  stay: (missing: ReadonlyArray<A>, fresh: ReadonlyArray<A>) => ReadonlyArray<A>
): Promise<SortedList<A>> => {
  const { itemsMax, pageSize } = reading
  const fresh = await readDown(pages, reading, Math.min(old.items.length + pageSize, itemsMax), undefined, old)
  const endOfPage = BigInt(fresh.items[pageSize - 1]?.id ?? 0)
  const floor = higher(fresh.floor, reading.isPartial || old.floor < endOfPage ? old.floor : endOfPage)
  const present = new Set(fresh.items.map(({ id }) => id))
  const missing = old.items.filter(({ id }) => !present.has(id))
  return add<A>({ items: [], floor }, [...fresh.items, ...stay(missing, fresh.items)], itemsMax)
}

export const readMore = async <A extends Item>(
  pages: Pages<A>,
  old: SortedList<A>,
  reading: Reading
): Promise<SortedList<A>> => {
  const count = Math.min(reading.pageSize, reading.itemsMax - old.items.length)
  const { floor, items } = await readDown(pages, reading, count, old.floor)
  return add({ items: old.items, floor }, items, reading.itemsMax)
}
