/** Describes reports, and what belongs to them. */
import { categories } from "@rookery/domain/moderation/Moderation"
import { keywordActions } from "@rookery/domain/moderation/Reports"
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
} from "../../../http/Output.ts"
import * as AccountSchemas from "../../accounts/AccountSchemas.ts"
import * as CommunitySchemas from "../../community/CommunitySchemas.ts"
import * as PostSchemas from "../../posts/PostSchemas.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"

const outline = () => ({
  id: Id,
  action_taken: about(Flag, "Whether it is resolved"),
  action_taken_at: orNull(Time),
  category: oneOf(categories),
  comment: Text,
  forwarded: Flag,
  created_at: Time,
  status_ids: list(Id),
  rule_ids: orNull(list(Id)),
  collection_ids: Null
})

export const Report = entity("Report", "A complaint about an account", () => ({
  ...outline(),
  target_account: AccountSchemas.Account
}))

const ReportedStatus = entity(
  "ReportedStatus",
  "A post as it was reported, or as it is now if no copy is kept",
  () => ({
    ...PostSchemas.Status.fields(),
    earlier_versions: optional(list(object(PostSchemas.version()))),
    since_report: optional(orNull(oneOf(["edited", "deleted"])))
  })
)

export const content = () => ({
  ...outline(),
  updated_at: Time,
  automatic: about(Flag, "Whether a keyword rule made it"),
  rules: list(CommunitySchemas.Rule),
  statuses: list(ReportedStatus),
  evidence: about(
    orNull(object({ account: AccountSchemas.Account, days: Count, erased_at: orNull(Time) })),
    "The profile as it was reported, and how long the copies are kept. Null if nothing is kept"
  )
})

export const AdminReport = entity("AdminReport", "A report in Mastodon's admin API", () => ({
  ...content(),
  ...each(["account", "target_account"], ModerationSchemas.AdminAccount),
  ...each(["assigned_account", "action_taken_by_account"], orNull(ModerationSchemas.AdminAccount))
}))

export const ModeratedReport = entity("ModeratedReport", "A report, for moderators", () => ({
  ...content(),
  account: about(orNull(AccountSchemas.Account), "Who made it"),
  ...each(["target_account", "assigned_account"], orNull(AccountSchemas.Account)),
  resolved_by: orNull(Id),
  may_act: about(Flag, "Whether the caller's role is high enough")
}))

export const ReportNote = entity("ReportNote", "What a moderator has noted for others", () => ({
  id: Id,
  text: Text,
  created_at: Time,
  account: about(orNull(AccountSchemas.Account), "Null if the author was deleted")
}))

export const KeywordRule = entity(
  "KeywordRule",
  "A word or a phrase that gets posts reported, held or refused",
  () => ({
    id: Id,
    keyword: Text,
    whole_word: Flag,
    action: oneOf(keywordActions)
  })
)
