/** The key pairs with which the server signs its requests to push services (VAPID, RFC 8292). */
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import { createECDH } from "node:crypto"
import type { WatchedTables } from "../../cache/WatchedTables.ts"

/** In Base64url. */
export interface ServerKey {
  readonly publicKey: string
  readonly privateKey: string
}

/**
 * Returns at least one key. New subscriptions use the first. Datacenters that started apart have each made one, and
 * learn those of the others.
 */
export type ServerKeys = () => ReadonlyArray<ServerKey>

const privateKeyBytes = 32

export const mint = (): string => {
  const curve = createECDH("prime256v1")
  const publicKey = curve.generateKeys("base64url")
  const privateKey = Buffer.from(curve.getPrivateKey("hex").padStart(2 * privateKeyBytes, "0"), "hex")
  return JSON.stringify({ publicKey, privateKey: privateKey.toString("base64url") })
}

export const watch = (store: InstanceStore["Service"], tables: WatchedTables): Effect.Effect<ServerKeys> => {
  const load = Effect.map(store.secrets("web push", mint), (all) => all.map((text) => JSON.parse(text) as ServerKey))
  return Effect.map(tables.watch(["server_secrets"], load), ({ current }) => current)
}

/** A public key as Mastodon's clients get it: with padding. */
export const announced = (publicKey: string): string => `${publicKey}=`
