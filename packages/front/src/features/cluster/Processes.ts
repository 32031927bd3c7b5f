/** Puts together what Postgres says about the members of a cluster, and what they say themselves. */
import type { Health, Process } from "@rookery/domain/internal/cluster/ClusterView"
import type { Member } from "@rookery/store/internal/cluster/ClusterStore"
import type { Report } from "./Reports.ts"

/** The row of a killed member stays until another one leaves. It is shown for this long. */
const goneSecondsMax = 60

/** `lateSeconds` is the age from which a heartbeat is overdue. */
const healthOf = ({ healthy, heartbeatSeconds, session }: Member, lateSeconds: number): Health => {
  const isLate = heartbeatSeconds > lateSeconds
  if (!healthy || (isLate && session === null)) return "gone"
  return isLate ? "silent" : "not_reporting"
}

/** A process registers some seconds before it can report. */
const startSecondsMax = 15

const isStarting = (member: Member, lateSeconds: number): boolean =>
  healthOf(member, lateSeconds) === "not_reporting" && member.shards.length === 0 &&
  (member.connectedSeconds ?? Infinity) < startSecondsMax

/** Whether it is worth waiting for its report. */
export const mayReport = (member: Member, lateSeconds: number): boolean => healthOf(member, lateSeconds) !== "gone"

const reporting = ({ address, figures, shards }: Report): Process => ({
  address,
  kind: figures.runner === null ? "front" : "runner",
  health: "healthy",
  shards,
  figures
})

/** Without `members`, Postgres has not answered, and only those that reported are known. One that starts is left out. */
export const of = (
  members: ReadonlyArray<Member> | undefined,
  reports: ReadonlyMap<string, Report>,
  lateSeconds: number
): ReadonlyArray<Process> => {
  const all = new Map(Array.from(reports, ([address, report]) => [address, reporting(report)]))
  for (const member of members ?? []) {
    const { address, heartbeatSeconds, kind, session, shards } = member
    const known = all.get(address)
    // Locks decide, since a runner that wakes up may still believe in its shards. Postgres cuts long names of sessions.
    if (known !== undefined) all.set(address, session === null ? known : { ...known, shards })
    else if (!isStarting(member, lateSeconds) && (session !== null || heartbeatSeconds <= goneSecondsMax)) {
      all.set(address, { address, kind, health: healthOf(member, lateSeconds), shards, figures: null })
    }
  }
  return [...all.values()].sort((a, b) => a.address.localeCompare(b.address, "en", { numeric: true }))
}
