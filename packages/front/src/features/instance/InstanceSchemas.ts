/** Describes the entities of InstanceJson.ts, and the server's settings. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as Options from "@rookery/domain/instance/Options"
import { Schema } from "effect"
import type { Reader } from "../../http/input/Input.ts"
import { recordOf } from "../../http/json/Records.ts"
import {
  about,
  Anything,
  Count,
  each,
  entity,
  Flag,
  Html,
  list,
  Null,
  object,
  oneOf,
  optional,
  orNull,
  type Shape,
  Text,
  Url
} from "../../http/Output.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"

const counts = <Name extends string>(...names: ReadonlyArray<Name>) => each(names, Count)

const limits = () => ({
  accounts: object(counts(
    "max_featured_tags",
    "max_pinned_statuses",
    "max_profile_fields",
    "profile_field_name_limit",
    "profile_field_value_limit",
    "max_avatar_description_length",
    "max_header_description_length",
    "max_display_name_length",
    "max_note_length"
  )),
  statuses: object({
    ...counts("max_characters", "max_different_reactions", "max_media_attachments", "characters_reserved_per_url"),
    supported_mime_types: about(list(Text), "The values of a post's `content_type`"),
    reply_policies: list(Text)
  }),
  media_attachments: object({
    supported_mime_types: list(Text),
    ...counts("image_size_limit", "image_matrix_limit", "description_limit"),
    ...counts("video_size_limit", "video_frame_rate_limit", "video_matrix_limit"),
    file_kinds: about(list(oneOf(FileFormats.kinds)), "The kinds of other files that posts can have"),
    file_size_limit: about(Count, "In bytes; 0 if the server takes no such files")
  }),
  polls: object(counts("max_options", "max_characters_per_option", "min_expiration", "max_expiration"))
})

const common = () => ({
  title: Text,
  description: Text,
  version: about(Text, "The version of Mastodon's API, then that of Rookery"),
  languages: list(Text),
  rules: list(CommunitySchemas.Rule)
})

export const InstanceV1 = entity("InstanceV1", "The server, for older clients", () => ({
  ...common(),
  ...each(["uri", "short_description", "email"], Text),
  urls: object({ streaming_api: Url }),
  stats: object(counts("user_count", "status_count", "domain_count")),
  thumbnail: Url,
  ...each(["registrations", "approval_required", "invites_enabled"], Flag),
  configuration: object(limits()),
  contact_account: Null
}))

export const Instance = entity("Instance", "The server, its limits and its features", () => ({
  ...common(),
  domain: Text,
  source_url: Url,
  usage: object({ users: object(counts("active_month")) }),
  thumbnail: object({ url: Url, ...each(["blurhash", "versions", "description"], Null) }),
  icon: list(object({ src: Url, size: Text })),
  configuration: object({
    ...limits(),
    urls: object({
      streaming: Url,
      status: Null,
      about: Null,
      privacy_policy: orNull(Url),
      terms_of_service: orNull(Url)
    }),
    vapid: object({ public_key: Text }),
    translation: object({ enabled: Flag }),
    timelines_access: object(each(
      ["live_feeds", "hashtag_feeds", "trending_link_feeds"],
      object(each(["local", "remote"], oneOf(["public", "authenticated"])))
    )),
    limited_federation: Flag
  }),
  registrations: object({
    ...each(["enabled", "approval_required", "reason_required"], Flag),
    message: orNull(Html),
    min_age: Null,
    url: about(orNull(Url), "The sign-up page, if single sign-on is required")
  }),
  for_you: about(Flag, 'Whether the ranked timeline "For you" is on'),
  members_only: about(Flag, "Whether nothing is readable without a token"),
  demo: optional(Flag),
  demo_tour: optional(Text),
  api_versions: object(counts("mastodon")),
  contact: object({ email: Text, account: Null })
}))

export const NodeInfo = entity("NodeInfo", "The server, in the format NodeInfo 2.0", () => ({
  version: Text,
  software: object({ name: Text, version: Text }),
  protocols: list(Text),
  services: object(each(["inbound", "outbound"], list(Text))),
  usage: about(
    object({ users: object(each(["total", "activeMonth"], optional(Count))), localPosts: optional(Count) }),
    "A members-only server gives the counts only to members"
  ),
  openRegistrations: Flag,
  metadata: object({ nodeName: Text, upstream: object({ name: Text }) })
}))

export const OAuthMetadata = entity("OAuthMetadata", "The metadata of the OAuth server (RFC 8414)", () => ({
  ...each(["issuer", "service_documentation", "authorization_endpoint", "token_endpoint"], Url),
  ...each(["app_registration_endpoint", "revocation_endpoint", "userinfo_endpoint"], Url),
  ...each(["scopes_supported", "response_types_supported", "response_modes_supported"], list(Text)),
  ...each(
    ["code_challenge_methods_supported", "grant_types_supported", "token_endpoint_auth_methods_supported"],
    list(Text)
  )
}))

/** An option has the type of its default. */
const options = (wrap: (shape: Shape) => Shape) =>
  recordOf(Options.names, (name) => {
    const { doc, fallback, values } = Options.definitions[name]
    const word = values === undefined ? Text : oneOf(values)
    const byType: Readonly<Record<string, Shape>> = { boolean: Flag, number: Count, string: word, object: list(word) }
    return about(wrap(byType[typeof fallback] ?? Anything), doc)
  }) as { readonly [Name in Options.Name]: Shape<Options.Options[Name]> }

/** The options in a request. Their definitions check them, not a Schema. */
export const sentOptions: Reader = { schema: Schema.suspend(() => object(options(optional))) }

const texts = ["title", "description", "contact_email"] as const

export const ServerSettings = entity("ServerSettings", "What the owner can change while the server runs", () => ({
  ...each(texts, Text),
  ...options((shape) => shape),
  sign_up_limited: about(Flag, "Whether `REGISTRATIONS_OPEN` allows only `invitation` and `closed`"),
  backend_only: about(Flag, "Whether `BACKEND_ONLY` sets `members_only` and `sign_up`"),
  post_characters_fixed: about(Flag, "Whether `POST_TEXT_MAX` sets the length of posts"),
  file_megabytes_max: about(Count, "The highest `file_megabytes` that `MEDIA_MAX_BYTES` allows"),
  sends_mail: about(Flag, "Whether there is a mail server"),
  fixed_by: about(object(each(texts, orNull(Text))), "The environment variable that sets a value, or null")
}))

export const WebFinger = entity("WebFinger", "Where the pages of an account are (RFC 7033)", () => ({
  subject: Text,
  aliases: list(Url),
  links: list(object({ rel: Text, type: Text, href: Url }))
}))
