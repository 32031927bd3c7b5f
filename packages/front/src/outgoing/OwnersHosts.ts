/** Hosts that only the owner chooses: those of webhooks, and the mail server. They have their own list of networks. */
import { lookup } from "node:dns/promises"
import type { FrontSettings } from "../Settings.ts"
import type * as GuardedClient from "./GuardedClient.ts"

export const notAllowedHint = "The setting WEBHOOK_ALLOWED_NETWORKS allows private addresses"

/** DNS servers need not know this name. */
export const localhost: ReadonlyArray<string> = ["127.0.0.1", "::1"]

type Lookup = (name: string) => Promise<ReadonlyArray<{ readonly address: string }>>

/**
 * Resolves names as the system does, with its hosts file and search domains. Such a lookup holds a thread and cannot be
 * cancelled. So each name has one at a time, and users' URLs do not come here.
 */
export const makeResolver = (find: Lookup) => {
  const underWay = new Map<string, ReturnType<Lookup>>()
  return (name: string, signal: AbortSignal): Promise<ReadonlyArray<string>> => {
    const found = underWay.get(name) ?? find(name).finally(() => underWay.delete(name))
    underWay.set(name, found)
    return new Promise((resolve, reject) => {
      found.then((all) => resolve(all.map(({ address }) => address)), reject)
      signal.addEventListener("abort", () => reject(new Error(`${name} was not resolved in time`)))
    })
  }
}

const askSystem = makeResolver((name) => lookup(name, { all: true }))

export const outgoingOf = ({ outgoing, webhookNetworks = [] }: Pick<FrontSettings, "outgoing" | "webhookNetworks">) => {
  const resolve = outgoing?.resolve ?? askSystem
  return {
    ...outgoing,
    allowedNetworks: webhookNetworks,
    resolve: async (name: string, signal: AbortSignal) => name === "localhost" ? localhost : resolve(name, signal)
  } satisfies GuardedClient.OutgoingSettings
}
