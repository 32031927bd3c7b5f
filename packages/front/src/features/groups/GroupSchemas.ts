/** Describes groups, their members and their reports. */
import * as Groups from "@rookery/domain/groups/Groups"
import { categories } from "@rookery/domain/moderation/Moderation"
import { about, Count, entity, Flag, Id, list, object, oneOf, optional, orNull, Text, Time } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

export const Group = entity("Group", "The account of a group. Its followers are its members", () => ({
  ...AccountSchemas.Account.fields(),
  visibility: oneOf(Groups.visibilities),
  joining: oneOf(Groups.joinings),
  posting: about(oneOf(Groups.postings), "Who may start threads"),
  rules: Text,
  note_source: about(Text, "The description as it was typed"),
  membership: about(
    orNull(object({
      state: oneOf(["member", "requested", "invited", "banned", "none"]),
      role: orNull(oneOf(Groups.roles)),
      stand_in: about(optional(Flag), "True if the role ends when a suspended or frozen owner is back"),
      home: about(Flag, "Whether the group's posts are in the home timeline"),
      notify: about(Flag, "Whether new posts notify"),
      unread_count: about(
        Count,
        `Posts of others after \`last_read_id\` or since joining, at most ${Groups.unreadMax}`
      ),
      last_read_id: orNull(Id),
      last_status_id: about(orNull(Id), "The newest post. Only for members"),
      important_status_ids: about(optional(list(Id)), "The important posts, if there are any. Only for members")
    })),
    "What the caller is to the group. Null without a token"
  )
}))

export const GroupMember = entity("GroupMember", "A member of a group", () => ({
  ...AccountSchemas.Account.fields(),
  group_role: oneOf(Groups.roles)
}))

export const ImportantPosts = entity("ImportantPosts", "The important posts of a group, the last marked first", () => ({
  important: list(object({
    status_id: Id,
    marked_at: Time,
    acknowledged: about(Flag, "By the caller. Always true for those who wrote or marked the post")
  })),
  statuses: list(PostSchemas.Status)
}))

export const WaitingMembers = entity("WaitingMembers", "Who has not acknowledged an important post", () => ({
  asked_count: about(Count, "The present members, without suspended ones and those who wrote or marked the post"),
  waiting_count: about(Count, "Those of them who have not acknowledged it"),
  accounts: about(list(AccountSchemas.Account), "One page of the latter, the newest account first")
}))

export const GroupReport = entity(
  "GroupReport",
  "A report about posts of a group. It does not name its sender",
  () => ({
    id: Id,
    category: oneOf(categories),
    comment: Text,
    created_at: Time,
    target_account: orNull(AccountSchemas.Account),
    statuses: about(list(PostSchemas.Status), "Those that still exist")
  })
)
