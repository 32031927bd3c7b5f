/** Renders accounts as JSON entities of the client API. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Groups from "@rookery/domain/groups/Groups"
import * as PastIds from "@rookery/domain/ids/PastIds"
import { stillKeyOf } from "@rookery/domain/media/Media"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { type Addresses, hostOf } from "../../http/Addresses.ts"
import * as Emoji from "../community/Emoji.ts"
import { urlOf } from "../media/MediaJson.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import * as DefaultAvatar from "./DefaultAvatar.ts"
import * as Directions from "./Directions.ts"

export const profileUrl = TextHtml.profileUrl

export const actorUri = (publicUrl: string, username: string): string => `${publicUrl}/users/${username}`

/** Earlier versions gave everybody this avatar, and clients may have stored its address. */
export const avatarPath = "/avatars/missing.svg"
export const headerPath = "/headers/missing.svg"
/** The default header for phone apps. They show no SVG, and recognise a default by this file name. */
export const pngHeaderPath = "/headers/missing.png"

const dayOf = (millis: number): string => new Date(millis).toISOString().slice(0, 10)

/** URLs of a person's avatar and header, and of their still versions. Null for a picture that is not set. */
const picturesOf = ({ avatar, header }: AccountRow, addresses: Addresses) => ({
  avatar: avatar === null ? null : urlOf(avatar, addresses),
  avatar_static: avatar === null ? null : urlOf(stillKeyOf(avatar, "avatar"), addresses),
  header: header === null ? null : urlOf(header, addresses),
  header_static: header === null ? null : urlOf(stillKeyOf(header, "header"), addresses)
})

/** Hides everything about a suspended account except its name. */
const blank = ({ custom: _custom, ...row }: AccountRow): AccountRow => ({
  ...row,
  displayName: "",
  note: "",
  locked: false,
  bot: false,
  admin: false,
  role: null,
  discoverable: false,
  fields: [],
  named: [],
  avatar: null,
  header: null,
  avatarDescription: "",
  headerDescription: "",
  followers: 0,
  following: 0,
  statuses: 0,
  lastStatusAt: null
})

/** The existing accounts that a profile's texts mention. These mentions become links. */
const namesOf = ({ named }: AccountRow, publicUrl: string): TextHtml.Names => ({
  publicUrl,
  host: hostOf(publicUrl),
  people: new Map(named.map((username) => [username.toLowerCase(), username]))
})

const textsOf = ({ displayName, fields, note }: AccountRow): ReadonlyArray<string> => [
  displayName,
  note,
  ...fields.flatMap(({ name, value }) => [name, value])
]

/** Mastodon's permission bits. `administrator` includes all others. */
const may = { administrator: 0x1, viewAuditLog: 0x4, manageReports: 0x10, manageUsers: 0x400 }

const roles: Readonly<
  Record<Roles.Role, { readonly id: string; readonly name: string; readonly permissions: number }>
> = {
  none: { id: "-99", name: "", permissions: 0 },
  moderator: { id: "1", name: "Moderator", permissions: may.viewAuditLog | may.manageReports | may.manageUsers },
  admin: { id: "3", name: "Admin", permissions: may.administrator },
  owner: { id: "4", name: "Owner", permissions: may.administrator }
}

export const roleIdOf = (role: Roles.Role): string => roles[role].id

/** The `Role` entity. */
export const roleOf = (row: AccountRow) => {
  const role = Roles.of(row)
  const { id, name, permissions } = roles[role]
  return { id, name, permissions: String(permissions), color: "", highlighted: role !== "none" }
}

/** The roles that everybody sees on a profile. */
const badgesOf = (row: AccountRow) => {
  const { color, highlighted, id, name } = roleOf(row)
  return highlighted ? [{ id, name, color }] : []
}

/** Settings that have the same names when clients read and change them. */
const settingsOf = (row: AccountRow) => ({
  discoverable: row.discoverable,
  indexable: row.indexable,
  hide_collections: row.hideCollections,
  show_media: row.showMedia,
  show_media_replies: row.showMediaReplies,
  show_featured: row.showFeatured,
  avatar_description: row.avatarDescription,
  header_description: row.headerDescription
})

/**
 * The `Account` entity as an object, for answers that contain an account once. It hides the details of a suspended
 * account.
 */
export const entity = (
  row: AccountRow,
  addresses: Addresses
): ReturnType<typeof whole> & { readonly suspended?: true } =>
  row.disabledAt === null ? whole(row, addresses) : { ...whole(blank(row), addresses), suspended: true }

/** The complete `Account` entity. For a suspended account, only moderators may see it. */
export const whole = (row: AccountRow, addresses: Addresses) => {
  const { publicUrl } = addresses
  const pictures = picturesOf(row, addresses)
  const names = namesOf(row, publicUrl)
  return {
    id: String(row.id),
    username: row.username,
    acct: row.username,
    display_name: Directions.closed(row.displayName),
    locked: row.locked,
    bot: row.bot,
    group: !Groups.isPerson(row),
    ...settingsOf(row),
    noindex: !row.indexable,
    created_at: new Date(PastIds.millisOf(row.id)).toISOString(),
    note: TextHtml.toHtml(row.note, names),
    url: profileUrl(publicUrl, row.username),
    uri: actorUri(publicUrl, row.username),
    avatar: pictures.avatar ?? publicUrl + DefaultAvatar.pathOf(row.id),
    avatar_static: pictures.avatar_static ?? publicUrl + DefaultAvatar.pathOf(row.id),
    header: pictures.header ?? publicUrl + headerPath,
    header_static: pictures.header_static ?? publicUrl + headerPath,
    followers_count: row.followers,
    following_count: row.following,
    statuses_count: row.statuses,
    last_status_at: row.lastStatusAt === null ? null : dayOf(row.lastStatusAt),
    moved: null,
    ...(row.limited === true ? { limited: true } : {}),
    roles: badgesOf(row),
    emojis: Emoji.of(addresses, row, textsOf),
    fields: row.fields.map(({ name, value }) => ({ name, value: TextHtml.linkify(value, names), verified_at: null })),
    // Last, since `withStatuses` looks for the first place of its keys.
    ...row.custom !== undefined && { custom: CustomFields.valueOf(row.custom) }
  }
}

/**
 * Replaces the number of posts and the day of the last one in the JSON of an `Account` entity. No text in it can look
 * like these keys, since its quotes are escaped.
 */
export const withStatuses = (json: string, statuses: number, lastStatusAt: number): string => {
  const from = json.indexOf('"statuses_count":')
  const counts = `"statuses_count":${statuses},"last_status_at":"${dayOf(lastStatusAt)}"`
  // `join` makes one flat string. A concatenation would keep the old one in memory.
  return [json.slice(0, from), counts, json.slice(json.indexOf(',"moved":', from))].join("")
}

/** The `Account` entity for one viewer. People see their private groups among their follows, so they count for them. */
export const entityFor = (viewer: bigint | undefined, row: AccountRow, addresses: Addresses) =>
  entity(viewer === row.id ? { ...row, following: row.following + (row.privateGroups ?? 0) } : row, addresses)

/** Profile fields as the person wrote them, without HTML. */
const rawFields = (row: AccountRow) => row.fields.map(({ name, value }) => ({ name, value, verified_at: null }))

/** The `CredentialAccount` entity: a person's own account, with the number of follow requests. */
export const credentials = (row: AccountRow, addresses: Addresses, followRequests: number) => ({
  ...entityFor(row.id, row, addresses),
  source: {
    privacy: row.defaultPrivacy,
    sensitive: row.defaultSensitive,
    language: row.defaultLanguage,
    quote_policy: row.defaultQuotePolicy ?? "public",
    replies_as_comments: row.repliesAsComments === true,
    note: row.note,
    fields: rawFields(row),
    follow_requests_count: followRequests,
    hide_collections: row.hideCollections,
    discoverable: row.discoverable,
    indexable: row.indexable,
    attribution_domains: row.attributionDomains
  },
  role: roleOf(row)
})

/** The `Profile` entity: the editable fields, as the person wrote them. Pictures that are not set are null. */
export const profile = (row: AccountRow, addresses: Addresses) => ({
  id: String(row.id),
  display_name: row.displayName,
  note: row.note,
  fields: rawFields(row),
  locked: row.locked,
  bot: row.bot,
  ...settingsOf(row),
  ...picturesOf(row, addresses),
  attribution_domains: row.attributionDomains
})

/** The `Preferences` entity. */
export const preferences = (row: AccountRow) => ({
  "posting:default:visibility": row.defaultPrivacy,
  "posting:default:sensitive": row.defaultSensitive,
  "posting:default:language": row.defaultLanguage,
  "posting:default:quote_policy": row.defaultQuotePolicy ?? "public",
  // Mastodon's documentation spells it this way.
  "posting:default:quoted_policy": row.defaultQuotePolicy ?? "public",
  "reading:expand:media": "default",
  "reading:expand:spoilers": false
})
