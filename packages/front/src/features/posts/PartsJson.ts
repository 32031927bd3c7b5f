/**
 * Turns the optional content of a post into keys of the client API (docs/development/post-parts.md). All viewers get
 * the same JSON. Keys whose value is undefined are left out.
 */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Formats from "@rookery/domain/formatting/Formats"
import * as Audience from "@rookery/domain/posts/Audience"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Parts from "@rookery/domain/posts/Parts"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import type { Post } from "@rookery/domain/posts/Post"
import { Struct } from "effect"
import type { Addresses } from "../../http/Addresses.ts"

/** One line for each field: what a status, a version in its history and the `params` of a scheduled status show. */
const shown = (
  { activityType, custom, externalId, feeds, format, replyPolicy }: Parts.Parts,
  _addresses: Addresses
) => ({
  activity_type: activityType,
  content_type: format && Formats.contentTypes[format],
  custom: custom === undefined ? undefined : CustomFields.valueOf(custom),
  feeds: feeds && Feeds.namesOf(feeds),
  external_id: externalId,
  reply_policy: replyPolicy
})

/** Keys that every status has, with their values for a post without parts. */
export const statusDefaults = { card: null }

type Shown = Partial<ReturnType<typeof shown>>

/** Keeps a default unless the field has a value. */
const over = <D extends object>(defaults: D) => (blob: PartsBlob | undefined, addresses: Addresses): D & Shown => {
  if (blob === undefined) return defaults
  const entries = Object.entries<unknown>(shown(Parts.read(blob), addresses))
  return { ...defaults, ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Shown }
}

const overStatus = over(statusDefaults)

/** A narrowed post keeps the part `feeds`, but is in none. */
export const ofStatus = (
  post: Pick<Post, "parts" | "visibility">,
  addresses: Addresses
): ReturnType<typeof overStatus> => {
  const fields = overStatus(post.parts, addresses)
  return fields.feeds === undefined || post.visibility === "public" ? fields : Struct.omit(fields, ["feeds"])
}

/** A post whose `created_at` is a shown time also has the real one. */
export const ofTime = ({ id, parts }: Pick<Post, "id" | "parts">): { readonly published_at?: string } => {
  const published = Parts.createdAt(id, parts)
  return Parts.shownAt(id, parts) === published ? {} : { published_at: new Date(published).toISOString() }
}

export const ofVersion = over({})
export const ofScheduled = over({})

/** The keys that tell the audiences apart which Mastodon's `visibility` cannot name. */
export const ofAudience = (
  post: Pick<Post, "parts" | "visibility">
): { readonly audience?: Audience.OwnName; readonly comment_on?: string } => {
  const [audience, root] = [Audience.ownNameOf(Audience.of(post)), Audience.commentOn(post)]
  return { ...audience && { audience }, ...root !== null && { comment_on: String(root) } }
}
