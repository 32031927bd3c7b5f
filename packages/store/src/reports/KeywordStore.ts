/** Keyword rules, and the check of new and edited posts against them. */
import type { Post } from "@rookery/domain/posts/Post"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationLog.ts"
import type { StoreError } from "../StoreError.ts"

export interface KeywordRule {
  readonly id: bigint
  readonly keyword: string
  readonly wholeWord: boolean
}

export interface CheckResult {
  readonly flagged: number
  /** Posts that matched, but got no report because too many are open. */
  readonly dropped: number
  /** Whether more posts wait. */
  readonly more: boolean
}

export class KeywordStore extends Context.Service<KeywordStore, {
  /** Newest first. */
  readonly all: Effect.Effect<ReadonlyArray<KeywordRule>, StoreError>
  /** `problemWith` gets the existing rules while no other can be added. If it returns a text, so does this function. */
  readonly add: (
    rule: Omit<KeywordRule, "id">,
    audit: AuditInfo,
    problemWith: (others: ReadonlyArray<KeywordRule>) => string | undefined
  ) => Effect.Effect<KeywordRule | string, StoreError>
  readonly remove: (id: bigint, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
  /**
   * Checks the next posts of this datacenter, except direct ones. A post for which `commentFor` returns a text gets a
   * report without evidence, unless it has an open one by a keyword rule. Each version is checked once, by one process.
   */
  readonly check: (commentFor: (post: Post) => string | undefined) => Effect.Effect<CheckResult, StoreError>
}>()("rookery/store/KeywordStore") {}
