/** Turns the checked lines of an import into what its writer takes. */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { languageOf } from "@rookery/front/http/input/Input"
import type * as ImportGroups from "@rookery/store/imports/ImportGroups"
import type { Hiding } from "@rookery/store/imports/ImportHiding"
import type * as ImportPosts from "@rookery/store/imports/ImportPosts"
import type * as ImportWriter from "@rookery/store/imports/ImportWriter"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import type * as Staging from "@rookery/store/imports/Staging"
import { Result } from "effect"
import type { Line } from "./Fields.ts"
import * as Records from "./Records.ts"
import type { Rules } from "./Rules.ts"

interface Run {
  readonly app: ImportingApp
  readonly options: { readonly host: string }
  readonly rules: Rules
}

export const personOf = ({ at, data, id }: Staging.Staged): ImportWriter.Person => {
  const { custom, display_name, locked, note, username } = JSON.parse(data) as Line<"person">
  return {
    externalId: id!,
    at,
    username: username!,
    displayName: display_name ?? "",
    note: note ?? "",
    locked: locked ?? false,
    ...(custom !== undefined && { custom })
  }
}

export const groupOf = ({ at, data, id }: Staging.Staged): ImportGroups.EarlierGroup => {
  const { custom, display_name = "", joining = "invitation", note = "", ...group } = JSON.parse(data) as Line<"group">
  return {
    externalId: id!,
    at,
    username: group.username!,
    visibility: group.visibility!,
    displayName: display_name,
    note,
    rules: group.rules ?? "",
    joining,
    posting: group.posting ?? "members",
    discoverable: group.discoverable ?? joining !== "invitation",
    custom
  }
}

export const rolesOf = (batch: ReadonlyArray<Staging.Resolved>): ReadonlyArray<ImportGroups.Role> =>
  batch.flatMap(({ account, data, otherAccount: group }) => {
    const { role = "member" } = JSON.parse(data) as Line<"member">
    return account === null || group === null || role === "member" ? [] : [{ group, account, role }]
  })

export const edgesOf = (batch: ReadonlyArray<Staging.Resolved>) =>
  batch.flatMap(({ account, at, otherAccount }) =>
    account === null || otherAccount === null ? [] : [{ follower: account, followee: otherAccount, at }]
  )

export const feedFollowsOf = (batch: ReadonlyArray<Staging.Resolved>) =>
  batch.flatMap(({ account, other }) => account === null ? [] : [{ account, tag: other! }])

export const hidingsOf = (kind: "block" | "mute", batch: ReadonlyArray<Staging.Resolved>): ReadonlyArray<Hiding> =>
  batch.flatMap(({ account, data, otherAccount: target }) => {
    if (account === null || target === null) return []
    const { expires_at: expiresAt = null, notifications = true } = JSON.parse(data) as Line<"mute">
    return [{ account, target, ...kind === "mute" && { mute: { notifications, expiresAt } } }]
  })

/** The post that a line replies to, likes or reposts. Undefined if there is none, or its author is gone. */
export const referenceOf = (
  { other, otherAccount, otherPerson }: Staging.Resolved
): ImportPosts.Reference | undefined =>
  other === null || (otherPerson && otherAccount === null) ? undefined : { externalId: other, author: otherAccount }

const postOf = ({ app, options, rules }: Run, staged: Staging.Resolved, author: AccountId): ImportPosts.EarlierPost => {
  const { at, data, id } = staged
  const post = JSON.parse(data) as Line<"post">
  const [text, spoiler] = [post.text?.toWellFormed() ?? "", post.spoiler_text?.toWellFormed() ?? ""]
  const parts = Result.getOrThrow(Records.partsOf(post, staged.groupAccount ?? undefined))
  const draft = {
    text,
    spoiler,
    sensitive: post.sensitive ?? spoiler !== "",
    visibility: staged.isInPrivateGroup ? Audience.storedWithMark : Audience.storedFor(post.visibility ?? "public"),
    language: languageOf(post.language ?? "") ?? null,
    mentions: PostText.namesOf({ text, parts }, options.host),
    replyTo: null,
    repostOf: null,
    app: app.client
  }
  // Only public posts enter feeds.
  const inheritsVisibility = post.visibility === undefined && post.group === undefined &&
    (post.feeds ?? []).length === 0
  return {
    externalId: id!,
    author,
    at,
    parent: referenceOf(staged),
    inheritsVisibility,
    isComment: post.visibility === "comment" || (inheritsVisibility && rules.hasAudiences),
    ...post.pictures !== undefined && { pictures: post.pictures },
    draft: PartsBlob.attach(draft, parts)
  }
}

/** Undefined for a post whose author or group is gone. */
export const postsOf = (run: Run, batch: ReadonlyArray<Staging.Resolved>) =>
  batch.map((staged) =>
    staged.account === null || (staged.group && !staged.groupAccount) ? undefined : postOf(run, staged, staged.account)
  )
