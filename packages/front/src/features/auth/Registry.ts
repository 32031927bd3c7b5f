/** Port: reserves usernames and finds apps across datacenters. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type {
  AccountRow,
  AccountStore,
  NewAccount,
  Rename,
  RenameResult,
  TakenField
} from "@rookery/store/accounts/AccountStore"
import type { App } from "@rookery/store/apps/AppStore"
import type { OAuthApp, OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { Pending, Reset, ResetResult } from "@rookery/store/logIn/LogInStore"
import type { NewMail } from "@rookery/store/mail/MailStore"
import type { InvitationUse } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema, type Scope } from "effect"

/** Another datacenter did not answer. It may still have done what it was asked to do. */
export class DatacenterUnreachable extends Schema.TaggedError<DatacenterUnreachable>()("DatacenterUnreachable", {
  datacenter: Schema.String,
  reason: Schema.String,
  /** Whether it was asked to create an account, which may exist now. */
  mayHaveCreated: Schema.optionalKey(Schema.Boolean)
}) {}

/** Reaches the second factors, passkeys and identities that other datacenters store. */
export interface RemoteLogIns {
  /** Asks all of them. Fails if none has the handle and one did not answer. */
  readonly methodOwner: (handle: string) => Effect.Effect<AccountId | undefined, DatacenterUnreachable>
  /** Saves a step in the datacenter of the account, and returns its key. */
  readonly saveStep: (account: AccountId, pending: Pending) => Effect.Effect<string, DatacenterUnreachable>
  readonly resetFactors: (reset: Reset) => Effect.Effect<ResetResult, DatacenterUnreachable>
}

/** Asks for the first secret of a new account. */
export interface Welcome {
  readonly account: AccountId
  /** The client's. */
  readonly address: string
  /** The hash of the browser that gets the log-in. */
  readonly place?: string
  readonly access:
    | {
      readonly kind: "token"
      readonly clientId: string
      readonly scopes: string
      /** A copy, since the datacenter that has registered it may be unavailable. */
      readonly app?: Omit<OAuthApp, "id">
    }
    | { readonly kind: "log-in" | "status" }
}

/** Reaches the other cells of this site. Features use it through signUp/Cells.ts. */
export interface Site {
  readonly isHere: (account: AccountId) => boolean
  /** Returns an id from the cell that should own a new account. Undefined if no open cell answers. */
  readonly place: (inviter: AccountId | undefined) => Effect.Effect<AccountId | undefined, StoreError>
  /** Creates an account with such an id in another cell. */
  readonly create: (account: NewAccount) => Effect.Effect<"created" | TakenField, DatacenterUnreachable>
  readonly welcome: (wanted: Welcome) => Effect.Effect<string, DatacenterUnreachable>
  /** Answers `welcome` of the other cells until the scope closes. */
  readonly onWelcome: (
    handle: (wanted: Welcome) => Effect.Effect<string, unknown>
  ) => Effect.Effect<void, never, Scope.Scope>
  readonly hasAddressElsewhere: (email: string) => Effect.Effect<boolean, DatacenterUnreachable | StoreError>
  /** Runs `write` while no other cell can take the address. Undefined if one has it. */
  readonly claimAddress: <A, E>(
    email: string,
    write: Effect.Effect<A, E>
  ) => Effect.Effect<A | undefined, DatacenterUnreachable | E | StoreError>
}

/** Finds the cell that has an app's id for a person, by its number. An id never gets another cell. */
export interface AppCells {
  readonly own: number
  /** The names of all datacenters, by their numbers. An app may choose any of them, also outside its site. */
  readonly names: ReadonlyArray<string>
  readonly ownerOf: (account: AccountId) => number | undefined
  /** Copies the newest links between apps' ids and accounts or groups from a cell. Returns false if it does not answer. */
  readonly copyLinks: (cell: number) => Effect.Effect<boolean, StoreError>
  /** The cell of an app's group. Undefined if the id has no group. */
  readonly ofGroup: (app: App, externalId: string) => Effect.Effect<number | undefined, StoreError>
  /** Returns the cell if it was found recently. */
  readonly peek: (app: App, externalId: string) => number | undefined
  /**
   * With `place`, a new id gets a cell: that with the name `chosen`, if the app names one. Undefined if the id has none,
   * and none could be given.
   */
  readonly find: (
    app: App,
    externalId: string,
    place: boolean,
    chosen?: string
  ) => Effect.Effect<number | undefined, DatacenterUnreachable | StoreError>
}

export interface Registry {
  /** Left out for a single datacenter. */
  readonly appCells?: AppCells
  /** Only in a cell. */
  readonly site?: Site | undefined
  /** Left out for a single datacenter. */
  readonly logIns?: RemoteLogIns
  /**
   * Creates an account, or returns which of its fields is taken. The datacenter that decides about the username must
   * reserve it first.
   */
  readonly createAccount: (
    account: NewAccount
  ) => Effect.Effect<AccountRow | TakenField, DatacenterUnreachable | StoreError>
  /** Renames an account of this datacenter, after reserving the new name in the same way. */
  readonly renameAccount: (wanted: Rename) => Effect.Effect<RenameResult, DatacenterUnreachable | StoreError>
  /** Like the store's `setUse`, in the datacenter that made the invitation. Left out for a single datacenter. */
  readonly setInvitationUse?: (use: InvitationUse) => Effect.Effect<boolean, DatacenterUnreachable | StoreError>
  /** Finds an app by its client id, even if it was registered in another datacenter. */
  readonly app: (clientId: string) => Effect.Effect<OAuthApp | undefined, DatacenterUnreachable | StoreError>
  /**
   * Gives a mail to the datacenter that has an account with its `login`, if there is one. It does not look in this
   * datacenter.
   */
  readonly passMail: (mail: NewMail) => Effect.Effect<void, DatacenterUnreachable | StoreError>
}

/** For a single datacenter, whose database has all names and apps. */
export const local = (accounts: AccountStore["Service"], oauth: OAuthStore["Service"]): Registry => ({
  createAccount: accounts.create,
  renameAccount: accounts.rename,
  app: oauth.appByClientId,
  passMail: () => Effect.void
})
