/** Renders the server's description of itself. */
import * as Limits from "@rookery/domain/Limits"
import { policies } from "@rookery/domain/posts/Policies"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { WeekActivity } from "@rookery/store/accounts/AccountStore"
import { hostOf } from "../../http/Addresses.ts"
import { type FrontSettings, optionsOf } from "../../Settings.ts"
import { pngHeaderPath } from "../accounts/AccountJson.ts"
import * as Documents from "../community/Documents.ts"
import * as Rules from "../community/Rules.ts"
import * as Theme from "../community/Theme.ts"
import * as AcceptedFiles from "../files/AcceptedFiles.ts"
import { mimeTypes } from "../media/pictures/Picture.ts"
import * as FormatInput from "../posts/formatting/FormatInput.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import { modeOf } from "../signUp/Joining.ts"
import * as Formats from "../video/Formats.ts"

export interface Totals {
  readonly accounts: number
  readonly posts: number
  readonly activeMonth: number
}

const startedAt = new Date().toISOString()

/** The version string. Clients detect features by its first number. */
const versionOf = (settings: FrontSettings): string => `4.5.0 (compatible; Rookery ${settings.version})`

/** The contact address. Every host has a postmaster, so that is the default. */
export const contactOf = (settings: FrontSettings): string =>
  settings.contactEmail === "" ? `postmaster@${new URL(settings.publicUrl).hostname}` : settings.contactEmail

const thumbnailOf = (settings: FrontSettings): string =>
  Theme.thumbnailOf(settings) ?? settings.publicUrl + pngHeaderPath

const streamingUrl = (settings: FrontSettings): string => settings.publicUrl.replace(/^http/, "ws")

/** The limits that clients read. */
const configuration = (settings: FrontSettings) => ({
  accounts: {
    max_featured_tags: Limits.featuredTagsMax,
    max_pinned_statuses: Limits.pinsMax,
    max_profile_fields: Limits.profileFieldsMax,
    profile_field_name_limit: Limits.profileFieldCharactersMax,
    profile_field_value_limit: Limits.profileFieldCharactersMax,
    max_avatar_description_length: Limits.mediaDescriptionMax,
    max_header_description_length: Limits.mediaDescriptionMax,
    max_display_name_length: Limits.displayNameMax,
    max_note_length: Limits.noteMax
  },
  statuses: {
    max_characters: settings.postCharactersMax,
    supported_mime_types: FormatInput.announced(settings),
    max_different_reactions: Reactions.kindsMax,
    max_media_attachments: Limits.mediaPerPostMax,
    reply_policies: policies,
    characters_reserved_per_url: TextLength.charactersPerUrl
  },
  media_attachments: {
    supported_mime_types: [
      ...mimeTypes,
      ...Formats.announced(settings).mimeTypes,
      ...AcceptedFiles.announced(settings).mimeTypes
    ],
    image_size_limit: settings.limits.uploadBytesMax,
    image_matrix_limit: settings.limits.picturePixelsMax,
    ...Formats.announced(settings).limits,
    ...AcceptedFiles.announced(settings).limits,
    description_limit: Limits.mediaDescriptionMax
  },
  polls: {
    max_options: Limits.pollOptionsMax,
    max_characters_per_option: Limits.pollOptionCharactersMax,
    min_expiration: Limits.pollSecondsMin,
    max_expiration: Limits.pollSecondsMax
  }
})

const needsApproval = (settings: FrontSettings, isHeld: boolean): boolean =>
  modeOf(settings) === "approval" || (modeOf(settings) === "open" && isHeld)

export const v1 = (settings: FrontSettings, totals: Totals, isHeld = false) => ({
  uri: hostOf(settings.publicUrl),
  title: settings.title,
  short_description: settings.description,
  description: settings.description,
  email: contactOf(settings),
  version: versionOf(settings),
  urls: { streaming_api: streamingUrl(settings) },
  stats: { user_count: totals.accounts, status_count: totals.posts, domain_count: 0 },
  thumbnail: thumbnailOf(settings),
  languages: ["en"],
  registrations: settings.registrationsOpen,
  approval_required: needsApproval(settings, isHeld),
  invites_enabled: modeOf(settings) !== "closed" && optionsOf(settings).invitations_by === "member",
  configuration: configuration(settings),
  contact_account: null,
  rules: Rules.inForce(settings).map(Rules.entity)
})

const timelinesAccess = (isMembersOnly: boolean) => {
  const access = isMembersOnly ? "authenticated" : "public"
  const both = { local: access, remote: access } as const
  return { live_feeds: both, hashtag_feeds: both, trending_link_feeds: both }
}

/** `signUpUrl` is the page to which apps must send people, in place of their own form. */
export const v2 = (settings: FrontSettings, totals: Totals, isHeld: boolean, signUpUrl: string | null) => ({
  domain: hostOf(settings.publicUrl),
  title: settings.title,
  version: versionOf(settings),
  source_url: settings.publicUrl,
  description: settings.description,
  usage: { users: { active_month: totals.activeMonth } },
  thumbnail: { url: thumbnailOf(settings), blurhash: null, versions: null, description: null },
  icon: Theme.iconsOf(settings).map(({ sizes, src }) => ({ src: settings.publicUrl + src, size: sizes })),
  languages: ["en"],
  configuration: {
    ...configuration(settings),
    urls: {
      streaming: streamingUrl(settings),
      status: null,
      about: null,
      privacy_policy: Documents.urlsOf(settings).privacy,
      terms_of_service: Documents.urlsOf(settings).terms
    },
    vapid: { public_key: settings.vapidKey?.() ?? "" },
    translation: { enabled: false },
    timelines_access: timelinesAccess(optionsOf(settings).members_only),
    limited_federation: true
  },
  registrations: {
    enabled: settings.registrationsOpen,
    approval_required: needsApproval(settings, isHeld),
    reason_required: false,
    message: modeOf(settings) === "invitation" ? "<p>You need an invitation to sign up here.</p>" : null,
    min_age: null,
    url: signUpUrl
  },
  for_you: optionsOf(settings).for_you,
  members_only: optionsOf(settings).members_only,
  ...(settings.demoLogins === undefined ? {} : { demo: true }),
  ...(settings.demoTour === undefined ? {} : { demo_tour: settings.demoTour }),
  api_versions: { mastodon: 7 },
  contact: { email: contactOf(settings), account: null },
  rules: Rules.inForce(settings).map(Rules.entity)
})

/** The activity of each week. All values are texts, as in Mastodon; times are in seconds since 1970. */
export const activity = (weeks: ReadonlyArray<WeekActivity>) =>
  weeks.map(({ logins, posts, registrations, week }) => ({
    week: String(week / 1_000),
    statuses: String(posts),
    logins: String(logins),
    registrations: String(registrations)
  }))

/**
 * The about page. If there is none, it repeats the short description, and its date is that of the owner's last change,
 * or else the start of this process.
 */
export const extendedDescription = (settings: FrontSettings, changedAt?: number) => {
  const about = Documents.find(settings, "about")
  return about !== undefined ? Documents.entity(about) : {
    updated_at: changedAt === undefined ? startedAt : new Date(changedAt).toISOString(),
    content: TextHtml.toHtml(settings.description)
  }
}

/** Without `totals`, it has no counts. */
export const nodeinfo = (settings: FrontSettings, totals: Totals | undefined) => ({
  version: "2.0",
  software: { name: "rookery", version: settings.version },
  protocols: [],
  services: { outbound: [], inbound: [] },
  usage: { users: { total: totals?.accounts, activeMonth: totals?.activeMonth }, localPosts: totals?.posts },
  openRegistrations: settings.registrationsOpen,
  metadata: { nodeName: settings.title, upstream: { name: "mastodon" } }
})
