/**
 * The chunks of live events that a front got in its last seconds. If the front dies, the chunks show where its streams
 * must resume (decision 173).
 */
import { type ClosedStream, closedStreamEventsMax } from "@rookery/protocol/BusMessages"
import * as EventBatch from "@rookery/protocol/EventBatch"

/** Times are in milliseconds since 1970. */
export interface SentChunks {
  /** Oldest first. */
  readonly chunks: Array<{ readonly bytes: Uint8Array; readonly at: number }>
  bytes: number
  /** `chunks` has all chunks that were sent after this time. */
  completeAfter: number
  /** When the oldest chunk was sent that the front has not acknowledged. */
  unacknowledgedSince: number | undefined
}

/** An event reaches its shard at most this long after its commit, unless a runner crashes. */
const deliveryMillisMax = 5_000
/** How much the clocks of runners and Postgres may differ. */
const skewMillis = 1_000
/**
 * A front that lives this long after it got an event has written it to the sockets. Later events are sent again, since
 * a repeat does less harm than a gap.
 */
export const writeMillisMax = 250
export const bytesMax = 1024 * 1024
const chunksMax = 4_096

export const make = (): SentChunks => ({ chunks: [], bytes: 0, completeAfter: 0, unacknowledgedSince: undefined })

export const add = (sent: SentChunks, bytes: Uint8Array, now: number): void => {
  const { chunks } = sent
  sent.unacknowledgedSince ??= now
  chunks.push({ bytes, at: now })
  sent.bytes += bytes.byteLength
  const neededSince = sent.unacknowledgedSince - deliveryMillisMax - skewMillis
  while (sent.bytes > bytesMax || chunks.length > chunksMax || (chunks[0]?.at ?? now) < neededSince) {
    const oldest = chunks.shift()!
    sent.bytes -= oldest.bytes.byteLength
    sent.completeAfter = oldest.at
  }
}

export const acknowledge = (sent: SentChunks): void => {
  sent.unacknowledgedSince = undefined
}

/**
 * Returns the position up to which each person has certainly received events, if their front was found dead at
 * `endedAt`.
 */
export const closedStreams = (
  { chunks, completeAfter, unacknowledgedSince }: SentChunks,
  people: ReadonlyArray<number>,
  endedAt: number
): Array<ClosedStream> => {
  // A front may hang for long before it is killed.
  const aliveAt = Math.min(endedAt, unacknowledgedSince ?? endedAt)
  const writtenUntil = aliveAt - writeMillisMax
  const since = Math.max(aliveAt - deliveryMillisMax, completeAfter)
  const written = new Map(people.map((person) => [person, [] as Array<ClosedStream["sent"][number]>]))
  for (const { at, bytes } of chunks) {
    if (at < since - skewMillis || at > writtenUntil) continue
    for (const event of EventBatch.decode(bytes)) {
      for (const person of event.people) written.get(person)?.push([event.kind, event.postId, at])
    }
  }
  return Array.from(written, ([person, events]) => {
    const [, , leftOutAt = 0] = events.at(-closedStreamEventsMax - 1) ?? []
    return {
      person,
      since: Math.min(Math.max(since, leftOutAt), writtenUntil - skewMillis),
      sent: events.slice(-closedStreamEventsMax)
    }
  })
}
