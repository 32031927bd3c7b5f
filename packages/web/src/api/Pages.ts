/** Reads lists page by page. The `Link` header of a page says where the next one begins. */
import { copyHeader } from "../offline/Health.ts"
import { gap } from "../streaming/Gaps.ts"
import type { Answer } from "./Api.ts"

/** A method of the API that returns a list, in its `$raw` form. */
type ReadList<T> = (
  params: { readonly limit: number }
) => PromiseLike<Answer<Array<T>>>

/** Parameters that select a page, such as `max_id`. They come from the page before. */
export type Cursor = Readonly<Record<string, string>>

export interface MayBePartial {
  /** Something may be missing, because a datacenter did not answer. */
  readonly isPartial?: true
}

export const partialHeader = "x-rookery-partial"

export const partialOf = (headers: Headers): MayBePartial => headers.has(partialHeader) ? { isPartial: true } : {}

/** Without Postgres, a front answers from its caches, and does not know what the viewer has liked or voted for. */
export const lacksViewerState = (headers: Headers): boolean => headers.get("x-rookery-degraded") === "database"

/** The least time before the first read that finds out whether Postgres is back. */
const degradedSeconds = 5

/**
 * Returns the data of a response. A stored copy or a response without viewer state opens a gap, so that the app reads
 * its posts again later. Until then, loaded posts keep their state.
 */
export const dataOf = <T>({ data, headers }: Answer<T>): T => {
  const isDegraded = lacksViewerState(headers)
  if (isDegraded || headers.has(copyHeader)) {
    gap.isOpen = true
    gap.isDegraded ||= isDegraded
    gap.onCopy?.(Number(headers.get(copyHeader) ?? degradedSeconds) || 0)
  }
  return isDegraded && gap.withLoadedPosts?.(data) as T || data
}

/** For a list that has no place for a note: fails if it is empty only because of an outage. */
export const unlessFalselyEmpty = <T>(answer: Answer<Array<T>>): Array<T> => {
  if (answer.data.length === 0 && mayLackItems(answer.headers)) throw new Error("the list is incomplete")
  return answer.data
}

export const mayLackItems = (headers: Headers): boolean => headers.has(partialHeader) || lacksViewerState(headers)

/** Reads an object with the `$raw` form of a method, and notes whether it is partial. */
export const readObject = async <T>(reading: PromiseLike<Answer<T>>): Promise<T & MayBePartial> => {
  const answer = await reading
  return { ...dataOf(answer), ...partialOf(answer.headers) }
}

export interface Page<T> extends MayBePartial {
  readonly items: Array<T>
  /** See `lacksViewerState`. */
  readonly isDegraded?: true
  /** The next, older page. Undefined at the end. */
  readonly next: Cursor | undefined
}

/** A link repeats the filters of the request too. The caller knows those better: a cursor cannot hold lists. */
const cursorNames: ReadonlySet<string> = new Set(["max_id", "min_id", "since_id", "offset", "cursor", "with_hidden"])

/** Returns the cursor in a `Link` header. */
export const nextOf = (link: string | null): Cursor | undefined => {
  const [, address] = /<([^<>]+)>; *rel="next"/.exec(link ?? "") ?? []
  if (address === undefined) return undefined
  return Object.fromEntries([...new URL(address).searchParams].filter(([name]) => cursorNames.has(name)))
}

/** Reads one page. The first page has no cursor. */
export const readPage = async <T>(list: ReadList<T>, cursor: Cursor | undefined, limit = 20): Promise<Page<T>> => {
  const answer = await list({ limit, ...cursor })
  const { data, headers } = answer
  const next = nextOf(headers.get("link"))
  // A page can be empty because the viewer may see nobody on it. The list goes on if its cursor does.
  return {
    items: dataOf(answer),
    ...lacksViewerState(headers) && { isDegraded: true },
    next: JSON.stringify(next) === JSON.stringify(cursor) ? undefined : next,
    ...data.length === 0 && mayLackItems(headers) ? { isPartial: true } : partialOf(headers)
  }
}

/** Only a complete list may claim to be empty. */
export const isComplete = (pages: ReadonlyArray<MayBePartial>): boolean => !pages.some(({ isPartial }) => isPartial)

/** Hashtags may have only a name. */
export type Identified = { readonly id: string } | { readonly name: string }

export const keyOf = (item: Identified): string => "id" in item ? item.id : item.name

/**
 * Returns the items of all pages, each once, at its first place. Pages are read at different times, so an item that
 * moves in between can be on two of them.
 */
export const itemsOf = <T extends Identified>({ pages }: { readonly pages: ReadonlyArray<Page<T>> }): Array<T> => {
  const found = new Map<string, T>()
  for (const item of pages.flatMap(({ items }) => items)) {
    if (!found.has(keyOf(item))) found.set(keyOf(item), item)
  }
  return [...found.values()]
}
