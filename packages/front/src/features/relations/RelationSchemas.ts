/** Describes relations between accounts. */
import { about, each, entity, Flag, Id, list, orNull, Text, Time } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"

export const Relationship = entity("Relationship", "How the caller and another account are related", () => ({
  id: about(Id, "Of the other account"),
  ...each(["following", "followed_by", "requested", "requested_by", "showing_reblogs", "notifying", "endorsed"], Flag),
  languages: about(orNull(list(Text)), "The languages in which the caller follows it. Null for all"),
  ...each(["blocking", "blocked_by", "domain_blocking", "muting", "muting_notifications"], Flag),
  muting_expires_at: orNull(Time),
  note: about(Text, "Only the caller sees it")
}))

export const MutedAccount = entity("MutedAccount", "An account that the caller mutes", () => ({
  ...AccountSchemas.Account.fields(),
  mute_expires_at: orNull(Time)
}))
