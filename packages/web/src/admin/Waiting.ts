/** What waits for the staff. */
import { useQuery, type UseQueryResult } from "@tanstack/react-query"
import { useAdmin } from "../api/Admin.ts"

export interface FailingJob {
  readonly name: string
  /** Null for a job that is overdue. */
  readonly reason: string | null
  readonly succeededAt: string | null
}

export interface Waiting {
  readonly reports: number
  readonly applications: number
  readonly appeals: number
  /** Only admins get these two. */
  readonly failingJobs?: ReadonlyArray<FailingJob>
  readonly away?: ReadonlyArray<string>
  /** Only the owner gets it. */
  readonly shutOffWebhooks?: number
}

/** A new report arrives as a notification. Polling finds the rest, and the work of other moderators. */
export const useWaiting = (): UseQueryResult<Waiting> => {
  const call = useAdmin()
  return useQuery({
    queryKey: ["admin", "overview"],
    queryFn: async () => (await call("GET", "overview")).data as Waiting,
    staleTime: 0,
    refetchInterval: 60_000,
    refetchOnWindowFocus: true
  })
}

/** The counts by the names of their sections. */
export const countsOf = (waiting: Waiting | undefined): Readonly<Record<string, number>> =>
  waiting === undefined ? {} : {
    reports: waiting.reports,
    applications: waiting.applications,
    appeals: waiting.appeals,
    status: waiting.failingJobs?.length ?? 0,
    ...waiting.shutOffWebhooks ? { webhooks: waiting.shutOffWebhooks } : {}
  }

/** The server stops counting at 100. */
export const countText = (count: number, language: string): string =>
  Math.min(count, 99).toLocaleString(language) + (count > 99 ? "+" : "")
