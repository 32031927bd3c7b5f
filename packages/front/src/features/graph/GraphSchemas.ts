/** Describes suggestions. */
import { about, Count, entity, list, oneOf, Text } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"

export const Suggestion = entity("Suggestion", "An account that the caller may want to follow", () => ({
  account: AccountSchemas.Account,
  source: oneOf(["staff", "global"]),
  sources: about(list(Text), "Reasons, such as `friends_of_friends`")
}))

export const ExplainedSuggestion = entity("ExplainedSuggestion", "A suggestion, with the people behind it", () => ({
  account: AccountSchemas.Account,
  reason: about(
    oneOf(["featured", "friends", "similar", "tags", "popular"]),
    "The owner's choice, the people in `followed_by`, people who follow the same accounts, followed hashtags, or its followers"
  ),
  count: about(Count, "How many people whom the caller follows also follow it"),
  followed_by: about(list(AccountSchemas.Account), "Up to three of them")
}))
