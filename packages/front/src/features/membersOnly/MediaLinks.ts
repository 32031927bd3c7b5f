/**
 * Signs the URLs of media for a members-only server, and of the attachments of posts that are not open. Apps load them without
 * their token, so the URL itself must prove that a reader got it.
 */
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import type { WatchedTables } from "../../cache/WatchedTables.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as UrlSigner from "../media/UrlSigner.ts"

const readLink = Input.tokens("expires", "signature")

/** Each new period makes fronts render the posts with signed URLs again (media/SignedUrlExpiry.ts). */
const signer = UrlSigner.make(6 * 3_600, (hmac) => hmac.toString("base64url").slice(0, 22))

export interface MediaLinks {
  /** Returns the query for the URL of an object. */
  readonly queryFor: (key: string) => string
  /** Returns for how many more seconds a query opens the object; 0 if it does not. */
  readonly secondsLeft: (key: string, query: Fields) => number
  /** Returns a proof, valid as long as a query, that this server has vouched for the subject. */
  readonly tokenFor: (subject: string) => string
  readonly isToken: (subject: string, token: string) => boolean
}

/** The first secret signs, and each is accepted. `now` returns milliseconds since 1970. */
export const ofSecrets = (secrets: () => ReadonlyArray<string>, now: () => number = Date.now): MediaLinks => ({
  queryFor: (key) => {
    const { expires, signature } = signer.sign(secrets()[0]!, `${key} `, now())
    return `expires=${expires}&signature=${signature}`
  },
  secondsLeft: (key, query) => signer.secondsLeft(secrets(), `${key} `, readLink(query), now()),
  tokenFor: (subject) => {
    const { expires, signature } = signer.sign(secrets()[0]!, `token ${subject} `, now())
    return `${expires}.${signature}`
  },
  isToken: (subject, token) => {
    const [expires = "", signature = ""] = token.split(".")
    return signer.secondsLeft(secrets(), `token ${subject} `, { expires, signature }, now()) > 0
  }
})

export const make = (store: InstanceStore["Service"], tables: WatchedTables): Effect.Effect<MediaLinks> =>
  Effect.map(
    tables.watch(["server_secrets"], store.secrets("media links", () => Secrets.mint())),
    ({ current }) => ofSecrets(current)
  )
