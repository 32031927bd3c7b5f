/** The part of groups that other features share: finding a group, and reaching the datacenter that owns it. */
import type { Command, People } from "@rookery/domain/groups/Commands"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Group, GroupStore, NamedGroup } from "@rookery/store/groups/GroupStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { ApiError } from "../../http/Errors.ts"
import type { Account } from "../auth/Identity.ts"

export type Run = (group: AccountId, command: Command) => Effect.Effect<People, ApiError | StoreError>

/** The port to groups of other datacenters. */
export interface RemoteGroups {
  /** Undefined for groups of this datacenter. Fails with 503 if the group's datacenter does not answer. */
  readonly run: (group: AccountId, command: Command) => Effect.Effect<People, ApiError> | undefined
  /** Carries out the commands of other datacenters, until the scope closes. */
  readonly serve: (run: Run) => Effect.Effect<void, never, Scope.Scope>
}

/** For a single datacenter, which owns all groups. */
export const noRemoteGroups: RemoteGroups = { run: () => undefined, serve: () => Effect.void }

export interface GroupLookup {
  readonly store: GroupStore["Service"]
  /** Carries out a command in the group's datacenter. */
  readonly run: Run
  readonly find: (id: AccountId) => Effect.Effect<Group | undefined, StoreError>
  /**
   * The groups with the names (in lower case) that a person's text addresses, also suspended ones and deleted private
   * ones. On a server without groups it needs no query.
   */
  readonly addressed: (
    me: Account,
    names: ReadonlyArray<string>
  ) => Effect.Effect<ReadonlyArray<NamedGroup>, StoreError>
  /** For a person and a group of any datacenter. */
  readonly isMember: (group: AccountId, account: AccountId) => Effect.Effect<boolean, ApiError | StoreError>
  /** Call it after making a group. */
  readonly created: Effect.Effect<void, StoreError>
}
