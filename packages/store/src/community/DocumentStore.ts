/**
 * The versions of the server's documents. Every datacenter has them. Each write adds an entry to the moderation log.
 */
import type { Kind, Version } from "@rookery/domain/community/Documents"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

export class DocumentStore extends Context.Service<DocumentStore, {
  /** Returns the newest day first. */
  readonly all: Effect.Effect<ReadonlyArray<Version>, StoreError>
  /**
   * Replaces the version of the same day. The about page keeps no other version. Returns false if the document has
   * `versionsMax` others.
   */
  readonly save: (version: Omit<Version, "updatedAt">, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
  /** Returns false if there is no such version. */
  readonly remove: (kind: Kind, day: string, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/DocumentStore") {}
