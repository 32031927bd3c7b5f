/**
 * Wakes the sender and the backfill after a write in any process of this datacenter. Every release announces its writes
 * as cache invalidations. The shared check for work finds, within a second, the rows that nobody has announced.
 */
import type { Bus, Delivery } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import * as BusMessages from "@rookery/protocol/BusMessages"
import { Effect, type Latch, Result } from "effect"
import * as Datacenters from "../Datacenters.ts"

interface Latches {
  readonly send: Latch.Latch
  readonly backfill: Latch.Latch
}

/**
 * Posts and likes that arrive from other datacenters are announced too, but leave nothing to send. Nor do markers.
 * `PeopleWrote` and `ProfileEdited` are for web apps, and follow writes that have been announced already.
 */
const mayHaveQueued = (datacenters: Datacenters.Datacenters, json: string): boolean => {
  const message = Result.getOrUndefined(BusMessages.parseInvalidation(json))
  if (["MarkersSaved", "PeopleWrote", "ProfileEdited"].includes(message?._tag ?? "")) return false
  if (message?._tag === "PostChanged") return message.event !== undefined || message.by?.length !== 0
  if (message?._tag !== "AuthorsPosted") return true
  return message.accountIds.some((id) => /^\d+$/.test(id) && Datacenters.isOwn(datacenters, BigInt(id)))
}

/** Listens until the scope closes. */
export const start = (bus: Bus["Service"], datacenters: Datacenters.Datacenters, { backfill, send }: Latches) => {
  const onDelivery = (delivery: Delivery): void => {
    if (delivery._tag !== "Message") return
    const data = Buffer.from(delivery.data.buffer, delivery.data.byteOffset, delivery.data.length)
    // A latch stays open until its job's next round. So a busy runner, or one without the job, parses few messages.
    if (!backfill.isOpen() && data.includes('"RelationChanged"')) backfill.openUnsafe()
    if (!send.isOpen() && mayHaveQueued(datacenters, data.toString())) send.openUnsafe()
  }
  const subscribe = bus.subscribe(BusMessages.invalidationSubject, { onDelivery })
  return Jobs.start(
    { name: "gossip-wake-ups", everyMillis: 1_000, failure: "listening for local writes failed; retrying" },
    Effect.scoped(Effect.andThen(subscribe, Jobs.listening(Effect.never)))
  )
}
