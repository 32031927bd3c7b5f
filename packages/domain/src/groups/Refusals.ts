/** Why a group refuses a post or a reaction. */
export const texts = {
  banned: "You are banned from this group",
  blocked: "A block stands between you and the author or the group of this post",
  notMember: "Only members can post in this group",
  onlyModerators: "Only moderators can start threads in this group",
  closed: "This group is suspended or was deleted"
} as const
