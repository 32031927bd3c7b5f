/**
 * What people feature on their profiles: hashtags, other people, and pinned posts. Datacenters do not replicate it,
 * since it is rarely read. They ask the owner of the account instead.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { FeaturedTag, FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"

export interface Featured {
  readonly tags: ReadonlyArray<FeaturedTag>
  /** The latest first. */
  readonly people: ReadonlyArray<AccountId>
  /** The latest pin first. */
  readonly pins: ReadonlyArray<PostId>
}

/** The port to profiles of other datacenters. */
export interface RemoteProfiles {
  /** Undefined for accounts of this datacenter. Fails with 503 if the account's datacenter does not answer. */
  readonly featured: (account: AccountId) => Effect.Effect<Featured, ApiError> | undefined
}

/** For a single datacenter, which owns all accounts. */
export const none: RemoteProfiles = { featured: () => undefined }

interface Needs {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly remoteProfiles: RemoteProfiles
  readonly savedPosts: SavedPostStore["Service"]
}

const find = <A>(
  { remoteProfiles }: Pick<Needs, "remoteProfiles">,
  account: AccountId,
  here: Effect.Effect<A, StoreError>,
  there: (featured: Featured) => A
): Effect.Effect<A, ApiError | StoreError> => {
  const featured = remoteProfiles.featured(account)
  return featured === undefined ? here : Effect.map(featured, there)
}

export const tagsOf = (deps: Pick<Needs, "featuredTags" | "remoteProfiles">, account: AccountId) =>
  find(deps, account, deps.featuredTags.list(account), ({ tags }) => tags)

/** Returns the pinned posts, the latest pin first. */
export const pinsOf = (deps: Pick<Needs, "remoteProfiles" | "savedPosts">, account: AccountId) =>
  find(deps, account, deps.savedPosts.pins(account), ({ pins }) => pins)

/**
 * Returns the people that an account of another datacenter features, the latest first. Undefined for accounts of this
 * datacenter.
 */
export const remotePeopleOf = (
  deps: Pick<Needs, "remoteProfiles">,
  account: AccountId
): Effect.Effect<ReadonlyArray<AccountId> | undefined, ApiError | StoreError> =>
  find<ReadonlyArray<AccountId> | undefined>(deps, account, Effect.succeed(undefined), ({ people }) => people)
