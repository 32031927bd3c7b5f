/** A long list. Only the items near the screen are in the document, so it stays fast. */
import type { InfiniteData, UseInfiniteQueryResult } from "@tanstack/react-query"
import {
  type ReactElement,
  type ReactNode,
  type Ref,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState
} from "react"
import { type CustomItemComponentProps, WindowVirtualizer, type WindowVirtualizerHandle } from "virtua"
import { type Identified, isComplete, itemsOf, keyOf, type Page } from "../api/Pages.ts"
import * as Network from "../offline/Network.ts"
import { useOnline } from "../offline/OfflineNote.tsx"
import { isServer } from "../Platform.ts"
import { useWords } from "../words/Words.ts"
import { useInPlace } from "./InPlace.ts"
import { Failed, Loading, PartialNote } from "./States.tsx"

interface LongListProps<T> {
  readonly items: ReadonlyArray<T>
  /** Renders an item. The element needs a key. */
  readonly children: (item: T, index: number) => ReactElement
  /** Whether the last change of `items` was above the screen. The list then scrolls by as much. */
  readonly shift?: boolean
  /** The usual height of an item, in pixels. Without it, the list first renders as if they had 40. */
  readonly itemSize?: number
  readonly onScroll?: () => void
  readonly onScrollEnd?: () => void
  readonly ref?: Ref<WindowVirtualizerHandle>
}

/** How far below the screen the next page starts to load. */
const aheadPixels = 2_000

/** Calls `onNear` each time this place comes near the screen. */
const EndMarker = ({ onNear }: { readonly onNear: () => void }): ReactNode => {
  const marker = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // A busy browser reports several positions at once. The last one is the current one.
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting === true && onNear(), {
      rootMargin: `${aheadPixels}px`
    })
    observer.observe(marker.current!)
    return () => observer.disconnect()
  }, [onNear])
  return <div ref={marker} />
}

/**
 * Forces a layout when it mounts. Without one, Safari gives new elements no box while a stylesheet loads. virtua would
 * store their height as 0, and never again render those at the top of the list.
 *
 * For the same reason, an empty item is one pixel high. An example is the notification of a deleted post.
 * When it goes, the next item takes over its stored height.
 */
const Item = ({ children, ref, style }: CustomItemComponentProps): ReactNode => {
  useLayoutEffect(() => void document.body.getBoundingClientRect(), [])
  return <div ref={ref} style={{ ...style, minHeight: 1 }}>{children}</div>
}

export const LongList = <T,>({ children, items, ...more }: LongListProps<T>): ReactNode =>
  isServer
    ? items.map(children)
    : <WindowVirtualizer data={items} item={Item} bufferSize={800} {...more}>{children}</WindowVirtualizer>

/** Under fewer items, everybody sees that the list ends. */
const longMin = 10

type Paged = UseInfiniteQueryResult<InfiniteData<{ readonly items: ReadonlyArray<unknown> }, unknown>>

/** Stands below a list: loads the next page, or says that this failed, or that the list ends. */
export const ListEnd = ({ query }: { readonly query: Paged }): ReactNode => {
  const words = useWords()
  const isOnline = useOnline()
  const { data, dataUpdatedAt, fetchNextPage, hasNextPage, isFetchingNextPage, isFetchNextPageError } = query
  const loadMore = useCallback(() => void fetchNextPage({ cancelRefetch: false }), [fetchNextPage])
  useEffect(() => {
    if (!isFetchNextPageError) return
    return Network.onNetworkChange(() => Network.isOnline() && loadMore())
  }, [isFetchNextPageError, loadMore])
  const count = data?.pages.reduce((sum, { items }) => sum + items.length, 0) ?? 0
  if (!hasNextPage) return count >= longMin && <p className="list-end">{words.endOfList}</p>
  if (isFetchingNextPage) return <p className="list-end">{words.loading}</p>
  if (isFetchNextPageError) return isOnline && <Failed onRetry={loadMore} />
  // After a short page the end is still near. Only a new marker reports that.
  return <EndMarker key={dataUpdatedAt} onNear={loadMore} />
}

interface PagedListProps<T> {
  readonly query: UseInfiniteQueryResult<InfiniteData<Page<T>, unknown>>
  /** Shown instead of an empty list. */
  readonly empty: ReactNode
  readonly children: (item: T) => ReactElement
}

/** A list that loads page by page, with all its states. */
export const PagedList = <T extends Identified>({ children, empty, query }: PagedListProps<T>): ReactNode => {
  const { data, hasNextPage, isError, refetch } = query
  const loaded = useMemo(() => data === undefined ? [] : itemsOf(data), [data])
  const list = useRef<WindowVirtualizerHandle>(null)
  const [top, setTop] = useState(0)
  // While the first item is on the screen, the reader should see what is added above it.
  const { items, shift } = useInPlace(loaded, top > 0 ? top : -1, keyOf)
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  const noteTop = (): void => setTop(list.current?.findItemIndex(window.scrollY) ?? 0)
  const isEmpty = items.length === 0 && !hasNextPage
  return (
    <>
      <PartialNote of={data.pages} />
      {isEmpty
        ? isComplete(data.pages) && empty
        : <LongList ref={list} items={items} shift={shift} onScroll={noteTop}>{children}</LongList>}
      {!isEmpty && <ListEnd query={query} />}
    </>
  )
}
