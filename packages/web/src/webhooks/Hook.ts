/** Webhooks and their deliveries, as the owner's routes return them. */
import type { Entity } from "../api/Api.ts"
import { useTexts } from "../words/Areas.ts"
import type { AreaTexts } from "../words/en.ts"
import { admin } from "../words/en/admin.ts"

export type Hook = Entity<"Webhook">

export type Delivery = Entity<"WebhookDelivery">

/** The key of all queries about webhooks. `useChange` of the forms loads them again. */
export const queryKey = ["admin", "community", "webhooks"] as const

/** How often the open page looks for new deliveries and their results. Each look counts for the rate limit. */
export const refreshMillis = 5_000

export const useWebhookTexts = (): AreaTexts["admin"]["webhooks"] => useTexts("admin", admin).webhooks
