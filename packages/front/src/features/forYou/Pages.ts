/**
 * Cuts "For you" into pages. A personal list is stored in Postgres, and its cursor is a position in it. The cursor of
 * the popular list names the remaining posts, so it needs no write. Either works on any front.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { decodeIds, encodeIds } from "@rookery/protocol/Recommendations"
import { lostEntries, type StoredList } from "@rookery/store/forYou/ForYouStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { ApiError, invalid, unavailable } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import { popularMax } from "./CommonLists.ts"
import * as Entries from "./Entries.ts"
import * as Pipeline from "./Pipeline.ts"
import * as Reader from "./Reader.ts"
import * as Sources from "./Sources.ts"

export type Needs = Sources.Needs & Pick<Deps, "overload" | "remotePosts">

export interface Wanted {
  readonly limit: number
  /** Whether earlier posts follow the new ones. */
  readonly withEarlier: boolean
  /** Whether the posts count as seen. Otherwise the client reports them. */
  readonly marksSeen: boolean
}

export type Reason =
  | ReturnType<typeof Entries.sourceJson> & { readonly earlier?: boolean }
  | { readonly source: "common_list" }

export interface Page {
  readonly isPersonal: boolean
  readonly items: ReadonlyArray<Hydrated>
  /** The strongest source of each item, as the API has it. */
  readonly reasons: ReadonlyArray<Reason>
  /** Undefined at the end. */
  readonly next: string | undefined
}

/** A reader gets the popular list if their own takes longer. */
const rankMillisMax = 3_000

const badCursor = invalid("Validation failed: cursor must come from the Link header of the page before")
const listGone = new ApiError({ status: 410, error: "This list has expired. Start again without a cursor" })

const popularPage = (deps: Needs, reader: Reader.Reader, ids: ReadonlyArray<bigint>, limit: number) =>
  Effect.map(Reader.admitted(deps, reader, ids), (all): Page => {
    const items = all.slice(0, limit)
    const rest = all.slice(limit).map(({ rendered }) => rendered.id)
    return {
      isPersonal: false,
      items,
      reasons: items.map(() => ({ source: "common_list" })),
      next: rest.length === 0 ? undefined : `p${Buffer.from(encodeIds(rest)).toString("base64url")}`
    }
  })

/** Places `count` entries. Where the new posts end, it searches once more, for earlier ones. */
const extend = Effect.fnUntraced(
  function*(deps: Needs, reader: Reader.Reader, from: Pipeline.List, count: number, withEarlier: boolean) {
    const list = yield* Pipeline.place(deps, reader, from, count)
    const { entries, items } = list
    if (!withEarlier || entries.length >= count || entries.at(-1)?.isEarlier === true) return list
    const earlier = yield* Sources.find(deps, reader, entries.map(({ id }) => id))
    if (earlier === undefined) return yield* Effect.fail(unavailable())
    return yield* Pipeline.place(deps, reader, { entries: [...entries, ...earlier.all], items }, count)
  }
)

/** Returns a page from `offset` on, and looks one post further to know whether the list goes on. */
const cut = Effect.fnUntraced(
  function*(deps: Needs, reader: Reader.Reader, entries: ReadonlyArray<Entries.Entry>, offset: number, wanted: Wanted) {
    const { limit } = wanted
    let list: Pipeline.List = { entries, items: new Map() }
    const all: Array<Entries.Revealed> = []
    for (let from = offset; all.length <= limit; from += limit + 1) {
      list = yield* extend(deps, reader, list, from + limit + 1, wanted.withEarlier)
      const { items } = list
      const part = list.entries.slice(from, from + limit + 1)
      const missing = part.map(({ id }) => id).filter((id) => !items.has(id))
      for (const item of yield* Reader.admitted(deps, reader, missing)) items.set(item.rendered.id, item)
      const admitted = part.flatMap((entry) => items.get(entry.id) ? [[items.get(entry.id)!, entry] as const] : [])
      all.push(...yield* Entries.reveal(deps, reader, admitted))
      if (part.length <= limit) break
    }
    const shown = all.slice(0, limit)
    const reasonOf = (one: Entries.Revealed) => ({
      ...Entries.sourceJson(one, Score.strongestFirst(one.signals, reader.scoring)[0]!),
      ...one.isEarlier && { earlier: true }
    })
    const nextOffset = list.entries.findIndex(({ id }) => id === shown.at(-1)?.id) + 1
    return {
      entries: list.entries,
      isEmpty: shown.length === 0,
      seen: wanted.marksSeen ? shown.map(({ id }) => id) : [],
      pageOf: (listId: bigint): Page => ({
        isPersonal: true,
        items: shown.map(({ item }) => item),
        reasons: shown.map(reasonOf),
        next: all.length > limit ? `${listId}-${nextOffset}` : undefined
      })
    }
  }
)

/** Undefined if the reader's runner cannot search now. */
const personalPage = Effect.fnUntraced(function*(deps: Needs, reader: Reader.Reader, wanted: Wanted) {
  const page = yield* Effect.timeout(
    Effect.flatMap(
      Sources.find(deps, reader),
      (found) => found ? cut(deps, reader, found.all, 0, wanted) : Effect.undefined
    ),
    rankMillisMax
  )
  if (page === undefined || page.isEmpty) return page?.pageOf(0n)
  const { entries, pageOf, seen } = page
  return pageOf(yield* deps.forYou.addList(reader.me.id, Entries.encode(entries), seen, Entries.placedIds(entries)))
})

/** Continues a list whose entries Postgres has lost, with a new search that leaves out the posts before `offset`. */
const rankAgain = Effect.fnUntraced(function*(deps: Needs, reader: Reader.Reader, list: StoredList, offset: number) {
  const before = (list.placed ?? []).slice(0, offset)
  const places = before.map(Entries.placeholder)
  if (before.length >= Pipeline.listMax) return places
  const found = yield* Sources.find(deps, reader)
  if (found === undefined) return yield* Effect.fail(unavailable())
  return [...places, ...found.all.filter(({ id }) => !before.includes(id))]
})

/** Undefined if another request has placed entries of the list meanwhile. */
const laterPage = Effect.fnUntraced(
  function*(deps: Needs, reader: Reader.Reader, listId: bigint, offset: number, wanted: Wanted) {
    const [list] = yield* deps.forYou.lists(reader.me.id, listId)
    if (list === undefined) return yield* Effect.fail(listGone)
    const known = list.entries === lostEntries
      ? yield* rankAgain(deps, reader, list, offset)
      : Entries.decode(list.entries)
    const { entries, pageOf, seen } = yield* cut(deps, reader, known, offset, wanted)
    const isStored = entries === known ||
      (yield* deps.forYou.replaceList(reader.me.id, list, Entries.encode(entries), Entries.placedIds(entries)))
    if (!isStored) return undefined
    if (seen.length > 0) yield* deps.forYou.markSeen(reader.me.id, seen)
    return pageOf(list.id)
  }
)

export const first = (deps: Needs, reader: Reader.Reader, wanted: Wanted): Effect.Effect<Page, StoreError> =>
  Effect.gen(function*() {
    const personal = deps.overload.isSaving() || WithoutDatabase.isActive() ? undefined : yield* Effect.catch(
      personalPage(deps, reader, wanted),
      (error) => Effect.as(Effect.logWarning('a "For you" timeline could not be ranked', error), undefined)
    )
    Metrics.forYouLists.at(personal === undefined ? "popular" : "personal").value++
    return personal ?? (yield* popularPage(deps, reader, yield* deps.commonLists.popular, wanted.limit))
  })

export const after = (
  deps: Needs,
  reader: Reader.Reader,
  cursor: string,
  wanted: Wanted
): Effect.Effect<Page, ApiError | StoreError> =>
  Effect.gen(function*() {
    if (/^p[\w-]+$/.test(cursor)) {
      const bytes = Buffer.from(cursor.slice(1), "base64url")
      const ids = bytes.length % 8 === 0 && bytes.length <= popularMax * 8 ? decodeIds(bytes) : []
      if (ids.length === 0 || ids.some((id) => id > Snowflake.idMax)) return yield* Effect.fail(badCursor)
      return yield* popularPage(deps, reader, ids, wanted.limit)
    }
    const [, listId, offset] = /^([0-9]{1,18})-([0-9]{1,3})$/.exec(cursor) ?? []
    if (listId === undefined) return yield* Effect.fail(badCursor)
    // The request that stores its order first decides it.
    return (yield* laterPage(deps, reader, BigInt(listId), Number(offset), wanted)) ??
      (yield* laterPage(deps, reader, BigInt(listId), Number(offset), wanted)) ??
      (yield* Effect.fail(unavailable()))
  })
