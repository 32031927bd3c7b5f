/** Adds the replies that a loaded thread has missed. Loading the thread again would reorder it under the reader. */
import type { QueryClient, QueryKey } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { addReply, wasDeleted } from "../api/Cache.ts"
import type { Cursor } from "../api/Pages.ts"
import { laterRepliesQuery, readThread, repliesPageSizes } from "../api/Queries.ts"

const pagesMax = 3

/**
 * `key` is that of a `threadQuery`. Reads as far as the reader has loaded: scrolling brings the rest. Returns whether
 * a response was partial.
 */
export const addMissedReplies = async (api: Api, queries: QueryClient, key: QueryKey): Promise<boolean> => {
  const id = key[2] as string
  const first = queries.getQueryData<Awaited<ReturnType<typeof readThread>>>(key)
  if (first === undefined) return false
  const later = queries.getQueryData(laterRepliesQuery(api, id, first.next).queryKey)?.pages ?? []
  const known = new Set([...first.descendants, ...later.flatMap(({ items }) => items)].map((reply) => reply.id))
  const isComplete = (later.at(-1) ?? first).next === undefined
  const pages = isComplete ? pagesMax : Math.min(Math.max(later.length, 1), pagesMax)
  let cursor: Cursor | undefined = !isComplete && key.includes("top") ? { order: "top", alternate: "true" } : {}
  let isPartial = false
  for (let page = 0; page < pages && cursor !== undefined; page++) {
    const size = page === 0 && !isComplete ? repliesPageSizes.short : repliesPageSizes.usual
    const thread: typeof first = await readThread(api, id, size, cursor)
    for (const reply of thread.descendants) if (!known.has(reply.id) && !wasDeleted(reply)) addReply(queries, reply)
    cursor = thread.next
    isPartial ||= thread.isPartial === true
  }
  return isPartial
}
