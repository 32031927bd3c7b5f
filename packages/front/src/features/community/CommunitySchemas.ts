/** Describes emoji, rules, documents and announcements. */
import {
  about,
  Anything,
  Count,
  Day,
  each,
  empty,
  entity,
  Flag,
  Html,
  Id,
  list,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time,
  Url
} from "../../http/Output.ts"

export const CustomEmoji = entity("CustomEmoji", "A picture that stands for `:shortcode:` in texts", () => ({
  shortcode: Text,
  url: Url,
  static_url: Url,
  visible_in_picker: Flag,
  category: orNull(Text)
}))

export const Rule = entity("Rule", "A rule of the server", () => ({
  id: Id,
  text: Text,
  hint: Text,
  translations: empty
}))

export const ServerText = entity("ServerText", "The about page, or the privacy policy", () => ({
  updated_at: Time,
  content: Html
}))

export const TermsOfService = entity("TermsOfService", "One version of the terms", () => ({
  effective_date: Day,
  effective: about(Flag, "Whether it applies today"),
  content: Html,
  succeeded_by: orNull(Day)
}))

export const DocumentVersion = entity("DocumentVersion", "One version of a document, for admins", () => ({
  effective_date: Day,
  text: about(Text, "Markdown"),
  ...ServerText.fields()
}))

export const Reaction = entity("Reaction", "An emoji, and how many people have reacted with it", () => ({
  name: about(Text, "The emoji, or the shortcode of a custom one"),
  count: Count,
  me: about(Flag, "Whether the caller is among them"),
  ...each(["url", "static_url"], about(optional(Url), "The picture of a custom emoji"))
}))

/** The keys of a notification or a webhook about a like. */
export const emojiOfLike = () => ({
  emoji: about(optional(Text), "The `name` of the like's reaction, as it is now. In a group, of the newest like"),
  emoji_url: about(optional(Url), "Its picture, if it is a custom emoji")
})

export const Announcement = entity("Announcement", "A message of the staff to all members", () => ({
  id: Id,
  content: Html,
  starts_at: orNull(Time),
  ends_at: orNull(Time),
  all_day: Flag,
  published_at: Time,
  updated_at: Time,
  read: about(optional(Flag), "Whether the caller has dismissed it"),
  ...each(["mentions", "statuses"], about(list(Anything), "Always empty")),
  tags: list(object({ name: Text, url: Url })),
  emojis: list(CustomEmoji),
  reactions: list(Reaction)
}))

export const AdminAnnouncement = entity("AdminAnnouncement", "An announcement with its source", () => ({
  ...Announcement.fields(),
  text: Text,
  content_type: oneOf(["text/plain", "text/markdown"])
}))

export const Logo = entity("Logo", "The server's logo", () => ({
  url: about(orNull(Url), "Its icon. Null for the default")
}))
