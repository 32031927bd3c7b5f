/** Puts together what Postgres says about the members of a cluster, and what they say themselves. */
import type { Health, Process } from "@rookery/domain/cluster/ClusterView"
import type { Member } from "@rookery/store/cluster/ClusterStore"
import type { Report } from "./Reports.ts"

/** The row of a killed member stays until another one leaves. It is shown for this long. */
const goneSecondsMax = 60

/** `lateSeconds` is the age from which a heartbeat is overdue. */
const healthOf = ({ healthy, heartbeatSeconds, session }: Member, lateSeconds: number): Health => {
  const isLate = heartbeatSeconds > lateSeconds
  if (!healthy || (isLate && session === null)) return "gone"
  return isLate ? "silent" : "not_reporting"
}

/** A process that starts may be too busy to report, or to send its heartbeat. Only a runner shows that it is not done. */
const startSecondsMax = { onStandby: 60, otherwise: 15 }

const isStarting = ({ connectedSeconds, healthy, isOnStandby, shards }: Member): boolean =>
  healthy && shards.length === 0 &&
  (connectedSeconds ?? Infinity) < startSecondsMax[isOnStandby ? "onStandby" : "otherwise"]

/** Whether it is worth waiting for its report. */
export const mayReport = (member: Member, lateSeconds: number): boolean => healthOf(member, lateSeconds) !== "gone"

const reporting = (report: Report): Process => ({
  ...report,
  kind: report.figures?.runner === null ? "front" : "runner",
  health: "healthy"
})

/** Without `members`, Postgres has not answered, and only those that reported are known. */
export const of = (
  members: ReadonlyArray<Member> | undefined,
  reports: ReadonlyMap<string, Report>,
  lateSeconds: number
): ReadonlyArray<Process> => {
  const all = new Map(Array.from(reports, ([address, report]) => [address, reporting(report)]))
  for (const member of members ?? []) {
    const { address, heartbeatSeconds, kind, number, session, shards } = member
    const named = { address, ...number !== undefined && { number } }
    const known = all.get(address)
    // Locks decide, since a runner that wakes up may still believe in its shards. Postgres cuts long names of sessions.
    if (known !== undefined) all.set(address, { ...known, ...named, ...session !== null && { shards } })
    else if (session !== null || heartbeatSeconds <= goneSecondsMax) {
      const phase = isStarting(member) && { phase: "starting" as const }
      all.set(address, { ...named, kind, health: healthOf(member, lateSeconds), ...phase, shards, figures: null })
    }
  }
  return [...all.values()].sort((a, b) => a.address.localeCompare(b.address, "en", { numeric: true }))
}
