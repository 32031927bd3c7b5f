/** Reaches the log-in methods of an account in whichever datacenter has it. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { Pending, Reset, ResetResult } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { orUnavailable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as Steps from "./Steps.ts"

interface Needs extends Pick<Deps, "registry" | "settings"> {
  readonly oauth: OAuthStore["Service"]
}

export interface Owner {
  readonly account: AccountId
  readonly isRemote: boolean
}

/** Finds the account of a passkey or an identity. Fails with 503 if a datacenter that may have it does not answer. */
export const ofHandle = (
  { oauth, registry: { logIns } }: Needs,
  handle: string
): Effect.Effect<Owner | undefined, ApiError | StoreError> =>
  Effect.gen(function*() {
    const here = yield* oauth.methodOwner(handle)
    const account = here ?? (logIns && (yield* orUnavailable(logIns.methodOwner(handle))))
    return account === undefined ? undefined : { account, isRemote: here === undefined }
  })

/** Saves the next step in the owner's datacenter. Requests with the returned key go there. */
export const saveStep = (
  deps: Needs,
  { account, isRemote }: Owner,
  pending: Pending
): Effect.Effect<string, ApiError | StoreError> =>
  isRemote ? orUnavailable(deps.registry.logIns!.saveStep(account, pending)) : Steps.save(deps, pending)

export const resetFactors = (
  { oauth, registry: { logIns } }: Needs,
  isRemote: boolean,
  reset: Reset
): Effect.Effect<ResetResult, ApiError | StoreError> =>
  isRemote && logIns !== undefined ? orUnavailable(logIns.resetFactors(reset)) : oauth.resetFactors(reset)
