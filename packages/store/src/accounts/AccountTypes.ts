/** What `AccountStore` takes and returns. */
import type * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Restricted } from "@rookery/domain/moderation/Sanctions"
import type { Visibility } from "@rookery/domain/posts/Post"
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import type { WaitsFor } from "@rookery/domain/signUp/SignUp"
import type { NewGroup } from "../groups/GroupCreation.ts"

export interface ProfileField {
  readonly name: string
  readonly value: string
}

/** The settings of a profile. */
export interface ProfileSettings {
  /** Whether everybody may find the account's public posts by search. */
  readonly indexable: boolean
  /** Whether to hide from others whom the account follows, and who follows it. */
  readonly hideCollections: boolean
  /** Which tabs clients show on the profile. */
  readonly showMedia: boolean
  readonly showMediaReplies: boolean
  readonly showFeatured: boolean
  /** Descriptions of the pictures, for people who cannot see them. */
  readonly avatarDescription: string
  readonly headerDescription: string
}

/** The settings of new accounts. */
export const usualSettings: ProfileSettings = {
  indexable: true,
  hideCollections: false,
  showMedia: true,
  showMediaReplies: true,
  showFeatured: true,
  avatarDescription: "",
  headerDescription: ""
}

/** An account with its public counters. All times are milliseconds since 1970. */
export interface AccountRow extends ProfileSettings, Restricted, Roles.Stored {
  readonly id: AccountId
  readonly no: LocalNo
  readonly shard: number
  readonly username: string
  readonly displayName: string
  readonly note: string
  readonly locked: boolean
  readonly bot: boolean
  readonly isGroup?: boolean
  /** Whether the account may appear in suggestions and directories. */
  readonly discoverable: boolean
  readonly fields: ReadonlyArray<ProfileField>
  /** An app's custom fields, as the text of a JSON object (domain/posts/CustomFields.ts). */
  readonly custom?: string
  /** Usernames in the description and the fields that belong to accounts. They are shown as links. */
  readonly named: ReadonlyArray<string>
  /** Websites that may name the account as the author of their articles. */
  readonly attributionDomains: ReadonlyArray<string>
  /** Defaults for the person's new posts. */
  readonly defaultPrivacy: Visibility
  readonly defaultSensitive: boolean
  readonly defaultLanguage: string | null
  /** Public if it is missing. */
  readonly defaultQuotePolicy?: QuotePolicy
  /** Whether a followers-only reply to a post that takes comments becomes a comment. */
  readonly repliesAsComments?: boolean
  /** Object keys of the pictures (domain/media/Media.ts). */
  readonly avatar: string | null
  readonly header: string | null
  /**
   * Another datacenter owns the account. This row is a copy of what that datacenter last sent, and is read-only here.
   */
  readonly remote: boolean
  /** When the account was suspended (ModerationStore.ts); null if it is not. Also set while it is pending. */
  readonly disabledAt: number | null
  /** Whether its sign-up waits for approval or confirmation. */
  readonly pending?: boolean
  readonly followers: number
  /** Without private groups, since everybody sees this number. */
  readonly following: number
  /** How many private groups the person is in. Only their own datacenter knows, and only they may learn it. */
  readonly privateGroups?: number
  readonly statuses: number
  readonly lastStatusAt: number | null
}

export interface NewAccount {
  readonly id: AccountId
  readonly shard: number
  readonly username: string
  readonly email: string | null
  /** Hash as a PHC string. Null for an account without a login. */
  readonly passwordHash: string | null
  readonly admin: boolean
  readonly locked?: boolean
  /** Left out for accounts that an operator makes. */
  readonly signUp?: SignUpFacts
  /** The app that makes the account, and its id for it. If that id is in use, the username counts as taken. */
  readonly ofApp?: { readonly app: bigint; readonly externalId: string }
  readonly displayName?: string
  readonly custom?: string | undefined
  /** Makes the account a group. Only for an account of this datacenter. */
  readonly group?: NewGroup
}

/** Unless both `isApproved` and `isConfirmed` are true, the account is pending: hidden, and unable to do anything. */
export interface SignUpFacts {
  readonly isApproved: boolean
  readonly isConfirmed: boolean
  /** Whether a mailed link or single sign-on has proven the address. Without mail, all count as confirmed. */
  readonly isAddressProven?: boolean
  readonly reason: string
  readonly invitedBy: AccountId | null
  /** The account joins the groups of this invitation once it is open. */
  readonly invitation?: bigint | undefined
  /** Whether the account follows `invitedBy` once it is open. */
  readonly followsInviter?: boolean
  /** Whether the person came through a single sign-on whose users the owner admits. */
  readonly isVouchedFor?: boolean
  /** Whether `invitedBy` has invited the person only to a group, and may not invite to the server. */
  readonly isGroupOnly?: boolean
  readonly ip: string | null
  readonly locale: string
}

export interface Credentials {
  readonly id: AccountId
  readonly username: string
  readonly email: string | null
  readonly passwordHash: string | null
  readonly disabledAt: number | null
  /** Set for a pending account. */
  readonly waitsFor?: WaitsFor | null
}

/** The settings that a person may change. Missing fields stay as they are. */
export type ProfileChange = Partial<
  Pick<
    AccountRow,
    | "displayName"
    | "note"
    | "locked"
    | "bot"
    | "discoverable"
    | "fields"
    | "attributionDomains"
    | keyof ProfileSettings
    | "defaultPrivacy"
    | "defaultSensitive"
    | "defaultLanguage"
    | "defaultQuotePolicy"
    | "repliesAsComments"
  >
>

/** The field that another account already uses. */
export type TakenField = "username" | "email"

/** `active`: who posted last comes first. `new`: the newest account comes first. */
export type DirectoryOrder = "active" | "new"

/** Numbers of one week. `week` is Monday at midnight (UTC), in milliseconds since 1970. */
export interface WeekActivity {
  readonly week: number
  readonly posts: number
  readonly logins: number
  readonly registrations: number
}
