/** Describes the entity of CardJson.ts, and trending links. */
import { about, Count, each, entity, list, object, oneOf, orNull, Text, Url } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"

export const PreviewCard = entity("PreviewCard", "The preview of a link", () => ({
  url: Url,
  title: Text,
  description: Text,
  language: orNull(Text),
  type: oneOf(["link"]),
  ...each(["author_name", "author_url", "provider_name", "provider_url"], Text),
  ...each(["html", "embed_url"], about(Text, "Always empty")),
  width: Count,
  height: Count,
  image: orNull(Url),
  image_description: Text,
  blurhash: orNull(Text),
  published_at: orNull(Text),
  authors: list(object({ name: Text, url: Text, account: orNull(AccountSchemas.Account) }))
}))

export const TrendingLink = entity("TrendingLink", "A link that many people share", () => ({
  ...PreviewCard.fields(),
  history: list(HashtagSchemas.UsageDay)
}))
