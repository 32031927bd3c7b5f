/**
 * Messages from one datacenter to another that are not acknowledged yet. A message can be taken again if it is not
 * acknowledged in time.
 */
import { Effect, Latch } from "effect"
import { inFlightMax } from "../links/LinkBounds.ts"

export interface Item {
  readonly data: Uint8Array
  deliveries: number
  /** Until this time, no other reader gets the message. Milliseconds; 0 if no reader has it. */
  heldUntil: number
}

export interface Mailbox {
  readonly items: Set<Item>
  readonly changed: Latch.Latch
}

export const make = (): Mailbox => ({ items: new Set(), changed: Latch.makeUnsafe() })

export const size = (mailbox: Mailbox): number => mailbox.items.size

export const wake = (mailbox: Mailbox): void => void mailbox.changed.openUnsafe()

export const put = (mailbox: Mailbox, data: Uint8Array): void => {
  mailbox.items.add({ data, deliveries: 0, heldUntil: 0 })
  wake(mailbox)
}

export const clear = (mailbox: Mailbox): void => mailbox.items.clear()

/** Takes the oldest free message. Returns undefined if there is none, or if too many are unacknowledged. */
export const take = (mailbox: Mailbox, now: number, holdMillis: number): Item | undefined => {
  let held = 0
  for (const item of mailbox.items) {
    if (item.heldUntil > now && ++held >= inFlightMax) return undefined
    if (item.heldUntil > now) continue
    item.heldUntil = now + holdMillis
    item.deliveries++
    return item
  }
  return undefined
}

export const finish = (mailbox: Mailbox, item: Item): void => {
  mailbox.items.delete(item)
  wake(mailbox)
}

/**
 * Waits until a message arrives or is acknowledged, or until the next held one is free again. Changes before this call
 * do not count.
 */
export const awaitChange = (mailbox: Mailbox, now: number): Effect.Effect<void> => {
  mailbox.changed.closeUnsafe()
  const frees = [...mailbox.items].map(({ heldUntil }) => heldUntil).filter((until) => until > now)
  const changed = mailbox.changed.await
  return frees.length === 0 ? changed : Effect.asVoid(Effect.timeoutOption(changed, Math.min(...frees) - now))
}
