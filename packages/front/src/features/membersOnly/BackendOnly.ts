/**
 * The setting `BACKEND_ONLY`: a members-only server on which nobody signs up, and only the staff logs in. The accounts of
 * apps never log in, since they act by keys and signed tokens.
 */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Options } from "@rookery/domain/instance/Options"
import { type OAuthStore, type TokenInUse, webAppClientId } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, staffOnly } from "../../http/Errors.ts"

/** These replace what the owner has chosen. */
export const options = { members_only: true, sign_up: "closed" } as const satisfies Partial<Options>

interface Needs {
  readonly accounts: Pick<Deps["accounts"], "byIds">
  readonly settings: Pick<Deps["settings"], "isBackendOnly"> | undefined
}

export const mayLogIn = ({ accounts, settings }: Needs, account: AccountId): Effect.Effect<boolean, StoreError> =>
  settings?.isBackendOnly === true
    ? Effect.map(accounts.byIds([account]), ([row]) => row !== undefined && Roles.of(row) !== "none")
    : Effect.succeed(true)

/** Call it only after the account has proved who it is, so that strangers cannot find out who is on the staff. */
export const checkLogIn = (deps: Needs, account: AccountId): Effect.Effect<void, ApiError | StoreError> =>
  Effect.flatMap(mayLogIn(deps, account), (may) => may ? Effect.void : Effect.fail(staffOnly))

type Load<Args extends ReadonlyArray<unknown>> = (...args: Args) => Effect.Effect<ReadonlyArray<TokenInUse>, StoreError>

/** Leaves out the web app's tokens of people who logged in before the setting was made, or who have left the staff. */
export const withoutEarlierLogins = <Args extends ReadonlyArray<unknown>>(
  deps: Needs & { readonly oauth: Pick<OAuthStore["Service"], "appByClientId"> },
  load: Load<Args>
): Load<Args> =>
  Effect.fnUntraced(function*(...args: Args) {
    const tokens = yield* load(...args)
    if (deps.settings?.isBackendOnly !== true || tokens.length === 0) return tokens
    const webApp = yield* deps.oauth.appByClientId(webAppClientId)
    return yield* Effect.filter(
      tokens,
      ({ account, appId }) => account === null || appId !== webApp?.id ? Effect.succeed(true) : mayLogIn(deps, account)
    )
  })
