/** The staff's decisions about what may trend. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { About } from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { StoreError } from "../StoreError.ts"

/** The key of a tag is its normalised name, that of a post or link its id, and that of a publisher its host. */
export type TrendKind = "tag" | "status" | "link" | "publisher"

export interface Candidate<Key> {
  readonly key: Key
  /** Null if nobody has decided. */
  readonly approved: boolean | null
}

export class TrendReviewStore extends Context.Service<TrendReviewStore, {
  /** What would trend without any review, best first. */
  readonly tags: Effect.Effect<ReadonlyArray<Candidate<string>>, StoreError>
  readonly posts: Effect.Effect<ReadonlyArray<Candidate<PostId>>, StoreError>
  /** The decision holds until it is changed. `about` is for the log. */
  readonly decide: (
    kind: TrendKind,
    key: string,
    approved: boolean,
    audit: AuditInfo,
    about: About
  ) => Effect.Effect<void, StoreError>
}>()("rookery/store/TrendReviewStore") {}
