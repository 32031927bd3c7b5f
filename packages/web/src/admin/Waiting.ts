/** What waits for the staff. */
import { useQuery, type UseQueryResult } from "@tanstack/react-query"
import { useAdmin } from "../api/Admin.ts"
import { useLocale } from "../words/Words.ts"

export interface FailingJob {
  readonly name: string
  /** Null for a job that is overdue. */
  readonly reason: string | null
  readonly succeededAt: string | null
}

interface Problem {
  readonly check: string
  readonly kind: string
  readonly subject: string
  readonly text: string
  readonly advice: string
  readonly since: string
}

interface SignUpHold {
  readonly active: boolean
  readonly endsAt: string
  /** Empty for all networks. */
  readonly networks: ReadonlyArray<string>
  readonly surgeBeganAt: string | null
}

export interface Waiting {
  readonly reports: number
  readonly applications: number
  readonly appeals: number
  readonly signUpHold?: SignUpHold
  /** Only admins get these four. */
  readonly problems?: ReadonlyArray<Problem>
  readonly failingJobs?: ReadonlyArray<FailingJob>
  readonly away?: ReadonlyArray<string>
  readonly lastBackupAt?: string | null
  /** Only the owner gets it. */
  readonly shutOffWebhooks?: number
}

/** A new report arrives as a notification. Polling finds the rest, and the work of other moderators. */
export const useWaiting = (enabled = true): UseQueryResult<Waiting> => {
  const call = useAdmin()
  const { code: language } = useLocale()
  return useQuery({
    queryKey: ["admin", "overview", language],
    queryFn: async () => (await call("GET", "overview", { language })).data as Waiting,
    enabled,
    staleTime: 0,
    refetchInterval: 60_000,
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
