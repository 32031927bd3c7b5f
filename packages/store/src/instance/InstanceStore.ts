/** Who runs the server, and what it says about itself: roles, the owner's settings, and set-up links. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { InstanceSettings, Name } from "@rookery/domain/instance/InstanceSettings"
import type { Options } from "@rookery/domain/instance/Options"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

/** What an owner has saved. Null for a value that was never saved. */
export interface SavedSettings extends Readonly<Record<Name, string | null>> {
  /** Milliseconds since 1970. It rises with every change. */
  readonly changedAt: number
}

/** `Busy`: another set-up is under way. `Invalid`: the link is unknown or has expired, or the server has an owner. */
export type Reservation = "Reserved" | "Busy" | "Invalid"

export class InstanceStore extends Context.Service<InstanceStore, {
  readonly settings: Effect.Effect<SavedSettings | undefined, StoreError>
  /** The options that were ever saved, by name. */
  readonly options: Effect.Effect<Readonly<Record<string, unknown>>, StoreError>
  /** Saves an owner's changes and logs them, in one transaction. Missing values stay as they are. */
  readonly change: (
    settings: Partial<InstanceSettings>,
    options: Partial<Options>,
    audit: AuditInfo
  ) => Effect.Effect<void, StoreError>
  /**
   * Returns the server's keys for one purpose, oldest first, and stores one from `make` if there is none. Datacenters
   * that start apart each make one. Once they are linked, all have the same list.
   */
  readonly secrets: (name: string, make: () => string) => Effect.Effect<ReadonlyArray<string>, StoreError>
  /** For each replicated table, a number that changes with every commit to it. */
  readonly tablePositions: Effect.Effect<ReadonlyMap<string, bigint>, StoreError>
  /** Stores the settings of another datacenter, if they are newer. */
  readonly adoptSettings: (settings: SavedSettings) => Effect.Effect<void, StoreError>
  /** Whether an account of this datacenter is an owner. */
  readonly hasOwner: Effect.Effect<boolean, StoreError>
  /** Returns false and adds nothing if there is an owner. Earlier links stay valid, since each front prints its own. */
  readonly addSetupLink: (keyHash: string, validMillis: number) => Effect.Effect<boolean, StoreError>
  readonly isSetupLink: (keyHash: string) => Effect.Effect<boolean, StoreError>
  /** Whether a `rookery doctor` on this database holds this key now (`DoctorKey.ts`). */
  readonly isDoctorKey: (key: string) => Effect.Effect<boolean, StoreError>
  /** Keeps other set-ups out for a while, so that only the one that succeeds creates an account. */
  readonly reserveSetup: (keyHash: string, millis: number) => Effect.Effect<Reservation, StoreError>
  readonly releaseSetup: (keyHash: string) => Effect.Effect<void, StoreError>
  /**
   * Makes the account the owner and saves the settings, in one transaction. Returns false and changes nothing if the
   * link is invalid.
   */
  readonly completeSetup: (
    keyHash: string,
    owner: AccountId,
    settings: Partial<InstanceSettings>
  ) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/InstanceStore") {}
