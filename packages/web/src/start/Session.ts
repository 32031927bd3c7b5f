/** The API and the cache of the account in use. Each account has its own, and so has a visitor. */
import { type DehydratedState, hydrate, QueryCache, QueryClient } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { makeApi } from "../api/ApiContext.ts"
import { busySeconds, isMissing } from "../api/Errors.ts"
import { isOnline } from "../offline/Network.ts"

export interface Session {
  /** Undefined for a visitor. */
  readonly token: string | undefined
  readonly api: Api
  readonly queries: QueryClient
}

/** Pages in memory keep their lists for as long. */
const unusedMillis = 3_600_000

/** Whether another attempt after a second would get the same answer. `Busy.ts` repeats after longer waits. */
const isFinal = (error: Error): boolean => !isOnline() || isMissing(error) || (busySeconds(error) ?? 0) > 1

/** Queries that were last read without a network, and so show the service worker's copy. */
const copied = new WeakSet<object>()

const makeQueries = (): QueryClient =>
  new QueryClient({
    queryCache: new QueryCache({
      onSuccess: (_, query) => {
        // Reading all pages again for the sake of the last would move what the reader sees.
        if (isOnline() || query.state.fetchMeta?.fetchMore !== undefined) copied.delete(query)
        else copied.add(query)
      }
    }),
    defaultOptions: {
      queries: {
        // Without a network, the service worker answers with what was loaded before.
        networkMode: "always",
        gcTime: unusedMillis,
        staleTime: 30_000,
        retry: (failures, error) => failures < 1 && !isFinal(error),
        refetchOnWindowFocus: false,
        refetchOnReconnect: (query) => copied.has(query) ? "always" : query.state.data === undefined
      }
    }
  })

/** Returns what the server has read for this page. Visitors see the same, so nothing needs to load again. */
const fromServer = (): Partial<DehydratedState> =>
  JSON.parse(document.getElementById("state")?.textContent || "{}") as Partial<DehydratedState>

let last: Session | undefined

/** Returns the same session until the token changes. Only one is kept, so a switch or a log-out drops what was read. */
export const sessionOf = (token: string | undefined): Session => {
  if (last !== undefined && last.token === token) return last
  const queries = makeQueries()
  // After a log-out, the server's data is as old as the tab.
  if (token === undefined && last === undefined) hydrate(queries, fromServer())
  return last = { token, api: makeApi(token), queries }
}
