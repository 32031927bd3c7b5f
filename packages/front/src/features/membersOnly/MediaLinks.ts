/**
 * Signs the URLs of media for a members-only server. Apps load pictures and videos without their token, so the URL
 * itself must prove that a member got it.
 */
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import { createHmac } from "node:crypto"
import type { WatchedTables } from "../../cache/WatchedTables.ts"
import type { Fields } from "../../http/input/Fields.ts"
import { sameHash } from "../auth/Clients.ts"
import * as Secrets from "../auth/Secrets.ts"

/**
 * A URL stays the same for one period, so that apps can cache its file, and is valid for one more. That is far longer
 * than fronts cache a rendered post.
 */
const periodSeconds = 6 * 3_600

export interface MediaLinks {
  /** Returns the query for the URL of an object. */
  readonly queryFor: (key: string) => string
  /** Returns for how many more seconds a query opens the object; 0 if it does not. */
  readonly secondsLeft: (key: string, query: Fields) => number
}

const signatureOf = (secret: string, key: string, expires: string): string =>
  createHmac("sha256", secret).update(`${key} ${expires}`).digest("base64url").slice(0, 22)

/** The first secret signs, and each is accepted. `now` returns milliseconds since 1970. */
export const ofSecrets = (secrets: () => ReadonlyArray<string>, now: () => number = Date.now): MediaLinks => ({
  queryFor: (key) => {
    const expires = String((Math.floor(now() / 1_000 / periodSeconds) + 2) * periodSeconds)
    return `expires=${expires}&signature=${signatureOf(secrets()[0]!, key, expires)}`
  },
  secondsLeft: (key, { expires, signature }) => {
    if (typeof expires !== "string" || typeof signature !== "string") return 0
    const isSigned = secrets().some((secret) => sameHash(signature, signatureOf(secret, key, expires)))
    return isSigned ? Math.max(0, Number(expires) - Math.ceil(now() / 1_000)) : 0
  }
})

export const make = (store: InstanceStore["Service"], tables: WatchedTables): Effect.Effect<MediaLinks> =>
  Effect.map(
    tables.watch(["server_secrets"], store.secrets("media links", () => Secrets.mint())),
    ({ current }) => ofSecrets(current)
  )
