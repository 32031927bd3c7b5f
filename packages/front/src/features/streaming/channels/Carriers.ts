/**
 * Finds out whether live events were lost when the channel of one shard took over from another as the carrier of a
 * runner's events (decision 173).
 */
import * as EventBatch from "@rookery/protocol/EventBatch"

interface Progress {
  readonly channel: bigint
  /** Chunks that came through this carrier and those before it. */
  chunks: number
}

/** By the shard whose channel is or was the carrier. */
export type Carriers = Map<number, Progress>

export const make = (): Carriers => new Map()

const none: ReadonlyArray<number> = []

/** Makes a function for all chunks of one shard's channel. It returns the shards that may have lost events. */
export const watch = (carriers: Carriers, shard: number): (chunk: Uint8Array) => ReadonlyArray<number> => {
  let own: Progress | undefined
  return (chunk) => {
    // The channel starts again, perhaps at another runner.
    if (chunk.byteLength === 0) own = undefined
    const start = EventBatch.carrierStartOf(chunk)
    if (start === undefined) {
      if (own !== undefined) own.chunks++
      return none
    }
    let received = 0
    for (const { chunks, channel } of carriers.values()) {
      if (channel === start.channel) received = Math.max(received, chunks)
    }
    own = { channel: start.channel, chunks: start.chunksBefore + 1 }
    carriers.set(shard, own)
    return received === start.chunksBefore ? none : start.shards
  }
}
