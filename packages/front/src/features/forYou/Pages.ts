/**
 * Cuts "For you" into pages. A personal list is stored in Postgres, and its cursor is a position in it. The cursor of
 * the popular list names the remaining posts, so it needs no write. Either works on any front.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { decodeIds, encodeIds } from "@rookery/protocol/Recommendations"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { ApiError, invalid } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import { popularMax } from "./CommonLists.ts"
import * as Entries from "./Entries.ts"
import * as Pipeline from "./Pipeline.ts"
import * as Reader from "./Reader.ts"

export type Needs = Pipeline.Needs & Pick<Deps, "overload">

export interface Page {
  readonly isPersonal: boolean
  readonly items: ReadonlyArray<Hydrated>
  /** The strongest source of each item, as the API has it. */
  readonly reasons: ReadonlyArray<object>
  /** Undefined at the end. */
  readonly next: string | undefined
}

/** A reader gets the popular list if their own takes longer. */
const rankMillisMax = 3_000

/** Posts that are read beyond a page, since a few may be hidden by now. */
const spare = 5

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

/** Returns a page from `offset` on, and looks one post further to know whether the list goes on. */
const cut = Effect.fnUntraced(
  function*(deps: Needs, reader: Reader.Reader, list: ReadonlyArray<Entries.Entry>, offset: number, limit: number) {
    const all: Array<Entries.Revealed> = []
    for (let from = offset; from < list.length && all.length <= limit; from += limit + spare) {
      const part = new Map(list.slice(from, from + limit + spare).map((entry) => [entry.id, entry]))
      const items = yield* Reader.admitted(deps, reader, [...part.keys()])
      all.push(...yield* Entries.reveal(deps, reader, items.map((item) => [item, part.get(item.rendered.id)!])))
    }
    const shown = all.slice(0, limit)
    const reasonOf = (one: Entries.Revealed) =>
      Entries.sourceJson(one, Score.strongestFirst(one.signals, deps.scoring)[0]!)
    const nextOffset = list.findIndex(({ id }) => id === shown.at(-1)?.id) + 1
    return {
      ids: shown.map(({ id }) => id),
      pageOf: (listId: bigint): Page => ({
        isPersonal: true,
        items: shown.map(({ item }) => item),
        reasons: shown.map(reasonOf),
        next: all.length > limit ? `${listId}-${nextOffset}` : undefined
      })
    }
  }
)

const personalPage = Effect.fnUntraced(function*(deps: Needs, reader: Reader.Reader, limit: number) {
  const list = yield* Effect.timeout(Pipeline.rank(deps, reader), rankMillisMax)
  if (list === undefined) return undefined
  const { ids, pageOf } = yield* cut(deps, reader, list, 0, limit)
  return pageOf(ids.length === 0 ? 0n : yield* deps.forYou.addList(reader.me.id, Entries.encode(list), ids))
})

export const first = (deps: Needs, reader: Reader.Reader, limit: number): Effect.Effect<Page, StoreError> =>
  Effect.gen(function*() {
    const personal = deps.overload.isSaving() || WithoutDatabase.isActive() ? undefined : yield* Effect.catch(
      personalPage(deps, reader, limit),
      (error) => Effect.as(Effect.logWarning('a "For you" timeline could not be ranked', error), undefined)
    )
    Metrics.forYouLists.at(personal === undefined ? "popular" : "personal").value++
    return personal ?? (yield* popularPage(deps, reader, yield* deps.commonLists.popular, limit))
  })

export const after = (
  deps: Needs,
  reader: Reader.Reader,
  cursor: string,
  limit: number
): Effect.Effect<Page, ApiError | StoreError> =>
  Effect.gen(function*() {
    if (/^p[\w-]+$/.test(cursor)) {
      const bytes = Buffer.from(cursor.slice(1), "base64url")
      const ids = bytes.length % 8 === 0 && bytes.length <= popularMax * 8 ? decodeIds(bytes) : []
      if (ids.length === 0 || ids.some((id) => id > Snowflake.idMax)) return yield* Effect.fail(badCursor)
      return yield* popularPage(deps, reader, ids, limit)
    }
    const [, listId, offset] = /^([0-9]{1,18})-([0-9]{1,3})$/.exec(cursor) ?? []
    if (listId === undefined) return yield* Effect.fail(badCursor)
    const [list] = yield* deps.forYou.lists(reader.me.id, BigInt(listId))
    if (list === undefined) return yield* Effect.fail(listGone)
    const { ids, pageOf } = yield* cut(deps, reader, Entries.decode(list.entries), Number(offset), limit)
    if (ids.length > 0) yield* deps.forYou.markSeen(reader.me.id, ids)
    return pageOf(list.id)
  })
