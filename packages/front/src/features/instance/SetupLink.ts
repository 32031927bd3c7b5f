/**
 * Links with which a server without an owner gets one. Only their hashes are stored, so each start prints a new one.
 */
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Secrets from "../auth/Secrets.ts"
import type { Instance } from "./Instance.ts"

export const path = "/setup"

/**
 * Links end up in logs, which more people read than may own the server. The start message and the page name this time.
 */
const validMillis = 24 * 3_600_000

const isOwnedElsewhere = ({ others }: Instance): Effect.Effect<boolean> =>
  Effect.map(others.ask, (states) => states.some(({ hasOwner }) => hasOwner))

/** Returns a new link. Undefined if the server has an owner, or if another datacenter gives out the links. */
export const make = (instance: Instance): Effect.Effect<string | undefined, StoreError> =>
  Effect.gen(function*() {
    const { others, settings, store } = instance
    if (!others.givesSetupLinks || (yield* store.hasOwner) || (yield* isOwnedElsewhere(instance))) return undefined
    const key = Secrets.mint(settings.secretPrefix)
    const isAdded = yield* store.addSetupLink(Secrets.digest(key), validMillis)
    return isAdded ? `${settings.publicUrl}${path}?key=${key}` : undefined
  })

export const isValid = (instance: Instance, key: string): Effect.Effect<boolean, StoreError> =>
  Effect.gen(function*() {
    return (yield* instance.store.isSetupLink(Secrets.digest(key))) && !(yield* isOwnedElsewhere(instance))
  })
