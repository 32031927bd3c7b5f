/** The link that ends one list for one member, without a login. It is signed, and does not expire. */
import type { List } from "@rookery/domain/mail/MailChoices"
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { createHmac } from "node:crypto"
import type { Deps } from "../../../Deps.ts"
import * as Secrets from "../../auth/Secrets.ts"

export const path = "/unsubscribe"

/** The web app's page with all choices. */
export const settingsPath = "/settings/email"

export interface Needs extends Pick<Deps, "settings"> {
  readonly instances: Pick<InstanceStore["Service"], "secrets">
}

/** One for each secret: datacenters that started apart have each made one. */
const signaturesOf = ({ instances }: Needs, account: bigint, list: List) =>
  Effect.map(
    instances.secrets("unsubscribe", Secrets.mint),
    (secrets) => secrets.map((secret) => createHmac("sha256", secret).update(`${account} ${list}`).digest("base64url"))
  )

/** The prefix leads a front of 0.11 to the member's datacenter. This version goes by the account, which a split can move. */
export const make = (needs: Needs, account: bigint, list: List): Effect.Effect<string, StoreError> =>
  Effect.map(signaturesOf(needs, account, list), ([signature]) => {
    const { publicUrl, secretPrefix = "" } = needs.settings
    return `${publicUrl}${path}?account=${account}&list=${list}&key=${secretPrefix}${signature}`
  })

const withoutPrefix = (key: string): string => key.replace(/^\d{1,2}\./, "")

/** Compares digests, so that its time says nothing about the key. */
export const isValid = (needs: Needs, account: bigint, list: List, key: string): Effect.Effect<boolean, StoreError> =>
  Effect.map(
    signaturesOf(needs, account, list),
    (all) => all.map(Secrets.digest).includes(Secrets.digest(withoutPrefix(key)))
  )
