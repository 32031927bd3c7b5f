/**
 * Shares an account's unread count between its tabs. A visible tab knows the count from its stream. Hidden tabs have no
 * stream, so the first whose timer ends polls for all. There is no leader, since a browser may freeze any hidden tab.
 */
import { busySeconds, waitAfter } from "../api/Errors.ts"

/** Shorter than the wait of hidden tabs, so that none polls beside a visible tab. */
const announceMillis = 25_000
const pollMillisMin = 30_000
const jitterMillis = 15_000
const retryAfterSecondsMax = 300
/** Polls count as use of the server, so a forgotten tab would prevent email digests. */
const idleMillisMax = 86_400_000

export interface Count {
  readonly count: number
  /** Whether the true number may be higher. */
  readonly isCut?: boolean | undefined
}

/** Each message restarts the timers of hidden tabs. An empty message says that a poll has begun. */
interface Message extends Partial<Count> {
  readonly retryAfterSeconds?: number
}

export interface Tab {
  readonly isHidden: () => boolean
  /** The count of the tab's own queries. Undefined while they load, and offline. */
  readonly known: () => Count | undefined
  readonly poll: () => Promise<Count>
  readonly show: (count: Count) => void
}

export interface SharedCount {
  /** Shows the known count in this tab, and in the hidden ones. */
  readonly announce: () => void
  readonly stop: () => void
}

export const shareCount = (channel: BroadcastChannel, tab: Tab): SharedCount => {
  let timer: ReturnType<typeof setTimeout> | undefined
  let isStopped = false
  let usedAt = Date.now()
  /** Grows with each count, so that a slow poll does not replace a newer one. */
  let version = 0

  const apply = ({ count, isCut, retryAfterSeconds = 0 }: Message): void => {
    if (count !== undefined) {
      version++
      tab.show({ count, isCut })
    }
    const pollMillis = Math.max(pollMillisMin, 1_000 * Math.min(retryAfterSeconds, retryAfterSecondsMax))
    clearTimeout(timer)
    timer = setTimeout(onTimer, tab.isHidden() ? pollMillis + jitterMillis * Math.random() : announceMillis)
  }
  const send = (message: Message): void => {
    if (isStopped) return
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target.
    channel.postMessage(message)
    apply(message)
  }
  const announce = (): void => {
    usedAt = Date.now()
    const count = tab.known()
    if (count === undefined) apply({})
    else send(count)
  }
  const onTimer = (): void => {
    if (!tab.isHidden()) return announce()
    if (Date.now() - usedAt > idleMillisMax) return
    const before = version
    send({})
    tab.poll().then(
      (count) => version === before && send(count),
      (error: unknown) => send({ retryAfterSeconds: busySeconds(error) ?? waitAfter(error) ?? 0 })
    )
  }

  channel.addEventListener("message", ({ data }) => tab.isHidden() && apply(data as Message))
  announce()
  return {
    announce,
    stop: () => {
      isStopped = true
      clearTimeout(timer)
      channel.close()
    }
  }
}
