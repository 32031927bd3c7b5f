/** Describes invitations, applications, addresses and blocks. */
import { problems } from "@rookery/domain/signUp/PersonalInvitations"
import { severities } from "@rookery/domain/signUp/SignUp"
import {
  about,
  Count,
  entity,
  Flag,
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
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"

export const Invitation = entity("Invitation", "A link with which people can sign up", () => ({
  id: Id,
  code: Text,
  url: Url,
  note: Text,
  state: about(
    oneOf(["valid", "revoked", "expired", "used_up", "suspended"]),
    "`suspended` while its maker is suspended or frozen. A join link also while its group is suspended or deleted, or its maker does not moderate it"
  ),
  group_ids: about(list(Id), "The groups that people join with it"),
  join_link: about(Flag, "Whether it is the join link of its group"),
  uses: Count,
  max_uses: orNull(Count),
  created_at: Time,
  expires_at: orNull(Time),
  account_id: about(Id, "Of its maker"),
  username: about(orNull(Text), "Null until the maker's account has arrived from another datacenter")
}))

export const PersonalInvitation = entity("PersonalInvitation", "An invitation for one person", () => ({
  id: Id,
  email: Text,
  name: Text,
  group_ids: list(Id),
  accepted_by: optional(object({
    id: Id,
    username: Text,
    other_address: about(Flag, "No account has the invited address, so this may be somebody else")
  })),
  state: oneOf(["valid", "revoked", "expired", "used_up", "suspended"]),
  url: about(orNull(Url), "Only while it is valid, and if no mail with it was or will be delivered"),
  undelivered: about(Flag, "The server sends mail, but could not deliver this valid one. Pass `url` on"),
  created_at: Time,
  expires_at: Time
}))

export const InviteeReport = entity("InviteeReport", "What inviting a list of people does", () => ({
  sends_mail: about(Flag, "If not, the links must be passed on"),
  left_today: about(Count, "How many more people can be invited now"),
  people: about(
    list(object({
      email: Text,
      name: Text,
      groups: list(object({
        id: Id,
        username: Text,
        display_name: Text,
        moderated: about(Flag, "If the caller does not moderate it, inviting to it is logged")
      })),
      groups_ignored: about(Flag, "The row names a group that the earlier invitation lacks, and does not get"),
      member: about(
        orNull(object({ id: Id, username: Text, refused: about(Flag, "They cannot be invited to one of the groups") })),
        "With `invite_members`, the account of a row with groups. `groups` has those to which it is invited"
      ),
      problem: about(orNull(oneOf(problems)), "Why this row gets no new invitation"),
      problem_group: about(orNull(Text), "The group that the problem is about"),
      invitation: about(orNull(PersonalInvitation), "The new one, or with the problem `invited` the earlier one")
    })),
    "In the order of the request"
  )
}))

export const Applicant = entity("Applicant", "An account that waits for approval", () => ({
  id: Id,
  username: Text,
  email: orNull(Text),
  confirmed: Flag,
  reason: orNull(Text),
  ip: orNull(Text),
  created_at: Time
}))

export const OwnAddress = entity("OwnAddress", "The caller's e-mail address", () => ({
  email: orNull(Text),
  unconfirmed_email: about(orNull(Text), "A new address that waits for its confirmation")
}))

export const EmailDomainBlock = entity("EmailDomainBlock", "A mail domain whose addresses cannot sign up", () => ({
  id: Id,
  domain: Text,
  created_at: Time,
  allow_with_approval: Flag,
  history: list(HashtagSchemas.UsageDay)
}))

export const CanonicalEmailBlock = entity(
  "CanonicalEmailBlock",
  "An address that cannot sign up, in any spelling",
  () => ({
    id: Id,
    canonical_email_hash: Text
  })
)

export const IpBlock = entity("IpBlock", "A network whose access is restricted", () => ({
  id: Id,
  ip: Text,
  severity: oneOf(severities),
  comment: Text,
  created_at: Time,
  expires_at: orNull(Time)
}))
