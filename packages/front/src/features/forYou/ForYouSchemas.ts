/** Describes the answers about "For you". */
import { sources } from "@rookery/domain/forYou/Score"
import {
  about,
  Count,
  Decimal,
  each,
  entity,
  Flag,
  Id,
  list,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time
} from "../../http/Output.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

const source = () => ({
  source: oneOf([...sources, "common_list"]),
  hashtag: optional(Text),
  action: about(optional(orNull(oneOf(["like", "repost", "reply"]))), "What `account` did"),
  account: optional(
    object({
      id: Id,
      username: Text,
      display_name: Text,
      external_id: optional(Text),
      emojis: optional(list(CommunitySchemas.CustomEmoji))
    })
  )
})

export const RankedStatus = entity("RankedStatus", 'A post in "For you"', () => ({
  ...PostSchemas.Status.fields(),
  for_you: about(object({ ...source(), earlier: optional(Flag) }), "Its strongest source")
}))

export const RankExplanation = entity("RankExplanation", 'Why a post is in "For you", or why it is not', () => ({
  shown: Flag,
  reason: about(Text, "The strongest source, or an obstacle such as `seen`, `hidden` or `too_old`"),
  score: orNull(Decimal),
  show_less_factor: orNull(Decimal),
  sources: list(object({ ...source(), value: Decimal, weight: Decimal }))
}))

export const ForYouControls = entity("ForYouControls", 'What the caller wants in "For you"', () => ({
  strangers: about(Count, "The share of posts by people whom they do not follow, from 0 to 100"),
  languages: list(Text),
  show_less: about(list(Id), "The posts of which they want less")
}))

export const ForYouTuning = entity("ForYouTuning", 'What "For you" has learned, and how well it does', () => ({
  measured_at: orNull(Time),
  trials: about(Count, "The number of replayed engagements"),
  ...each(["hit_rate", "popularity_hit_rate"], about(orNull(Decimal), "From 0 to 1")),
  fade_minutes: Count,
  pace_minutes: orNull(Count),
  weights: list(object({ source: oneOf(sources), weight: Decimal, origin: oneOf(["default", "learned", "setting"]) }))
}))
