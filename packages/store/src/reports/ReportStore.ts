/**
 * Reports and their kept content. Every datacenter has all of them. These functions are a part of `ModerationStore`.
 * The caller checks who may read and act.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { ReportCategory } from "@rookery/domain/moderation/Moderation"
import type { Post } from "@rookery/domain/posts/Post"
import type { Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationLog.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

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
}

/** Times are milliseconds since 1970. */
export interface Report extends Omit<NewReport, "reporter"> {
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
}

export interface Note {
  readonly id: bigint
  readonly author: AccountId
  readonly text: string
  readonly createdAt: number
}

type Result<A> = Effect.Effect<A, StoreError>

export interface ReportStore {
  /**
   * Stores the report with its evidence, and notifies the staff. Returns undefined if the reporter already has
   * `openReportsMax` open reports.
   */
  readonly report: (report: NewReport, evidence?: Evidence) => Result<Report | undefined>
  /** Newest first. */
  readonly reports: (filter: ReportFilter, query: CursorQuery) => Result<ReadonlyArray<Report>>
  readonly reportById: (id: bigint) => Result<Report | undefined>
  readonly reportsByIds: (ids: ReadonlyArray<bigint>) => Result<ReadonlyArray<Report>>
  /** Counts the open reports that are not about the reader, up to 10,000. */
  readonly openReportCount: (reader: AccountId) => Result<number>
  /** Idempotent. Returns the updated report, or undefined if there is none. */
  readonly setResolved: (id: bigint, resolved: boolean, audit: AuditInfo) => Result<Report | undefined>
  /** Resolves all or none. Returns how many were open. */
  readonly resolveReports: (ids: ReadonlyArray<bigint>, audit: AuditInfo) => Result<number>
  readonly assignReport: (report: Report, to: AccountId | null, audit: AuditInfo) => Result<void>
  readonly classifyReport: (report: Report, change: Classification, audit: AuditInfo) => Result<void>
  /** Oldest first. */
  readonly reportNotes: (report: Report) => Result<ReadonlyArray<Note>>
  /** Returns undefined if the report has `notesMax` notes. */
  readonly addReportNote: (report: Report, author: AccountId, text: string) => Result<Note | undefined>
  /** Returns false if the report has no such note by this author. */
  readonly removeReportNote: (report: Report, author: AccountId, note: bigint) => Result<boolean>

  /**
   * Returns those of an author's posts that exist, or were deleted less than `graceMinutes` ago. With a reader, only
   * those that were written for them, whoever blocks whom.
   */
  readonly reportablePosts: (
    author: AccountId,
    ids: ReadonlyArray<bigint>,
    reader: AccountId | undefined
  ) => Result<ReadonlyArray<Post>>
  /** Returns open reports of this datacenter without evidence: those of keyword rules and of earlier versions. */
  readonly reportsWithoutEvidence: (limit: number) => Result<ReadonlyArray<Report>>
  /** Does nothing if the report has evidence. */
  readonly keepEvidence: (report: bigint, evidence: Evidence) => Result<void>
  /** By report. Leaves out items whose parts have not all arrived from another datacenter. */
  readonly evidenceOf: (reports: ReadonlyArray<bigint>) => Result<ReadonlyMap<bigint, KeptEvidence>>
  /** `copy` is the key under which the media sweep has kept the object, if it has. */
  readonly reportedFile: (
    report: bigint,
    key: string
  ) => Result<{ readonly secret: string; readonly copy: string | null } | undefined>
}
