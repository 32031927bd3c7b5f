/** Texts about lists and followed hashtags. */
import { counted } from "../Grammar.ts"

export const lists = {
  hint: "A list is a separate timeline of the people you choose.",
  empty: "You have no lists yet",
  create: "New list",
  name: "Name",
  namePlaceholder: "Friends, News, Birds…",
  edit: "Edit list",
  settings: "Settings",
  members: "People",
  memberCount: counted("en", { one: "# person", other: "# people" }),
  replies: "Replies to show",
  repliesPolicy: { list: "Replies to people in the list", followed: "Replies to people you follow", none: "None" },
  exclusive: "Hide these posts from Home",
  exclusiveHint: "Posts by people in this list appear only here.",
  remove: "Delete list",
  removeSure: "Delete this list? You’ll still follow the people in it.",
  removed: (title: string) => `Deleted ${title}`,
  noPosts: "No posts yet",
  noPostsHint: "Posts by the people in this list appear here.",
  noMembers: "No one is in this list yet",
  addPeople: "Add people",
  find: "Search for people to add",
  add: "Add",
  takeOut: "Remove",

  tags: "Followed hashtags",
  tagsHint: "Posts with these hashtags appear in Home.",
  tagsEmpty: "You don’t follow any hashtags yet",
  tagsEmptyHint: "Open a hashtag and press Follow to see its posts in Home.",
  explore: "Explore"
}
