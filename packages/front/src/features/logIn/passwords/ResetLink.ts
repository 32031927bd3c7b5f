/** Links for choosing a new password without knowing the old one. Each works once. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { FrontSettings } from "../../../Settings.ts"
import * as Secrets from "../../auth/Secrets.ts"

/** How long a link is valid, in milliseconds. The mails say so. */
const linkMillis = 3_600_000

export const path = "/reset-password"

export const make = (
  oauth: OAuthStore["Service"],
  settings: Pick<FrontSettings, "publicUrl" | "secretPrefix">,
  account: AccountId
): Effect.Effect<string, StoreError> =>
  Effect.flatMap(Clock.currentTimeMillis, (now) => {
    const secret = Secrets.mintFor(account, settings.secretPrefix)
    const key = {
      keyHash: Secrets.digest(secret),
      account,
      purpose: "password",
      expiresAt: now + linkMillis
    } as const
    return Effect.as(oauth.createKey(key), `${settings.publicUrl}${path}?key=${secret}`)
  })
