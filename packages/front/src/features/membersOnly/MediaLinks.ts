/**
 * Signs the URLs of media for a members-only server, and of the attachments of posts that are not open. Apps load them without
 * their token, so the URL itself must prove that a reader got it.
 *
 * Phone apps show Home from their own database for days. So the URL of a followers-only post's attachment names that post,
 * and lasts a week longer while the post is for followers and shows the attachment. Any other change ends the URL at once.
 * Only `opens` grants that week, so a server that becomes members-only does not.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import type { Use } from "@rookery/store/media/AttachmentStore"
import { Effect } from "effect"
import type { WatchedTables } from "../../cache/WatchedTables.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as UrlSigner from "../media/UrlSigner.ts"

const readLink = Input.tokens("expires", "signature")

/** Each new period makes fronts render the posts with signed URLs again (media/SignedUrlExpiry.ts). */
const signer = UrlSigner.make(6 * 3_600, (hmac) => hmac.toString("base64url").slice(0, 22))

const weekMillis = 7 * 86_400_000

export interface MediaLinks {
  /** Returns the query for the URL of an object. `post` is the followers-only post that shows it. */
  readonly queryFor: (key: string, post?: PostId) => string
  /** Returns for how many more seconds a query is valid, without the additional week; 0 if it is not. */
  readonly secondsLeft: (key: string, query: Fields) => number
  /** Whether a query opens this object of an attachment now. */
  readonly opens: (key: string, query: Fields, use: Use) => boolean
  /** Returns a proof, valid as long as a query, that this server has vouched for the subject. */
  readonly tokenFor: (subject: string) => string
  readonly isToken: (subject: string, token: string) => boolean
}

/** The first secret signs, and each is accepted. `now` returns milliseconds since 1970. */
export const ofSecrets = (secrets: () => ReadonlyArray<string>, now: () => number = Date.now): MediaLinks => ({
  queryFor: (key, post) => {
    const { expires, signature } = signer.sign(secrets()[0]!, `${key} `, now(), post)
    return `expires=${expires}&signature=${signature}`
  },
  secondsLeft: (key, query) => signer.secondsLeft(secrets(), `${key} `, readLink(query), now()),
  opens: (key, query, { followersPost, isUnused }) => {
    const link = readLink(query)
    // Apps redraft with the URLs of the deleted post, which then count as ordinary ones.
    const post = isUnused ? undefined : UrlSigner.scopeOf(link)
    if (post !== undefined && post !== followersPost?.toString()) return false
    return signer.secondsLeft(secrets(), `${key} `, link, post === undefined ? now() : now() - weekMillis) > 0
  },
  tokenFor: (subject) => {
    const { expires, signature } = signer.sign(secrets()[0]!, `token ${subject} `, now())
    return `${expires}.${signature}`
  },
  isToken: (subject, token) => {
    const [expires = "", signature = ""] = token.split(".")
    return signer.secondsLeft(secrets(), `token ${subject} `, { expires, signature }, now()) > 0
  }
})

export const secretsOf = (store: InstanceStore["Service"]) => store.secrets("media links", () => Secrets.mint())

export const make = (store: InstanceStore["Service"], tables: WatchedTables): Effect.Effect<MediaLinks> =>
  Effect.map(
    tables.watch(["server_secrets"], secretsOf(store)),
    ({ current }) => ofSecrets(current)
  )
