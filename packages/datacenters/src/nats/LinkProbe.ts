/** Checks every two seconds whether the server of another datacenter answers, and how many of its messages wait for us. */
import { type NatsConnection, TimeoutError } from "@nats-io/transport-node"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { linkPending, linkUp } from "@rookery/observe/Metrics"
import { Clock, Effect, type Scope } from "effect"
import { setImmediate } from "node:timers/promises"
import type { LinkState } from "../links/DatacenterLinks.ts"
import * as LinkNames from "./LinkNames.ts"

/** Milliseconds. The timeout allows for a round trip between continents with a lost packet. */
const checkMillis = 1_000
const answerMillisMax = 2_000
/** The pause while the link is down. Replication resumes without this probe, and requests must not lag behind it. */
const retryMillis = 200

interface ConsumerInfo {
  readonly num_pending?: number
  readonly num_ack_pending?: number
}

/**
 * Returns the number of waiting messages. A missing consumer counts as empty, since its origin will create it again
 * soon.
 */
const pendingOf = (info: ConsumerInfo): number => (info.num_pending ?? 0) + (info.num_ack_pending ?? 0)

/**
 * Returns the messages that wait in a consumer. Infinity if the answer is late while other messages arrive: a busy
 * machine is no lost link, which would fail all requests and make repair compare all records.
 */
const askPending = async (connection: NatsConnection, subject: string): Promise<number> => {
  const received = connection.stats().inMsgs
  try {
    const message = await connection.request(subject, new Uint8Array(), { timeout: answerMillisMax })
    return pendingOf(message.json<ConsumerInfo>())
  } catch (error) {
    if (!(error instanceof TimeoutError)) throw error
    // After a pause of this process, timers fire before sockets are read.
    await setImmediate()
    if (connection.stats().inMsgs === received) throw error
    return Infinity
  }
}

/** Starts the checks. Returns a function that returns the latest state. */
export const run = (
  connection: NatsConnection,
  origin: string,
  own: string
): Effect.Effect<() => LinkState, never, Scope.Scope> =>
  Effect.gen(function*() {
    let state: LinkState = { connected: false, pending: 0, since: yield* Clock.currentTimeMillis }
    /** The first connection ends no outage, and is not logged. */
    let wasLost = false
    const set = (connected: boolean, pending: number) =>
      Effect.flatMap(Clock.currentTimeMillis, (now) => {
        const changed = connected !== state.connected
        state = { connected, pending, since: changed ? now : state.since }
        linkUp.at(origin).value = connected ? 1 : 0
        if (pending !== Infinity) linkPending.at(origin).value = pending
        wasLost ||= changed && !connected
        if (!changed || !wasLost) return Effect.void
        return Effect.logInfo(connected ? Logs.names.linkBack : Logs.names.linkLost).pipe(
          Effect.annotateLogs({ datacenter: origin })
        )
      })
    const ask = (consumer: string) =>
      Effect.tryPromise(() => askPending(connection, LinkNames.api(origin, "INFO", consumer)))
    const check = Effect.forEach(LinkNames.consumers(own), ({ name }) => ask(name), { concurrency: "unbounded" }).pipe(
      Effect.matchEffect({
        onSuccess: (counts) =>
          Effect.as(
            set(true, counts.reduce((sum, count) => sum + count, 0)),
            counts.includes(Infinity) ? Jobs.after(retryMillis) : undefined
          ),
        onFailure: () => Effect.as(set(false, state.pending), Jobs.after(retryMillis))
      })
    )
    // Check once before returning. Otherwise the first request would be refused, since the state is unknown.
    yield* check
    yield* Jobs.start(
      { name: `link-probe:${origin}`, everyMillis: 2 * checkMillis, isDelayed: true, hasJitter: true },
      check
    )
    return () => state
  })
