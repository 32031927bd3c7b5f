/** Hosts that only the owner chooses: those of webhooks, and the mail server. They have their own list of networks. */
import type { FrontSettings } from "../Settings.ts"
import * as GuardedClient from "./GuardedClient.ts"

export const notAllowedHint = "The setting WEBHOOK_ALLOWED_NETWORKS allows private addresses"

/** DNS servers need not know this name. */
export const localhost: ReadonlyArray<string> = ["127.0.0.1", "::1"]

export const outgoingOf = ({ outgoing, webhookNetworks = [] }: Pick<FrontSettings, "outgoing" | "webhookNetworks">) => {
  const resolve = outgoing?.resolve ?? GuardedClient.askDns
  return {
    ...outgoing,
    allowedNetworks: webhookNetworks,
    resolve: async (name: string, signal: AbortSignal) => name === "localhost" ? localhost : resolve(name, signal)
  } satisfies GuardedClient.OutgoingSettings
}
