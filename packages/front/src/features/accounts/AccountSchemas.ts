/** Describes the entities of AccountJson.ts, and those about one's own account. */
import { visibilities } from "@rookery/domain/posts/Post"
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import {
  about,
  Anything,
  Count,
  Day,
  Digits,
  each,
  entity,
  Flag,
  Html,
  Id,
  list,
  map,
  Null,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time,
  type TypeOf,
  Url
} from "../../http/Output.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"

const Field = entity("Field", "A line of a profile's table", () => ({ name: Text, value: Text, verified_at: Null }))

const badge = () => ({ id: Id, name: Text, color: Text })

export const Role = entity("Role", "What an account may do as a member of the staff", () => ({
  ...badge(),
  permissions: about(Digits, "Mastodon's permission bits"),
  highlighted: Flag
}))

const settings = () => ({
  ...each(["locked", "bot", "discoverable", "indexable", "hide_collections"], Flag),
  ...each(["show_media", "show_media_replies", "show_featured"], Flag),
  avatar_description: Text,
  header_description: Text
})

const pictures = ["avatar", "avatar_static", "header", "header_static"] as const

/** For an account that an app has created. */
export const appIds = () => ({
  external_id: about(
    optional(Text),
    "The app's own id for the account. Only in private webhooks, and for a server key with `X-Rookery-External-Ids`"
  ),
  app_id: about(optional(Id), "Only in private webhooks: the app that has created the account")
})

export const Account = entity("Account", "A person, a bot or a group, as others see them", () => ({
  id: Id,
  username: Text,
  acct: about(Text, "The same as `username`, since Rookery does not federate"),
  display_name: Text,
  note: Html,
  url: about(Url, "The page of the profile"),
  uri: Url,
  ...each(pictures, Url),
  ...settings(),
  group: Flag,
  noindex: Flag,
  created_at: Time,
  ...each(["followers_count", "following_count", "statuses_count"], Count),
  last_status_at: orNull(Day),
  moved: Null,
  limited: about(optional(Flag), "True if the staff has limited it"),
  suspended: about(optional(Flag), "True if it is suspended. Its profile is then empty"),
  roles: list(object(badge())),
  emojis: list(CommunitySchemas.CustomEmoji),
  fields: list(Field),
  custom: about(optional(map(Anything)), "The custom fields that its app has set"),
  ...appIds()
}))

export type Account = TypeOf<typeof Account>

export const CredentialAccount = entity("CredentialAccount", "The caller's own account", () => ({
  ...Account.fields(),
  source: about(
    object({
      privacy: oneOf(visibilities),
      sensitive: Flag,
      language: orNull(Text),
      quote_policy: oneOf(quotePolicies),
      replies_as_comments: about(Flag, "Whether my followers-only replies become comments where they can"),
      note: Text,
      fields: list(Field),
      follow_requests_count: Count,
      ...each(["hide_collections", "discoverable", "indexable"], Flag),
      attribution_domains: list(Text)
    }),
    "The defaults for new posts, and the texts as they were typed"
  ),
  role: Role,
  safety_mode_ends_at: about(optional(Time), "Only while safety mode is on")
}))

export const Profile = entity("Profile", "What the caller can edit of their profile, as it was typed", () => ({
  id: Id,
  display_name: Text,
  note: Text,
  fields: list(Field),
  ...settings(),
  ...each(pictures, orNull(Url)),
  attribution_domains: list(Text)
}))

export const Preferences = entity("Preferences", "Defaults that all clients of an account share", () => ({
  "posting:default:visibility": oneOf(visibilities),
  "posting:default:sensitive": Flag,
  "posting:default:language": orNull(Text),
  ...each(["posting:default:quote_policy", "posting:default:quoted_policy"], oneOf(quotePolicies)),
  "reading:expand:media": Text,
  "reading:expand:spoilers": Flag
}))

export const Login = entity("Login", "An app or a browser that is logged in", () => ({
  id: Id,
  app: object({ name: Text, website: orNull(Text) }),
  device: about(orNull(Text), "A browser, such as `Firefox on Linux`"),
  created_at: Time,
  last_used_on: Day,
  current: about(Flag, "Whether it sent this request")
}))
