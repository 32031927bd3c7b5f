/**
 * Limits the rate of a runner's fan-out messages with a token bucket (decision 10). In a large cluster a post has only
 * a few followers on each runner, and a message costs far more than their deliveries. Messages that must wait carry
 * more posts. A runner with few messages never waits.
 */

/** Messages per second in the long run. */
export const messagesPerSecond = 100

/** The bucket holds the messages of this time, in milliseconds. */
export const burstMillis = 2_000

export interface MessageBudget {
  /** Milliseconds until more messages may be sent; 0 if they may be sent now. */
  readonly waitMillis: () => number
  /** Records messages that were sent. They may exceed the budget: the next ones then wait longer. */
  readonly spend: (messages: number) => void
}

/** No wait is longer than `waitMillisMax`, whatever rate this leads to. */
export const make = (waitMillisMax: number, now: () => number): MessageBudget => {
  /** The time at which the bucket was empty, or at which its debt is paid. */
  let emptyAt = Number.NEGATIVE_INFINITY
  return {
    waitMillis: () => Math.max(0, emptyAt - now()),
    spend: (messages) => {
      const time = now()
      const costMillis = messages * 1_000 / messagesPerSecond
      emptyAt = Math.min(time + waitMillisMax, Math.max(emptyAt, time - burstMillis) + costMillis)
    }
  }
}
