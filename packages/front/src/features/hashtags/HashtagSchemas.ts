/** Describes hashtags. */
import { about, Day, Digits, entity, Flag, Id, list, orNull, Text, Url } from "../../http/Output.ts"

export const UsageDay = entity("UsageDay", "How often something was used on one day", () => ({
  day: about(Digits, "Its start, in seconds since 1970"),
  uses: Digits,
  accounts: Digits
}))

export const Tag = entity("Tag", "A hashtag", () => ({
  id: about(Id, "Its normalised name"),
  name: Text,
  url: Url,
  history: list(UsageDay),
  following: Flag,
  featuring: Flag
}))

export const FeaturedTag = entity("FeaturedTag", "A hashtag on a profile", () => ({
  id: Id,
  name: Text,
  url: Url,
  statuses_count: Digits,
  last_status_at: orNull(Day)
}))
