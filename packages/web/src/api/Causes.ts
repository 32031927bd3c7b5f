/** Takes writes and live events to `Reloading.ts`. They wait until its code has loaded, which a visitor never needs. */
import type { mastodon } from "masto"

/** A write that has ended. */
export interface Write {
  readonly path: string
  /** Its fields have the names of masto. */
  readonly body?: unknown
  readonly failure?: unknown
}

/** What `useLive.ts` has noticed about its connection. `EventChanges.ts` explains each. */
export type Signal = "reconnected" | "gap ended" | "refused" | "new worker"

export type Live = mastodon.streaming.Event | Signal

type Cause = Write | Live

const waitingMax = 1_000

interface Causes {
  readonly waiting: Array<Cause>
  /** Gets each cause at once. */
  onCause?: ((cause: Cause) => void) | undefined
  /** Called when a cause has to wait. */
  onWaiting?: (() => void) | undefined
}

export const causes: Causes = { waiting: [] }

export const report = (cause: Cause): void => {
  if (causes.onCause !== undefined) return causes.onCause(cause)
  if (causes.waiting.length < waitingMax) causes.waiting.push(cause)
  causes.onWaiting?.()
}
