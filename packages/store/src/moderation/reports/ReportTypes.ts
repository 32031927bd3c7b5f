/** Reports and their evidence, as the store takes and returns them. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { ReportCategory } from "@rookery/domain/moderation/Moderation"

/** The item of the evidence that has the profile. The other items are posts. */
export const profileItem = 0n

export interface Evidence {
  /** JSON by item. */
  readonly items: ReadonlyMap<bigint, string>
  /** Keys of the media objects that the items show. */
  readonly files: ReadonlyArray<string>
}

export interface KeptEvidence extends Pick<Evidence, "items"> {
  /** By the key of a media object: the secret that signs its URL. */
  readonly secrets: ReadonlyMap<string, string>
}

export interface Classification {
  readonly category: ReportCategory
  readonly rules: ReadonlyArray<bigint>
}

export interface NewReport {
  readonly reporter: AccountId
  readonly target: AccountId
  readonly category: ReportCategory
  readonly rules?: ReadonlyArray<bigint>
  readonly comment: string
  readonly posts: ReadonlyArray<PostId>
  /** For each post its group, or null. */
  readonly groups?: ReadonlyArray<AccountId | null>
}

/** Times are milliseconds since 1970. */
export interface Report extends Omit<NewReport, "groups" | "reporter"> {
  readonly id: bigint
  /** Null if the reporter's account was deleted, or if a keyword rule made the report. */
  readonly reporter: AccountId | null
  readonly isAutomatic: boolean
  readonly rules: ReadonlyArray<bigint>
  readonly assignedTo: AccountId | null
  readonly createdAt: number
  readonly updatedAt: number
  readonly resolvedAt: number | null
  readonly resolvedBy: AccountId | null
}

export interface ReportFilter {
  readonly resolved: boolean
  readonly target: AccountId | undefined
  readonly reporter: AccountId | undefined
  readonly assignedTo?: AccountId | undefined
  /** Leaves out the reports about this account. */
  readonly reader?: AccountId
  /** Only the reports that this app may read. */
  readonly app?: bigint
}

export interface Note {
  readonly id: bigint
  readonly author: AccountId
  readonly text: string
  readonly createdAt: number
}
