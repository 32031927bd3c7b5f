/**
 * Announcements and the reactions to them, which every datacenter has, and who has dismissed which. Each write of the
 * staff adds an entry to the moderation log.
 */
import type { Announcement, Reaction } from "@rookery/domain/community/Announcements"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

export type AnnouncementDraft = Pick<Announcement, "endsAt" | "startsAt" | "text">

/** A reaction of the viewer, or without a name their dismissal. */
export interface ViewerAction {
  readonly announcement: bigint
  readonly name: string | null
}

export class AnnouncementStore extends Context.Service<AnnouncementStore, {
  /** Returns the oldest first. */
  readonly all: Effect.Effect<ReadonlyArray<Announcement>, StoreError>
  /** Counts the reactions to announcements that have not ended, in the order of their first use. */
  readonly reactions: Effect.Effect<ReadonlyArray<Reaction>, StoreError>
  /** Returns undefined if there are `announcementsMax`. */
  readonly add: (draft: AnnouncementDraft, audit: AuditInfo) => Effect.Effect<Announcement | undefined, StoreError>
  /** Returns undefined if there is no such announcement. */
  readonly change: (
    id: bigint,
    draft: AnnouncementDraft,
    audit: AuditInfo
  ) => Effect.Effect<Announcement | undefined, StoreError>
  /** Returns undefined if there is no such announcement. */
  readonly remove: (id: bigint, audit: AuditInfo) => Effect.Effect<Announcement | undefined, StoreError>
  readonly actionsOf: (account: AccountId) => Effect.Effect<ReadonlyArray<ViewerAction>, StoreError>
  readonly dismiss: (account: AccountId, id: bigint) => Effect.Effect<void, StoreError>
  /** `Full`: the announcement has `reactionsMax` other reactions. */
  readonly react: (
    account: AccountId,
    id: bigint,
    name: string
  ) => Effect.Effect<"Done" | "Full" | "NotFound", StoreError>
  readonly unreact: (account: AccountId, id: bigint, name: string) => Effect.Effect<void, StoreError>
}>()("rookery/store/AnnouncementStore") {}
