/**
 * The state that `/ready` shows. Load balancers read it all the time, so it comes from memory: `Outages` knows which
 * servers respond.
 */
import * as Disk from "./Disk.ts"
import * as Outages from "./Outages.ts"

export interface State {
  /**
   * Why this process should get no requests: it is stopping, or reaches none of its dependencies. Empty if it can
   * serve.
   */
  readonly missing: ReadonlyArray<string>
  /** Dependencies that do not respond, or a full disk, while the process can still serve some requests. */
  readonly degraded: ReadonlyArray<string>
}

/** A dependency of this process. */
export interface Part {
  readonly name: string
  readonly isAway: () => boolean
}

const diskName = "disk"

const servers: ReadonlyArray<Part> = [
  { name: "postgres", isAway: () => Outages.isDown("Postgres") },
  { name: "snapshots", isAway: () => Outages.isDown("Redis") },
  { name: "bus", isAway: () => Outages.isDown("NATS") }
]

/**
 * Returns the state of the servers and `others`. One unreachable server does not make the process unready: it is
 * probably unreachable for all processes. If all fronts then answered 503, the load balancer would refuse even requests
 * that they can still serve. A process that reaches none of the servers has probably lost its own network. Other
 * processes work better, so it is not ready.
 */
export const stateOf = (others: ReadonlyArray<Part> = []): State => {
  const parts = [...servers, ...others]
  const away = parts.filter(({ isAway }) => isAway()).map(({ name }) => name)
  // Many servers have no bucket, so it cannot be one of the parts that must all be unavailable.
  const all = Outages.isDown("S3") ? [...away, "media"] : away
  const disk = Disk.level() === "fine" ? [] : [diskName]
  return away.length === parts.length ? { missing: all, degraded: disk } : { missing: [], degraded: [...all, ...disk] }
}

/** The servers that do not respond. */
export const awayIn = ({ degraded, missing }: State): ReadonlyArray<string> =>
  [...missing, ...degraded].filter((name) => name !== diskName)

/** The answer of `/ready`: 503 while anything is missing. */
export const answerOf = ({ degraded, missing }: State) =>
  missing.length === 0
    ? { status: 200, body: { ready: true, missing, degraded } }
    : { status: 503, body: { error: `Not ready: ${missing.join(", ")}`, ready: false, missing, degraded } }
