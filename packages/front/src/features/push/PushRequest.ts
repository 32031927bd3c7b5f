/** Encrypts and signs a message for a push service (RFC 8030, 8291 and 8292, or their drafts). */
import * as WebPush from "@rookery/domain/push/WebPush"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { Subscription } from "@rookery/store/push/PushStore"
import { Clock, Effect } from "effect"
import type { Request } from "../../outgoing/Exchange.ts"
import type { ServerKey } from "./ServerKeys.ts"

export type MakeRequest = (to: Subscription, key: ServerKey, payload: string) => Effect.Effect<Request>

/** Apple asks senders to keep a signature for an hour at least. */
const signatureMillis = 3_600_000
const signaturesMax = 1_000
/** Of the body in which a service says why it refuses. */
const refusalBytesMax = 1_024

/** `contact` returns the e-mail address under which a push service can reach the operator. */
export const make = (contact: () => string, unsubscribeUrlOf: (to: Subscription) => string): MakeRequest => {
  const signatures = new Map<string, { readonly header: string; readonly until: number }>()
  const remembered = (name: string, now: number, sign: () => string): string => {
    const known = signatures.get(name)
    if (known !== undefined && known.until > now) return known.header
    const header = sign()
    RecentKeys.put(signatures, name, { header, until: now + signatureMillis }, signaturesMax)
    return header
  }

  return (to, { privateKey, publicKey }, payload) =>
    Effect.gen(function*() {
      const { encrypt, getVapidHeaders } = yield* Effect.promise(() => import("web-push"))
      const { auth, endpoint, p256dh, standard } = to
      const encoding = standard ? "aes128gcm" : "aesgcm"
      const { origin } = new URL(endpoint)
      const { cipherText, localPublicKey, salt } = encrypt(p256dh, auth, payload, encoding)
      const ofDraft = {
        encryption: `salt=${salt}`,
        "crypto-key": `dh=${localPublicKey.toString("base64url")};p256ecdsa=${publicKey}`
      }
      const headers = {
        authorization: remembered(
          `${origin} ${publicKey} ${encoding}`,
          yield* Clock.currentTimeMillis,
          () => getVapidHeaders(origin, `mailto:${contact()}`, publicKey, privateKey, encoding).Authorization
        ),
        "content-type": "application/octet-stream",
        "content-encoding": encoding,
        "content-length": String(cipherText.length),
        ttl: String(WebPush.lifetimeSeconds),
        urgency: "normal",
        "unsubscribe-url": unsubscribeUrlOf(to),
        ...standard ? {} : ofDraft
      }
      return {
        url: endpoint,
        method: "POST",
        headers,
        body: cipherText,
        bytesMax: refusalBytesMax,
        cutsBody: true,
        wantsBody: ({ status }) => WebPush.outcomeOf(status) === "refused"
      }
    })
}
