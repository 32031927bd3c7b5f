/** The caller of a request, as the token proves it. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Visited } from "@rookery/domain/posts/VisibilityRules"
import type { WaitsFor } from "@rookery/domain/signUp/SignUp"
import type { Key } from "../apps/Keys.ts"
import type { Quirks } from "../phoneApps/Quirks.ts"

/** The account of a token's owner. */
export interface Account {
  readonly id: AccountId
  readonly no: LocalNo
  readonly shard: number
  /** Set only while the download of their data reads for them. It has what their own suspension hides. */
  readonly isDownloading?: true
  /** Set only while they read a group as its moderator or as the staff. All its posts are shown to them. */
  readonly reviews?: AccountId
  /** Set only for one read. */
  readonly visits?: Visited
}

export interface Identity {
  /** For an app: its key's id and, after a colon, its id of the account. */
  readonly tokenHash: string
  readonly appId: bigint
  /** Whether the token is a login of the web app. */
  readonly isWebApp?: boolean | undefined
  /** Set for some phone apps. */
  readonly quirks?: Quirks | undefined
  readonly scopes: ReadonlySet<string>
  /** Undefined if the token belongs to a program. */
  readonly account: Account | undefined
  /** Whether the person is suspended or frozen. The token then allows only appeals. */
  readonly suspended: boolean
  /** Set for a pending account. `suspended` is then true, too. */
  readonly waitsFor?: WaitsFor | undefined
  /** False for accounts that the settings exempt from rate limits. */
  readonly isLimited: boolean
  /** Set for a server key, and for a token that was signed with a key. */
  readonly key?: Key
  /** In place of `key`, for one change of an app's batch: the app's id. */
  readonly batchOf?: bigint
  /** Whether such a token has expired since, or its key was revoked. */
  readonly hasEnded?: () => boolean
}
