/** The parts of a post that only an app's server may write. Sending back the value that a post has is no write. */
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, forbidden } from "../../http/Errors.ts"
import type { Identity } from "../auth/Identity.ts"

export type Needs = Pick<Deps, "accounts">

type Check = Effect.Effect<void, ApiError | StoreError>

const protectedParts = { custom: "custom", activityType: "activity_type", externalId: "external_id" } as const

const isServer = ({ batchOf, key }: Identity): boolean => key?.kind === "server" || batchOf !== undefined

const onlyForServers = (field: string) => Effect.fail(forbidden(`Only the app's server can set ${field}`))

/**
 * For a change of a field that the switch `protect_fields` covers. The switch belongs to the account's app, so it also
 * binds a token that the account has got by logging in.
 */
export const checkProtected = ({ accounts }: Needs, identity: Identity, field: string): Check => {
  if (isServer(identity)) return Effect.void
  const isProtected = identity.key === undefined
    ? accounts.hasProtectedFields(identity.account!.id)
    : Effect.succeed(identity.key.app.switches.includes("protect_fields"))
  return Effect.flatMap(isProtected, (is) => is ? onlyForServers(field) : Effect.void)
}

/** `before` has the parts of the post that is edited, whether it is published or scheduled. */
export const check = (deps: Needs, identity: Identity, changes: Parts.Changes, before?: PartsBlob): Check => {
  const isChanged = (key: keyof typeof protectedParts | "shownAt"): boolean => {
    if (changes[key] === undefined) return false
    const [wanted, present] = [changes[key] ?? undefined, Parts.read(before)[key]]
    return wanted !== present && !(key === "custom" && !present && !CustomFields.hasAny(changes.custom ?? undefined))
  }
  if (isChanged("shownAt") && !isServer(identity)) return onlyForServers("shown_at")
  const changed = (["custom", "activityType", "externalId"] as const).find(isChanged)
  return changed === undefined ? Effect.void : checkProtected(deps, identity, protectedParts[changed])
}
