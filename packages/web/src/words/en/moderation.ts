/** Texts for moderators. */
import { counted } from "../Grammar.ts"

export const moderation = {
  title: "Moderation",
  notAllowed: "Only moderators can see this page",
  show: { open: "Reports", resolved: "Resolved", people: "People", log: "Log" },
  noOpen: "No open reports",
  noOpenHint: "New reports will appear here.",
  noResolved: "No resolved reports yet",
  reportAbout: (name: string) => `Report about ${name}`,
  deletedAccount: "A deleted account",
  reportedBy: (name: string) => `Reported by ${name}`,
  categories: { spam: "Spam", legal: "Legal", other: "Other", violation: "Against the rules" },
  posts: counted("en", { one: "# post", other: "# posts" }),
  reportedPosts: "Reported posts",
  noPosts: "This report includes no posts, or they have been deleted.",
  open: "Open",
  resolved: "Resolved",
  resolve: "Resolve",
  reopen: "Reopen",
  suspend: "Suspend",
  suspendHint:
    "This person won’t be able to log in, and their profile and posts will be hidden. You can undo this at any time.",
  unsuspend: "Unsuspend",
  unsuspendHint: "Their profile and posts will be visible again.",
  suspended: "Suspended",
  deletePost: "Delete post",
  deletePostHint: "The post and its reposts will be deleted. This can’t be undone.",
  reason: "Reason (saved in the log)",
  openReports: counted("en", { one: "# open report", other: "# open reports" }),
  about: "Account",
  email: "E-mail",
  joined: "Joined",
  suspendedSince: "Suspended since",
  find: "Search by username",
  onlySuspended: "Suspended only",
  noPeople: "No accounts found",
  person: "View account",
  noLog: "No actions yet",
  terminal: "An operator (command line)",
  log: {
    suspend: (who: string) => `${who} suspended`,
    unsuspend: (who: string) => `${who} unsuspended`,
    delete_post: (who: string) => `${who} deleted a post by`,
    resolve: (who: string) => `${who} resolved a report about`,
    reopen: (who: string) => `${who} reopened a report about`
  }
}
