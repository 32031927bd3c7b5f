/** Takes writes and live events to `Reloading.ts`. They wait until its code has loaded, which a visitor never needs. */
import type { Conversation, Entity, Post } from "./Api.ts"

/** A write that has ended. */
export interface Write {
  readonly path: string
  /** Its fields have the names of masto. */
  readonly body?: unknown
  readonly failure?: unknown
}

/** What `useLive.ts` has noticed about its connection. `EventChanges.ts` explains each. */
export type Signal = "reconnected" | "gap ended" | "refused" | "new worker"

export type Payloads = Record<"update" | "status.update", Post> & {
  "status.reactions": Required<Pick<Post, "favouritesCount" | "reactions">> & { readonly statusId: string }
  delete: string
  notification: Entity<"Notification">
  conversation: Conversation
  "announcement.reaction": Pick<Entity<"Reaction">, "count" | "name"> & { readonly announcementId: string }
}

/** The events whose payload the app reads. */
export type LiveEvent = {
  [Name in keyof Payloads]: {
    readonly event: Name
    readonly stream: ReadonlyArray<string>
    readonly payload: Payloads[Name]
  }
}[keyof Payloads]

export type Live = LiveEvent | Signal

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
