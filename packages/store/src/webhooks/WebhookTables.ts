/** The tables of webhooks. */
import type { Tables } from "../catalog/Table.ts"

export const webhookTables: Tables = {
  webhooks: {
    purpose: "The receivers of webhooks.",
    bound: "content",
    technical: "id url description events private enabled secrets rotated_at created_at"
  },
  webhook_deliveries: {
    purpose: "The queue and history of webhooks, filled by triggers.",
    bound: "expiry",
    split: { by: ["actor"] },
    erasure: { keptAs: "the history of webhooks" },
    technical: `id hook event actor object happened_at state queued_at due_at attempts attempted_at status reason
      app_ids`
  },
  webhook_pauses: {
    purpose: "Webhooks that are paused after a 429.",
    bound: "content",
    split: "both",
    technical: "hook ends_at"
  },
  webhook_shutoffs: {
    purpose: "Webhooks that were turned off by a 410.",
    bound: "content",
    technical: "hook created_at"
  }
}
