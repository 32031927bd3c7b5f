/**
 * The URL with which a push service ends one subscription. Relays for iOS accept a message before they ask Apple, and
 * can report a removed app only in this way.
 */
import type { Subscription } from "@rookery/store/push/PushStore"
import { createHmac } from "node:crypto"
import type { FrontSettings } from "../../Settings.ts"

export const path = "/api/web/push_subscriptions/:id/:key"

/** No push service knows the token's hash. A subscription that is replaced by another one gets another key. */
export const keyOf = ({ auth, endpoint, id, tokenHash }: Subscription, prefix = ""): string =>
  prefix + createHmac("sha256", tokenHash).update(`unsubscribe ${id} ${auth} ${endpoint}`).digest("base64url")

export const of = (to: Subscription, settings: Pick<FrontSettings, "publicUrl" | "secretPrefix">): string =>
  settings.publicUrl + path.replace(":id/:key", `${to.id}/${keyOf(to, settings.secretPrefix)}`)
