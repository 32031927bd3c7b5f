/** Describes the background jobs of all processes, from their metrics. */
import * as JobCatalog from "@rookery/observe/JobCatalog"

/** The metrics of one process, by series: `name` or `name{labels}`. */
export interface Source {
  readonly address: string
  readonly metrics: ReadonlyMap<string, number>
}

const prefix = 'rookery_job_last_success_time_seconds{name="'

/** The same limit as in the alert `RookeryJobOverdue`. */
const isOverdue = (overdue: number, interval: number): boolean => overdue > 2 * interval + 300

const jobsOf = ({ address, metrics }: Source) =>
  [...metrics].filter(([series]) => series.startsWith(prefix)).map(([series, succeededAt]) => {
    const name = series.slice(prefix.length, -2)
    const read = (kind: string): number => metrics.get(`rookery_job_${kind}{name="${name}"}`) ?? 0
    const isLate = isOverdue(read("overdue_seconds"), read("interval_seconds"))
    return { address, name, succeededAt, isLate, failures: read("failures_total") }
  })

const ago = (seconds: number): string =>
  seconds < 120 ? `${Math.max(0, Math.round(seconds))} s ago` : `${Math.round(seconds / 60)} min ago`

/** One line for each job. Of a job that several processes run, it shows the oldest success. */
export const describe = (sources: ReadonlyArray<Source>, nowMillis: number): ReadonlyArray<string> => {
  const byName = Map.groupBy(sources.flatMap(jobsOf), ({ name }) => name)
  const lines = [...byName].map(([name, jobs]) => {
    const succeededAt = Math.min(...jobs.map((job) => job.succeededAt))
    const failures = jobs.reduce((sum, job) => sum + job.failures, 0)
    const late = jobs.filter((job) => job.isLate).map((job) => job.address)
    const purpose = late.length === 0 ? undefined : JobCatalog.purposeOf(name)
    return `  ${name.padEnd(30)} ${
      [
        succeededAt === 0 ? "not yet" : ago(nowMillis / 1_000 - succeededAt),
        ...failures === 0 ? [] : [failures === 1 ? "1 failure" : `${failures} failures`],
        ...late.length === 0 ? [] : [`OVERDUE on ${late.join(", ")}`]
      ].join(", ")
    }${purpose === undefined ? "" : ` (${purpose})`}`
  })
  return lines.length === 0 ? [] : ["last success of background jobs:", ...lines.sort()]
}
