/** Describes accounts as the staff sees them, sanctions, and the log. */
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import {
  about,
  Count,
  each,
  entity,
  Flag,
  Id,
  list,
  Null,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time
} from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"

export const AdminAccount = entity("AdminAccount", "An account in Mastodon's admin API", () => ({
  id: Id,
  username: Text,
  domain: Null,
  created_at: Time,
  email: Text,
  ip: about(orNull(Text), "The address from which it signed up"),
  ips: list(object({ ip: Text, used_at: Time })),
  locale: Text,
  invite_request: about(orNull(Text), "Why the person wants to join"),
  role: AccountSchemas.Role,
  ...each(["confirmed", "approved", "disabled", "silenced", "suspended", "sensitized"], Flag),
  account: AccountSchemas.Account,
  invited_by_account_id: optional(Id),
  ...AccountSchemas.appIds()
}))

export const ModeratedAccount = entity("ModeratedAccount", "An account, for moderators", () => ({
  id: Id,
  username: Text,
  email: orNull(Text),
  confirmed: about(Flag, "False for a new account whose address is not confirmed yet"),
  created_at: Time,
  admin: Flag,
  role: AccountSchemas.Role,
  suspended_at: orNull(Time),
  open_reports: Count,
  account: about(AccountSchemas.Account, "It is complete, even if it is suspended")
}))

export const AccountWarning = entity("AccountWarning", "A sanction, as a notification has it", () => ({
  id: Id,
  action: oneOf(Sanctions.recordedKinds),
  text: Text,
  status_ids: list(Id),
  target_account: AccountSchemas.Account,
  appeal: orNull(object({ text: Text, state: oneOf(Sanctions.appealStates) })),
  created_at: Time
}))

export const Sanction = entity("Sanction", "A warning or a restriction of an account", () => ({
  ...AccountWarning.fields(),
  rules: about(list(Text), "The texts of the broken rules"),
  ends_at: orNull(Time),
  lifted_at: orNull(Time),
  active: Flag,
  posts: list(object({
    id: Id,
    created_at: Time,
    deleted: Flag,
    text: about(
      Text,
      "Only their author gets the text of posts that are not public. The staff gets the kept text of an open post that it has deleted"
    ),
    media_count: Count
  })),
  by: about(optional(orNull(Id)), "Only for the staff. Null for an operator"),
  by_username: about(optional(orNull(Text)), "Only for the staff"),
  reason: about(optional(Text), "Only for the staff: the reason that was written for the log"),
  report_id: about(optional(orNull(Id)), "Only for the staff: the cited report, or else the last report of its posts"),
  batch_id: about(optional(orNull(Id)), "Only for the staff: the batch that has imposed it")
}))

export const LogEntry = entity("LogEntry", "An action of the staff", () => ({
  id: Id,
  at: Time,
  by: about(orNull(Id), "Null for an operator at the terminal, for an app, and for the server itself"),
  action: Text,
  ...each(["account_id", "post_id", "report_id"], orNull(Id)),
  by_app: about(orNull(Text), "The name of the app that has acted with its server key"),
  ...each(["by_username", "account_username"], about(orNull(Text), "Null if there is no such account any more")),
  subject: Text,
  reason: Text
}))
