/** Judges a history by the promises. It has no side effects. */
import { absent, type Connection, type History, type Operation, type Write } from "./History.ts"

/** How long after the acknowledgement of a write a read may still return the older state. */
export const staleMillis = {
  /** I6: for the writer, and for whoever has read the write. */
  withBus: 0,
  /** The same while NATS is down or slow: 3 s, and 2 s for the timers of a busy machine. */
  withoutBus: 5_000,
  /** I1 after a crash: for everybody else. */
  delivery: 30_000
} as const

const tryAgainLater = 1013

export const promises = {
  written: "a read returns only what was written",
  ownWrites: "people read their own writes (I6)",
  monotonic: "nobody gets an older state after a newer one (I3, I6, I11)",
  delivery: "a write reaches everybody in time (I1, I3, I8)",
  noGap: "an open stream gets each event (I9)",
  closing: "a stream is closed only with code 1013 (I9)"
} as const

export interface Violation {
  readonly promise: string
  readonly [detail: string]: unknown
}

type Registers = ReadonlyMap<string, ReadonlyArray<Write>>

/** The versions with this value that could exist at `time`, oldest first. Version n is the state after n writes. */
const versionsOf = (writes: ReadonlyArray<Write>, value: string, time: number): Array<number> => [
  ...(value === absent ? [0] : []),
  ...writes.flatMap((write, i) => write.value === value && write.from <= time ? [i + 1] : [])
]

/** Checks one person's reads of one register. In doubt, a read counts as the oldest version that is allowed. */
const checkReads = ({ busOutages }: History, writes: ReadonlyArray<Write>, reads: ReadonlyArray<Operation>) => {
  /** When the person first had each version. */
  const readAt = new Map<number, number>()

  const promiseToShow = (read: Operation, write: Write, version: number): string | undefined => {
    const age = read.from - write.to
    const hadOutage = busOutages.some(({ from, to }) => from <= read.to && to >= write.from)
    if (age < (hadOutage ? staleMillis.withoutBus : staleMillis.withBus)) return undefined
    if ((readAt.get(version) ?? Infinity) <= read.from) return promises.monotonic
    if (write.person === read.person && write.isDeferred !== true) return promises.ownWrites
    return age >= staleMillis.delivery ? promises.delivery : undefined
  }

  return reads.toSorted((a, b) => a.to - b.to).flatMap((read): Array<Violation> => {
    const possible = versionsOf(writes, read.value, read.to)
    if (possible.length === 0) return [{ promise: promises.written, read }]
    const due = writes.map((write, i) => promiseToShow(read, write, i + 1))
    const last = due.findLastIndex((promise) => promise !== undefined)
    const version = possible.find((candidate) => candidate > last)
    if (version === undefined) return [{ promise: due[last]!, read, write: { ...writes[last], events: undefined } }]
    if (!readAt.has(version)) readAt.set(version, read.to)
    return []
  })
}

/** The events from which a client takes the state of a post. */
const postEvents = new Set(["update", "status.update", "delete"])

const checkOrder = (registers: Registers, { events, person, stream }: Connection): Array<Violation> => {
  const newest = new Map<string, number>()
  return events.filter(({ key, name }) => postEvents.has(name) && registers.has(key)).flatMap((event) => {
    const version = versionsOf(registers.get(event.key)!, event.value, event.at).at(-1) ?? 0
    if (version === 0) return [{ promise: promises.written, person, stream, event }]
    if (version < (newest.get(event.key) ?? 0)) {
      const ofPost = events.filter(({ key }) => key === event.key)
      return [{ promise: promises.monotonic, person, stream, event, ofPost }]
    }
    newest.set(event.key, version)
    return []
  })
}

/**
 * The events that a connection must get. A late event has the post as it is by then, so it stands for earlier edits,
 * and a deleted post needs only its deletion, if the person has seen the post.
 */
const dueEvents = ({ reads }: History, registers: Registers, { events, openedAt, person, stream }: Connection) =>
  [...registers].flatMap(([key, writes]) => {
    const received = events.filter((event) => event.key === key)
    const isDeleted = writes.at(-1)!.value === absent
    // A read by id asks the post's own cell. If the deletion reaches the person's cell together with the post, no
    // timeline or stream there ever has the post.
    const mayNeverArrive = writes[0]!.from >= openedAt && writes[0]!.remotePeople?.includes(person) === true
    const wasRead = () => reads.some((read) => read.key === key && read.person === person && read.value !== absent)
    const wasSeen = () => received.length > 0 || (!mayNeverArrive && wasRead())
    return writes.flatMap(({ events: caused = [], ...write }, i) =>
      caused
        .filter((event) => event.person === person && event.stream === stream && write.from >= openedAt)
        .filter(({ name }) => !isDeleted || (name === "delete" && wasSeen()))
        .map(({ name }) => {
          const hasArrived = received.some((event) =>
            name === "status.update"
              ? event.name !== "notification" && writes.slice(i).some(({ value }) => value === event.value)
              : event.name === name
          )
          return { person, stream, name, write, hasArrived }
        })
    )
  })

/** `gaps` may still close, since events may come late. `violations` are final. */
export const check = (history: History) => {
  const registers = Map.groupBy(history.writes, ({ key }) => key)
  const sessions = Map.groupBy(history.reads, ({ key, person }) => `${person} ${key}`)
  const due = history.connections
    .filter(({ closeCode }) => closeCode === undefined)
    .flatMap((connection) => dueEvents(history, registers, connection))
  const violations: Array<Violation> = [
    ...[...sessions.values()].flatMap((reads) => checkReads(history, registers.get(reads[0]!.key) ?? [], reads)),
    ...history.connections.flatMap((connection) => checkOrder(registers, connection)),
    ...history.connections
      .filter(({ closeCode }) => closeCode !== undefined && closeCode !== tryAgainLater)
      .map(({ closeCode, person, stream }) => ({ promise: promises.closing, person, stream, closeCode }))
  ]
  const gaps = due.flatMap(({ hasArrived, ...event }): Array<Violation> =>
    hasArrived ? [] : [{ promise: promises.noGap, ...event }]
  )
  return { violations, gaps, dueEvents: due.length }
}
