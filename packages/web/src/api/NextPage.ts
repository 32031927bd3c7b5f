/** Loads the next page of a list for a button. `ListEnd` does not need this, since it asks again by itself. */
import type { InfiniteData, UseInfiniteQueryResult } from "@tanstack/react-query"

const attemptsMax = 10

/** A reload cancels a next page, and must not be cancelled by one. So the page is asked for again after each reload. */
export const loadNextPage = async (query: UseInfiniteQueryResult<InfiniteData<unknown>>): Promise<void> => {
  const before = query.data?.pages.length ?? 0
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const { data, hasNextPage, isFetchNextPageError } = await query.fetchNextPage({ cancelRefetch: false })
    if (!hasNextPage || isFetchNextPageError || data!.pages.length > before) return
  }
}
