/** Detects gaps in the sequence numbers of received messages. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"

/**
 * Maximum senders that are remembered. The one that was silent longest is forgotten, and its next message counts as a
 * gap.
 */
export const sendersMax = 10_000

export interface SequenceNumbers {
  /** Last number of each sender, least recently heard first. */
  readonly last: Map<bigint, number>
}

export const make = (): SequenceNumbers => ({ last: new Map() })

/**
 * Records a sender's number. Returns true if earlier messages may be missing.
 *
 * The first message of a new sender must have number 1. With a higher number, it may have sent messages after we
 * subscribed that we did not get.
 */
export const hasGap = (self: SequenceNumbers, sender: bigint, number: number): boolean => {
  const last = self.last.get(sender) ?? 0
  RecentKeys.put(self.last, sender, number, sendersMax)
  return number !== last + 1
}
