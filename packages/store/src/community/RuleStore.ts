/** The server's rules. Every datacenter has them. Each write adds an entry to the moderation log. */
import type { Rule } from "@rookery/domain/community/Rules"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

export type RuleTexts = Pick<Rule, "hint" | "text">

export class RuleStore extends Context.Service<RuleStore, {
  /** Returns the rules in their order, including deleted ones. */
  readonly all: Effect.Effect<ReadonlyArray<Rule>, StoreError>
  /** Adds a rule after the others. Returns undefined if there are `rulesMax`. */
  readonly add: (texts: RuleTexts, audit: AuditInfo) => Effect.Effect<Rule | undefined, StoreError>
  /** `position` counts from 0. Returns undefined if no such rule applies. */
  readonly change: (
    id: bigint,
    to: Partial<RuleTexts> & { readonly position?: number },
    audit: AuditInfo
  ) => Effect.Effect<Rule | undefined, StoreError>
  /** Returns undefined if no such rule applies. */
  readonly remove: (id: bigint, audit: AuditInfo) => Effect.Effect<Rule | undefined, StoreError>
}>()("rookery/store/RuleStore") {}
