/**
 * Empties the stream of a restored datacenter. Its readers would otherwise apply changes that their owner no longer has:
 * the unread ones at once, and all others when a cell is added, which reads from the start.
 */
import { JetStreamApiError, jetstreamManager } from "@nats-io/jetstream"
import * as Connection from "@rookery/bus/nats/Connection"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, Schedule } from "effect"
import { LinkError } from "../links/DatacenterLinks.ts"
import * as LinkNames from "./LinkNames.ts"

/** A cluster of NATS that has just started must elect its leaders first. */
const whileStarting = Schedule.spaced("500 millis").pipe(Schedule.upTo({ duration: "15 seconds" }))

/** Connects as the datacenter's own user, until the scope closes. Returns the effect that empties the stream. */
export const open = Effect.fnUntraced(function*(options: Connection.ConnectionOptions) {
  const fail = (cause: unknown) =>
    new LinkError({ reason: `the NATS server of its links cannot be used (${reasonOf(cause)})`, cause })
  const withRetries = <A>(run: () => Promise<A>) =>
    Effect.retry(Effect.tryPromise({ try: run, catch: fail }), whileStarting)
  const connection = yield* Connection.make(options, fail)
  const { streams } = yield* withRetries(() => jetstreamManager(connection))
  return Effect.asVoid(withRetries(() =>
    streams.purge(LinkNames.stream).catch((cause: unknown) => {
      if (!(cause instanceof JetStreamApiError && cause.status === 404)) throw cause
    })
  ))
})
