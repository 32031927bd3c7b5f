/** Describes found accounts and batches. */
import * as Batches from "@rookery/domain/moderation/Batches"
import { about, Count, entity, Flag, Id, list, object, oneOf, orNull, Text, Time } from "../../../http/Output.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"

export const FoundAccount = entity("FoundAccount", "An account in the staff's search", () => ({
  ...ModerationSchemas.AdminAccount.fields(),
  open_reports: Count,
  established: about(Flag, "Older than three days, vouched for, or on the staff. False for an applicant"),
  admitted: about(Flag, "Invited, approved, or created by the operator or an app"),
  owns_group: Flag,
  may_act: about(Flag, "Whether it is a person of a lower role than yours"),
  post: about(
    orNull(object({ id: Id, text: Text })),
    "The beginning of a recent open post, if possible one that matches"
  )
}))

export const AccountSelection = entity(
  "AccountSelection",
  "The found accounts on which you may act, without the staff",
  () => ({
    account_ids: list(Id),
    spared_ids: about(list(Id), "Established accounts and owners of groups. They are not in `account_ids`"),
    admitted_ids: about(
      list(Id),
      "The accounts of both lists that were invited, approved, or created by the operator or an app"
    ),
    more: about(Flag, `Whether more than the newest ${Batches.accountsMax} accounts match`)
  })
)

export const AccountBatch = entity("AccountBatch", "One decision about many accounts", () => ({
  id: Id,
  created_at: Time,
  created_by_username: orNull(Text),
  reason: about(Text, "Why the batch was made"),
  size: Count,
  action: about(oneOf([...Batches.firstActions, ...Batches.laterActions]), "The latest action"),
  by: about(Id, "Who chose that action"),
  by_username: orNull(Text),
  action_at: about(Time, "When that action was chosen"),
  action_reason: about(Text, "Why that action was chosen"),
  processed: about(Count, "The action is finished when this equals `size`"),
  changed: about(Count, "The accounts that the action has not skipped"),
  next_actions: about(list(oneOf(Batches.laterActions)), "The actions with which you could still change an account")
}))

export const RejectedApplicant = entity("RejectedApplicant", "Somebody whom a batch has rejected", () => ({
  id: about(Id, "Of the deleted account"),
  username: Text,
  email: orNull(Text),
  reason: about(Text, "Why the person wanted to join")
}))
