/**
 * Makes links unreliable: messages arrive twice and out of order, and the datacenter's own NATS server is sometimes
 * away.
 */
import { type IncomingMessage, LinkError, type Links } from "@rookery/datacenters/links/DatacenterLinks"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Stream } from "effect"

export interface LinkFaults {
  /** Share of messages that arrive twice, 0…1. */
  readonly duplicateShare: number
  /** Maximum random delay of a message in milliseconds. Later messages may overtake it. */
  readonly delayMillisMax: number
  /** True if the datacenter's own server accepts nothing. */
  away: boolean
  /** Share of sent messages whose confirmation gets lost, 0…1. */
  readonly lostAnswerShare: number
}

/** Maximum number of messages that can overtake another. */
const heldMax = 16

/** Counts what the links send, for the bench. */
export interface Sent {
  messages: number
  bytes: number
}

export const make = (links: Links["Service"], faults: LinkFaults, random: Seeded, sent: Sent): Links["Service"] => {
  const noAnswer = (reason: string) => new LinkError({ reason, cause: undefined })
  const again = (arrival: IncomingMessage): ReadonlyArray<IncomingMessage> =>
    random.chance(faults.duplicateShare) ? [arrival, arrival] : [arrival]
  const hold = (arrival: IncomingMessage) => Effect.as(Effect.sleep(random.next() * faults.delayMillisMax), arrival)
  return {
    ...links,
    send: (parcels) =>
      Effect.suspend(() => {
        if (faults.away) return Effect.fail(noAnswer("the server is unavailable"))
        sent.messages += parcels.length
        for (const { data } of parcels) sent.bytes += data.length
        const isLost = random.chance(faults.lostAnswerShare)
        return Effect.andThen(links.send(parcels), isLost ? Effect.fail(noAnswer("no answer")) : Effect.void)
      }),
    receive: (origin) =>
      links.receive(origin).pipe(
        Stream.flatMap((arrival) => Stream.fromIterable(again(arrival))),
        Stream.mapEffect(hold, { concurrency: heldMax, unordered: true })
      )
  }
}
