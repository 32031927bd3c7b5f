/** Describes markers, and the explanation of the home timeline. */
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import { about, Count, each, entity, Flag, Id, optional, orNull, Text, Time } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"

const Marker = entity("Marker", "How far the caller has read", () => ({
  last_read_id: Id,
  version: Count,
  updated_at: Time
}))

export const Markers = entity("Markers", "Markers by timeline", () => each(markerTimelines, optional(Marker)))

export const HomeExplanation = entity(
  "HomeExplanation",
  "Why a post is in the home timeline, or why it is not",
  () => ({
    shown: Flag,
    reason: about(Text, "Such as `followed_account`, `muted` or `reply_to_stranger`"),
    account: about(orNull(AccountSchemas.Account), "Who wrote or reposted it"),
    hashtag: about(orNull(Text), "The followed hashtag that brings it"),
    feed: about(optional(Text), "The followed feed that brings it"),
    filter: about(orNull(Text), "The title of the filter that hides it")
  })
)
