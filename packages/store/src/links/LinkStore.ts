/** The queue of posts that wait for a link preview, and the cache of fetched pages. */
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { Preview } from "@rookery/domain/links/Card"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface LinkJob {
  readonly postId: PostId
  readonly author: AccountId
  /** An edit queues the post again with another version. This job can then no longer finish or postpone it. */
  readonly version: number
  /** Including this one. */
  readonly attempts: number
}

/** `none`: the page has no preview. `failed`: it could not be fetched, and another attempt may succeed. */
export type FetchedPage = Preview | "none" | "failed"

export class LinkStore extends Context.Service<LinkStore, {
  /** Takes the job that has been due longest, unless it is by one of these authors. It is due again after `millis`. */
  readonly claim: (except: ReadonlyArray<AccountId>, millis: number) => Effect.Effect<LinkJob | undefined, StoreError>
  readonly postpone: (job: LinkJob, millis: number, isAttempt: boolean) => Effect.Effect<void, StoreError>
  readonly finish: (job: LinkJob) => Effect.Effect<void, StoreError>
  readonly cached: (url: string) => Effect.Effect<FetchedPage | undefined, StoreError>
  /** `millis` is a day at most, since a picture that no post shows is deleted after two. */
  readonly cache: (url: string, page: FetchedPage, millis: number) => Effect.Effect<void, StoreError>
  /** Creates the row of a card's picture. Store its object next, and then call `AttachmentStore.markStored`. */
  readonly reservePicture: (id: MediaId, key: string) => Effect.Effect<void, StoreError>
  /** Knows those of accounts in all datacenters. */
  readonly attributionDomains: (account: AccountId) => Effect.Effect<ReadonlyArray<string>, StoreError>
}>()("rookery/store/LinkStore") {}
