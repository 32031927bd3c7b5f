/**
 * Copies of reported content, as the API showed it. So they include whatever a post can have, also that of another
 * datacenter. URLs of files are stored as the keys of their objects. What a post shows of another post or profile is
 * not copied: nobody has reported that, and its author may still delete it.
 */
import * as Media from "@rookery/domain/media/Media"
import type { Post } from "@rookery/domain/posts/Post"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { type Evidence, type KeptEvidence, profileItem } from "@rookery/store/moderation/reports/ReportStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Addresses } from "../../../http/Addresses.ts"
import * as JsonText from "../../../http/json/JsonText.ts"
import type { Hydrated } from "../../../read/Hydration.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import type * as PostSchemas from "../../posts/PostSchemas.ts"
import { editEntity } from "../../posts/StatusDetailRoutes.ts"
import { namesOf } from "../../posts/StatusJson.ts"
import * as EvidenceLinks from "./EvidenceLinks.ts"

export interface Needs extends Pick<Deps, "reader" | "remotePosts" | "settings"> {
  readonly hydration: Pick<Deps["hydration"], "fromPost" | "isUnavailable">
  readonly posts: Pick<PostStore["Service"], "history">
}

export type Profile = ReturnType<typeof AccountJson.whole>

export interface Status extends PostSchemas.Status {
  readonly earlier_versions?: Effect.Success<ReturnType<typeof earlierVersions>>
  /** In a copy: the post that it quoted, unless that was revoked. */
  readonly quoted_id?: string | undefined
}

/** An edit may come between reading a post and reporting it. */
const earlierVersionsMax = 5

const fileFields = ["avatar", "avatar_static", "header", "header_static"]
const attachmentFields = ["url", "preview_url"]

type Entity = Record<string, unknown>

/** Replaces the URLs of the files that a profile, a status or one of its versions shows. */
const changeFiles = (entity: Entity, change: (url: string, entity: Entity) => string, fields = fileFields): void => {
  for (const field of fields) {
    const url = entity[field]
    if (typeof url === "string") entity[field] = change(url, entity)
  }
  const listed = (field: string): ReadonlyArray<Entity> => [entity[field] ?? []].flat() as Array<Entity>
  for (const attachment of listed("media_attachments")) changeFiles(attachment, change, attachmentFields)
  for (const card of listed("card")) changeFiles(card, change, ["image"])
  for (const inner of [...listed("earlier_versions"), ...listed("reblog")]) changeFiles(inner, change)
}

/** Leaves out the quoted post, and the card of a post or a profile of this server. The text has that card's link. */
const withoutOthers = (status: Entity, { inner, rendered }: Hydrated): Entity => {
  if (inner !== undefined) return { ...status, reblog: withoutOthers(status["reblog"] as Entity, inner) }
  const { isQuoteRevoked, liveCard, quoteOf } = rendered
  if (quoteOf === null) {
    return liveCard === undefined || liveCard.kind === "creator" ? status : { ...status, card: null }
  }
  return isQuoteRevoked
    ? status
    : { ...status, quote: { state: "unauthorized", quoted_status: null }, quoted_id: String(quoteOf) }
}

const earlierVersions = (deps: Needs, post: Post) =>
  post.editedAt === null
    ? Effect.succeed([])
    : Effect.gen(function*() {
      const remote = deps.remotePosts.history(post)
      // The report matters more than the history of a post whose datacenter is unavailable.
      const versions = yield* remote === undefined
        ? deps.posts.history(post.id)
        : Effect.catch(remote, (error) => Effect.as(Effect.logWarning("a report lacks earlier versions", error), []))
      const names = namesOf(post, deps.settings.publicUrl)
      return versions.slice(0, -1).slice(-earlierVersionsMax).map((one) =>
        editEntity(one, undefined, names, deps.settings)
      )
    })

/** Renders stored posts, also deleted ones. Leaves out those whose text another datacenter does not give. */
export const hydrate = ({ hydration }: Needs, posts: ReadonlyArray<Post>): Effect.Effect<Array<Hydrated>, StoreError> =>
  Effect.map(
    Effect.forEach(
      posts,
      (post) => Effect.catchTag(hydration.fromPost(post), "ApiError", () => Effect.undefined),
      { concurrency: 8 }
    ),
    (items) => items.flatMap((item) => item === undefined || item.rendered.post.absent === true ? [] : [item])
  )

export const capture = (
  deps: Needs,
  target: AccountRow,
  posts: ReadonlyArray<Hydrated>
): Effect.Effect<Evidence, StoreError> =>
  Effect.gen(function*() {
    const files = new Set<string>()
    const toKey = (url: string): string => {
      const key = url.split("?")[0]!.split("/").slice(-2).join("/")
      if (!Media.isKey(key)) return url
      files.add(key)
      return key
    }
    const stored = (entity: Entity): string => {
      changeFiles(entity, toKey)
      return JSON.stringify(entity)
    }
    const statuses = yield* Effect.forEach(posts, (item) =>
      Effect.gen(function*() {
        const status = withoutOthers(
          JsonText.parse(yield* deps.reader.presentOne(undefined, item)),
          item
        )
        const earlier_versions = yield* earlierVersions(deps, item.rendered.post)
        return [item.rendered.id, stored({ ...status, account: undefined, earlier_versions })] as const
      }), { concurrency: 8 })
    const profile = stored({ ...AccountJson.whole(target, deps.settings) })
    return { items: new Map<bigint, string>([[profileItem, profile], ...statuses]), files: [...files] }
  })

export interface Shown {
  readonly profile: Profile
  readonly statuses: ReadonlyMap<bigint, Status>
}

/** Gives the files URLs that only moderators get. Undefined if the profile has not arrived from another datacenter. */
export const show = (addresses: Addresses, report: bigint, { items, secrets }: KeptEvidence): Shown | undefined => {
  const read = (json: string) => {
    const entity = JSON.parse(json)
    changeFiles(entity, (key, { file }) => {
      if (!Media.isKey(key)) return key
      const url = EvidenceLinks.urlOf(addresses, report, key, secrets.get(key) ?? "")
      if (!Media.isAsUploaded(key)) return url
      // The attachment's row, which has these, goes with its post.
      const { format, name } = file as Media.File
      return `${url}&${new URLSearchParams({ format, name }).toString()}`
    })
    return entity
  }
  const stored = items.get(profileItem)
  if (stored === undefined) return undefined
  const profile: Profile = read(stored)
  const posts = [...items].filter(([item]) => item !== profileItem)
  return { profile, statuses: new Map(posts.map(([id, json]) => [id, { ...read(json), account: profile }])) }
}
