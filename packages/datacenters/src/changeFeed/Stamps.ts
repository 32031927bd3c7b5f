/**
 * Lets the jobs that poll other datacenters rest. Each message of the change feed has a stamp, which changes with all
 * that others poll its sender for: replicated tables, the feature level, the retention and OAuth apps. Where the feed is
 * silent or has no stamp, the jobs poll each second. Times are by `performance.now()`.
 */
import { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect, Latch, Stream } from "effect"
import { randomUUID } from "node:crypto"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as FeedMessage from "./FeedMessage.ts"

/** A stamp counts for this long after the last message that had it. */
const silenceMillis = (FeedMessage.idleRounds + 1) * FeedMessage.intervalMillis

interface Stamp {
  readonly value: string
  readonly since: number
}

/** For one job that polls one datacenter. */
export interface Poll {
  /** Opens when the job must poll. */
  readonly due: Latch.Latch
  /** Whether the job may wait for `due`, after it has read both datacenters' states as they were at `readAt`. */
  readonly mayRest: (readAt: number) => boolean
}

const newStamp = (): Stamp => ({ value: randomUUID(), since: performance.now() })

export const make = () => {
  let own = newStamp()
  const others = new Map<number, Stamp & { readonly heardAt: number }>()
  const polls: Array<{ readonly owner: number; readonly due: Latch.Latch }> = []
  const renewed = Latch.makeUnsafe()

  const record = (owner: number, value: string | undefined): void => {
    const [before, now] = [others.get(owner), performance.now()]
    if (value === undefined) others.delete(owner)
    else others.set(owner, { value, since: before?.value === value ? before.since : now, heardAt: now })
    if (before?.value !== value) polls.forEach((poll) => poll.owner === owner && poll.due.openUnsafe())
  }

  return {
    own: (): string => own.value,
    /** Opens when this datacenter has a new stamp. */
    renewed,
    /** Also starts all polls, since the change may be a failover that has lost copied rows. */
    renew: (): void => {
      own = newStamp()
      renewed.openUnsafe()
      for (const { due } of polls) due.openUnsafe()
    },
    record,
    dropSilent: (): void =>
      others.forEach(({ heardAt }, owner) => performance.now() - heardAt > silenceMillis && record(owner, undefined)),
    pollOf: (owner: number): Poll => {
      const due = Latch.makeUnsafe()
      polls.push({ owner, due })
      return { due, mayRest: (readAt) => Math.max(own.since, others.get(owner)?.since ?? Infinity) <= readAt }
    }
  }
}

export type Stamps = ReturnType<typeof make>

/** Keeps a runner's stamps up to date, until the scope closes. */
export const start = Effect.gen(function*() {
  const bus = yield* Bus
  const stamps = make()
  const record = (data: Uint8Array) =>
    Effect.map(JsonMessage.decode(FeedMessage.RelayedStamp, data), ({ owner, stamp }) => stamps.record(owner, stamp))
  // The next message makes up for one that the bus has lost.
  const listen = Stream.runForEach(
    Stream.unwrap(bus.subscribe(FeedMessage.busSubject)),
    (delivery) => delivery._tag === "Message" ? record(delivery.data) : Effect.void
  )
  const everyMillis = FeedMessage.intervalMillis
  yield* Jobs.start({ name: "stamps-receive", everyMillis: 500, isQuiet: true }, Jobs.listening(listen))
  yield* Jobs.start({ name: "stamps-expire", everyMillis }, Effect.sync(stamps.dropSilent))
  yield* Jobs.start({ name: "stamp-renew", everyMillis, when: PendingWork.polledState }, Effect.sync(stamps.renew))
  return stamps
})
