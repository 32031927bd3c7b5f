/** Texts about the handling of reports, and keyword rules. */
export const reports = {
  newReport: (name: string) => `New report about ${name}`,
  signedUp: (who: string, _count: number) => `${who} signed up`,
  appealed: (name: string) => `${name} has appealed against a decision`,
  warned: "You have a message from the moderators about your account",
  decided: (name: string) => `A moderator has decided on your report about ${name}`,
  readByStaff: "The server’s moderators read your comment and see your name. The person you report sees neither.",
  readInGroup: "The group’s moderators read it too, without your name, unless the report is about them.",
  willHear: "You’ll get a notification when it’s decided.",
  breaksRules: "It breaks the server’s rules",
  whichRules: "Which rules?",
  rules: "Rules",
  category: "Category",
  change: "Change category",
  flagged: "Flagged by a keyword rule",
  assignedTo: (name: string) => `Assigned to ${name}`,
  assign: "Assign to me",
  unassign: "Unassign",
  onlyMine: "Assigned to me",
  select: (name: string) => `Select the report about ${name}`,
  selectAll: "Select all",
  resolveSelected: (count: number) => `Resolve selected (${count})`,
  higherRole: "This report is about someone with a higher role, so you can’t act on it.",
  notes: "Notes",
  newNote: "Note for other moderators",
  addNote: "Add note",
  remove: "Remove",
  profile: "Profile when reported",
  deleted: "Deleted since",
  edited: "Edited since",
  earlier: "Earlier versions",
  openPost: "Open the post",
  keptFor: (days: number) =>
    `Only moderators see this copy. It will be erased ${days} ${
      days === 1 ? "day" : "days"
    } after the report is resolved.`,
  keptUntil: (day: string) => `Only moderators see this copy. It will be erased on ${day}.`,
  notKept: "No copy is kept. You see what exists today.",
  keywordsAbout:
    "New and edited posts are checked for these keywords. Direct messages and private groups are never read.",
  keyword: "Keyword or phrase",
  wholeWord: "Whole word only",
  keywordAction: "What happens to a post with it",
  keywordActions: {
    flag: { title: "Flag", hint: "The post appears and becomes a report. Its author isn’t told." },
    hold: { title: "Hold", hint: "The post appears only after a moderator approves it. An edit is refused." },
    refuse: { title: "Refuse", hint: "The post isn’t accepted, and its author is shown the keyword." }
  },
  addKeyword: "Add keyword",
  noKeywords: "No keywords yet",
  held: {
    empty: "No posts are waiting",
    keywords: "Held for:",
    parent: "The post it replies to",
    quoted: "The post it quotes",
    approve: "Approve",
    approveHint: "The post is published as you see it, now or at its scheduled time.",
    reject: "Reject",
    rejectHint: "The author is told that the post was rejected. Only the staff sees your reason."
  },
  evidenceDays: "Days to keep reported content after a report is resolved"
}
