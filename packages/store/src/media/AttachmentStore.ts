/**
 * Pictures and clips as rows: who owns them, which post or profile shows them, and when their objects (MediaStore.ts)
 * may be deleted.
 */
import type { AccountId, LocalNo, MediaId, PostId } from "@rookery/domain/ids/Ids"
import type { Media, MediaEdit } from "@rookery/domain/media/Media"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/**
 * Maximum number of one account's pictures that are not in a post yet. The sweeper deletes them after `unusedHours`.
 */
export const unattachedMax = 200

/** Stands for the owner of a link preview's picture, which many posts can share. */
export const noOwner = -1

/** Hours that an unused picture is kept. The author of a deleted post may use it in a new draft. */
export const unusedHours = 24

/**
 * Minutes that a picture of a deleted post is still served, for an author who drafts the post anew. A new post with the
 * picture makes it permanent again.
 */
export const detachedMinutes = 10

export type ProfilePicture = "avatar" | "header"

export interface NewMedia {
  readonly id: MediaId
  readonly account: AccountId
  readonly purpose: "post" | ProfilePicture
  /** Keys of all objects that will be stored for the picture. */
  readonly objects: ReadonlyArray<string>
  /** Null for a profile picture. */
  readonly media: Media | null
}

export interface OwnMedia {
  readonly media: Media
  /** Whether all objects of the picture are stored. */
  readonly isStored: boolean
  /** The post that shows the picture. */
  readonly postId: PostId | null
  /** Why its clip could not be converted. */
  readonly failure?: string
}

/** A picture that no post or profile shows any more. */
export interface ExpiredMedia {
  readonly id: MediaId
  readonly objects: ReadonlyArray<string>
  /** Objects that a report shows, and the keys to copy them to before they are deleted. */
  readonly copies?: ReadonlyArray<{ readonly key: string; readonly copy: string }>
}

export class AttachmentStore extends Context.Service<AttachmentStore, {
  /** Creates the row before any object is stored. Returns false if `unattachedMax` pictures wait already. */
  readonly reserve: (media: NewMedia) => Effect.Effect<boolean, StoreError>
  /**
   * Records that all objects are stored; from now on a post may use the picture. Returns false if the picture was
   * deleted meanwhile.
   */
  readonly markStored: (id: MediaId) => Effect.Effect<boolean, StoreError>
  /** Returns a picture for posts; undefined if it does not belong to the account. */
  readonly findOwned: (account: AccountId, id: MediaId) => Effect.Effect<OwnMedia | undefined, StoreError>
  /** Returns the local number of each picture's owner. Leaves out pictures that may no longer be served. */
  readonly owners: (ids: ReadonlyArray<MediaId>) => Effect.Effect<ReadonlyMap<MediaId, LocalNo>, StoreError>
  /** Changes the details of a picture that is in no post yet. Returns undefined if there is none. */
  readonly updateDetails: (
    account: AccountId,
    id: MediaId,
    change: Omit<MediaEdit, "id">
  ) => Effect.Effect<Media | undefined, StoreError>
  /** Adds stored objects to an attachment. Returns false if it is gone, or would have more than `objectsMax`. */
  readonly addObjects: (
    account: AccountId,
    id: MediaId,
    keys: ReadonlyArray<string>,
    objectsMax: number
  ) => Effect.Effect<boolean, StoreError>
  /** Expires unused pictures at once. Returns how many. */
  readonly discardUnused: (account: AccountId, ids: ReadonlyArray<MediaId>) => Effect.Effect<number, StoreError>
  /** Sets or removes a profile picture; the previous one expires. Returns false if the account has no such picture. */
  readonly setProfilePicture: (
    account: AccountId,
    which: ProfilePicture,
    picture: { readonly id: MediaId; readonly key: string } | null
  ) => Effect.Effect<boolean, StoreError>
  /**
   * Marks expired pictures, so that nothing can use them again. Returns them, and those marked earlier but not deleted
   * yet; at most `limit`. With `minutes`, only those that expired so long ago.
   */
  readonly markExpired: (limit: number, minutes?: number) => Effect.Effect<ReadonlyArray<ExpiredMedia>, StoreError>
  /** Deletes the rows of expired pictures. Call it after their objects are deleted. */
  readonly deleteExpired: (ids: ReadonlyArray<MediaId>) => Effect.Effect<void, StoreError>
}>()("rookery/store/AttachmentStore") {}
