/**
 * What this process knows about the runners, and about the fronts, of each other datacenter (decision 153). Only probes
 * change that state (Probes.ts). Every read checks it (DatacenterCalls.ts), and writes do not.
 */
import * as Breaker from "@rookery/observe/Breaker"
import { linkRequests } from "@rookery/observe/Metrics"
import { Effect, Latch } from "effect"
import type { Role } from "../messages/JsonMessage.ts"
import { type AskError, LinkDown } from "./DatacenterLinks.ts"

/**
 * The result of a probe. `absent`: the link is cut, or no process listens. Requests then fail at once anyway, so reads
 * are still sent. `failing` and `silent` are outages: the probe was refused, or has timed out.
 */
export type Verdict = "up" | "absent" | "failing" | "silent"

/** A read that takes this long starts a probe, in milliseconds. */
const slowMillis = 500

/** Silent probes of fronts in a row, about 7 s. By then a cut link shows as `absent`, and a database that hangs as `failing`. */
const frozenProbes = 2

const reasons = { absent: "no link or no process", failing: "errors", silent: "no answer" }

/** `absent` is no warning, since it is normal during a restart, and a cut link has an alert. */
const logVerdict = (verdict: Verdict): Effect.Effect<void> => {
  if (verdict === "up") return Effect.logInfo("another datacenter is available again")
  const log = verdict === "absent" ? Effect.logInfo : Effect.logWarning
  return Effect.annotateLogs(log("another datacenter is unavailable"), { reason: reasons[verdict] })
}

export const makeState = (datacenter: string, role: Role) => {
  const breaker = Breaker.make(`datacenter:${datacenter}`)
  const [probeDue, outage] = [Latch.makeUnsafe(false), Latch.makeUnsafe(false)]
  let verdict: Verdict = "up"
  let silentProbes = 0
  /** A datacenter that is absent before its first answer is still starting. Neither that nor its arrival is logged. */
  let hasAnswered = false
  let isLoggedUnavailable = false
  const refuse = Effect.suspend(() => {
    breaker.refuse()
    linkRequests.at(datacenter, "down").value++
    return Effect.fail(new LinkDown({ datacenter, reason: "down" }))
  })
  const refuseIfOutage = probeDue.open.pipe(Effect.delay(slowMillis), Effect.andThen(outage.whenOpen(refuse)))
  const record = (next: Verdict): void => {
    verdict = next
    silentProbes = next === "silent" ? silentProbes + 1 : 0
    breaker.setOpen(next === "failing" || next === "silent")
    if (breaker.isOpen()) outage.openUnsafe()
    else outage.closeUnsafe()
  }
  return {
    probeDue,
    isUp: (): boolean => verdict === "up",
    hasOutage: breaker.isOpen,
    isFrozen: (): boolean => silentProbes >= frozenProbes,
    record,
    noteAnswer: (): void => void (hasAnswered = true),
    /** Records the verdict of a probe, and logs a change. During an outage, only its end is logged. */
    report: (next: Verdict): Effect.Effect<void> =>
      Effect.suspend(() => {
        const isLogged = next === "up"
          ? isLoggedUnavailable
          : next !== verdict && !breaker.isOpen() && (hasAnswered || next !== "absent")
        record(next)
        hasAnswered ||= next === "up"
        if (!isLogged) return Effect.void
        isLoggedUnavailable = next !== "up"
        return Effect.annotateLogs(logVerdict(next), { datacenter, role })
      }),
    /** Sends nothing during an outage. The start of an outage also ends the reads that are waiting. */
    read: <A>(request: Effect.Effect<A, AskError>): Effect.Effect<A, AskError> =>
      Effect.suspend(() => breaker.isOpen() ? refuse : Effect.raceFirst(request, refuseIfOutage))
  }
}

export type State = ReturnType<typeof makeState>

export type Health = (datacenter: number, role: Role) => State
