/** The tables of Web Push. */
import type { Tables } from "../catalog/Table.ts"

export const pushTables: Tables = {
  push_subscriptions: {
    purpose: "Web Push subscriptions, each of which ends with its token or its app's key.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "endpoint p256dh auth sealed_token alerts policy language",
      move: "endsWithLogin",
      download: "secret"
    }],
    technical: "id token_hash account standard server_key renewed_at app_key"
  },
  push_messages: {
    purpose: "The queue of Web Push, filled by triggers.",
    bound: "queue",
    split: { by: ["account"] },
    erasure: "temporary",
    technical: "subscription kind notification account attempts due_at created_at"
  }
}
