/** Deletes an account at the wish of its owner, who has confirmed who they are. */
import { automaticReasons } from "@rookery/domain/moderation/Moderation"
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import { anyAccount } from "../RouteSteps.ts"
import * as EmailForms from "../signUp/EmailForms.ts"
import type { Joining } from "../signUp/Joining.ts"
import * as AccountChanges from "./AccountChanges.ts"

export interface Needs extends Pick<Deps, "accounts" | "bus" | "hydration" | "tokens"> {
  readonly joining: Joining | undefined
  readonly moderation: ModerationStore["Service"]
  readonly oauth: OAuthStore["Service"]
}

/** Leaving must not end a sanction. An account without an address is known only by its identity at the provider. */
const blockReturn = ({ joining, oauth }: Needs, { email, id }: Credentials, username: string) =>
  Effect.gen(function*() {
    const hash = email === null
      ? (yield* oauth.methods(id)).find(({ kind }) => kind === "sso")?.handle
      : EmailForms.canonicalHashOf(email)
    const reason = `@${username} ${automaticReasons.leftWhileLockedOut}`
    if (joining !== undefined && hash) yield* joining.store.emailBlocks.addCanonical(hash, { by: null, reason })
  })

export const remove = (deps: Needs, owner: Credentials): Effect.Effect<void, ApiError | StoreError> =>
  Effect.gen(function*() {
    const row = yield* anyAccount(deps, owner.id)
    // In this order, a crash in between can neither free the address nor leave an account hidden and never deleted.
    if (yield* deps.oauth.isLockedOut(row.id)) yield* blockReturn(deps, owner, row.username)
    yield* deps.accounts.requestRemoval(row.id)
    yield* deps.moderation.hideDeleted(row.id, "delete_own_account", { by: row.id, reason: "" })
    yield* AccountChanges.access(deps, row)
  })
