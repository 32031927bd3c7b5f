/** A long list. Only the items near the screen are in the document, so it stays fast. */
import type { InfiniteData, UseInfiniteQueryResult } from "@tanstack/react-query"
import { type ReactElement, type ReactNode, useCallback, useEffect, useMemo, useRef } from "react"
import { type Identified, isComplete, itemsOf, keyOf, type Page } from "../api/Pages.ts"
import * as Network from "../offline/Network.ts"
import { useOnline } from "../offline/OfflineNote.tsx"
import { isServer } from "../Platform.ts"
import { useWords } from "../words/Words.ts"
import { Failed, Loading, PartialNote } from "./States.tsx"
import { VirtualList, type VirtualListProps } from "./VirtualList.tsx"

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

export const LongList = <T,>(props: VirtualListProps<T>): ReactNode =>
  isServer ? props.items.map((item, i) => props.children(item, i)) : <VirtualList {...props} />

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
  const items = useMemo(() => data === undefined ? [] : itemsOf(data), [data])
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  const isEmpty = items.length === 0 && !hasNextPage
  return (
    <>
      <PartialNote of={data.pages} />
      {isEmpty
        ? isComplete(data.pages) && empty
        : <LongList items={items} keyOf={keyOf}>{children}</LongList>}
      {!isEmpty && <ListEnd query={query} />}
    </>
  )
}
