/** What waits for the staff. */
import { type InfiniteData, type QueryClient, useQuery, type UseQueryResult } from "@tanstack/react-query"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { reloadedPagesMax } from "../api/Staleness.ts"
import { useLocale } from "../words/Words.ts"

export type FailingJob = NonNullable<Waiting["failingJobs"]>[number]

export type Waiting = Entity<"Overview">

const pollMillis = 60_000

/** Options for the list of a queue. It polls, since its count stays the same when one row comes and another goes. */
export const polled = {
  staleTime: 0,
  refetchInterval: (
    { state }: { readonly state: { readonly data: InfiniteData<unknown> | undefined } }
  ): number | false => (state.data?.pages.length ?? 0) <= reloadedPagesMax && pollMillis
}

/**
 * The open section reloads its lists when its own count changes, and the other sections do when they are next opened.
 * The list of reports relies on this and does not poll, since the log records each reading of a private group's report.
 */
export const reloadQueues = (client: QueryClient, before: Waiting, after: Waiting): void => {
  const old = countsOf(before)
  const changed = Object.entries(countsOf(after)).filter(([section, count]) => count !== old[section])
  if (changed.length === 0) return
  const open = location.pathname.split("/").slice(1, 3).join("/")
  // The overview stands for all sections.
  const isShown = open === "admin" || changed.some(([section]) => open === `admin/${section}`)
  void client.invalidateQueries({
    queryKey: ["admin"],
    predicate: ({ state: { data } }) => data instanceof Object && "pages" in data,
    refetchType: isShown ? "active" : "none"
  })
}

/** A new report arrives as a notification. Polling finds the rest, and the work of other moderators. */
export const useWaiting = (enabled = true): UseQueryResult<Waiting> => {
  const call = useAdmin()
  const { code: language } = useLocale()
  return useQuery({
    queryKey: ["admin", "overview", language],
    queryFn: async ({ client, queryKey }) => {
      const before = client.getQueryData<Waiting>(queryKey)
      const { data } = await call("GET", "overview", { language })
      if (before !== undefined) reloadQueues(client, before, data)
      return data
    },
    enabled,
    staleTime: 0,
    refetchInterval: pollMillis,
    refetchOnWindowFocus: true
  })
}

/** The jobs that have not failed for long enough to be among the problems. */
export const newlyFailing = (waiting: Waiting | undefined): ReadonlyArray<FailingJob> =>
  waiting?.failingJobs?.filter(({ name }) =>
    !waiting.problems?.some(({ check, subject }) => check === "jobs" && subject === name)
  ) ?? []

/** The counts by the names of their sections. */
export const countsOf = (waiting: Waiting | undefined): Readonly<Record<string, number>> =>
  waiting === undefined ? {} : {
    reports: waiting.reports,
    // A front of 0.11 does not send this count.
    held: waiting.heldPosts || 0,
    applications: waiting.applications,
    appeals: waiting.appeals,
    status: (waiting.problems?.length ?? 0) + newlyFailing(waiting).length + (waiting.away?.length ?? 0),
    ...waiting.shutOffWebhooks ? { webhooks: waiting.shutOffWebhooks } : {}
  }

export const totalOf = (waiting: Waiting | undefined): number =>
  Object.values(countsOf(waiting)).reduce((sum, one) => sum + one, 0)

/** The server stops counting at 100. */
export const countText = (count: number, language: string): string =>
  Math.min(count, 99).toLocaleString(language) + (count > 99 ? "+" : "")
