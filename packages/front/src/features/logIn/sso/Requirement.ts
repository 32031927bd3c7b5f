/**
 * Decides what a password is still good for while the owner requires single sign-on. A passkey without the password is
 * good for the same. Every module that checks or hashes a password asks here (`passwordUses.test.ts`).
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { ProviderRule } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FrontSettings } from "../../../Settings.ts"

export interface Needs {
  readonly settings: Pick<FrontSettings, "isCopy" | "outgoing"> | undefined
  readonly ssoProvider: { readonly current: () => ProviderRule | undefined }
}

type Store = Pick<OAuthStore["Service"], "isLinked" | "providerRule">

/** `linking`: the password leads to the provider, where the person links their identity. It gives no access. */
export const uses = ["everything", "linking", "nothing"] as const
export type Use = (typeof uses)[number]

/**
 * Returns the provider if it is required. Copies and rehearsals of a backup always take passwords, since the provider
 * does not send people back to their addresses.
 */
export const providerOf = ({ settings, ssoProvider }: Needs): ProviderRule | undefined => {
  const provider = ssoProvider.current()
  const isCopy = settings?.isCopy === true || settings?.outgoing?.standIn !== undefined
  return provider?.isRequired === true && !isCopy ? provider : undefined
}

/** Tell the result only to the staff, or to somebody who has proved that the account is theirs. */
export const useOf = (deps: Needs & { readonly oauth: Store }, account: AccountId): Effect.Effect<Use, StoreError> =>
  Effect.suspend(() =>
    providerOf(deps) === undefined
      ? Effect.succeed<Use>("everything")
      : Effect.map(deps.oauth.isLinked(account), (isLinked) => isLinked ? "nothing" : "linking")
  )

/** `useOf` for mails and commands, which do not keep the provider in memory. */
export const storedUseOf = (
  { oauth, settings }: Pick<Needs, "settings"> & { readonly oauth: Store },
  account: AccountId
): Effect.Effect<Use, StoreError> =>
  Effect.flatMap(
    oauth.providerRule,
    (rule) => useOf({ oauth, settings, ssoProvider: { current: () => rule } }, account)
  )
