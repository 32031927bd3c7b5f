/** Webhooks and their deliveries, as the owner's routes return them. */
import type * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { useTexts } from "../words/Areas.ts"
import type { AreaTexts } from "../words/en.ts"
import { admin } from "../words/en/admin.ts"

export interface Hook {
  readonly id: string
  readonly url: string
  readonly description: string
  readonly events: ReadonlyArray<Webhooks.Event>
  readonly private: boolean
  readonly enabled: boolean
  readonly shutOffAt: string | null
  readonly pendingCount: number
  readonly failedCount: number
}

export interface Delivery {
  readonly id: string
  readonly event: Webhooks.EventOrPing
  readonly state: Webhooks.State
  readonly createdAt: string
  readonly attempts: number
  readonly nextAttemptAt: string | null
  readonly status: number | null
  readonly reason: string | null
}

/** The key of all queries about webhooks. `useChange` of the forms loads them again. */
export const queryKey = ["admin", "community", "webhooks"] as const

/** How often the open page looks for new deliveries and their results. Each look counts for the rate limit. */
export const refreshMillis = 5_000

export const useWebhookTexts = (): AreaTexts["admin"]["webhooks"] => useTexts("admin", admin).webhooks
