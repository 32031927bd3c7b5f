/** Texts about the handling of reports, and keyword rules. */
export const reports = {
  newReport: (name: string) => `New report about ${name}`,
  signedUp: (who: string, _count: number) => `${who} signed up`,
  warned: "You have a message from the moderators about your account",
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
    "A new or edited post that contains one of these keywords becomes a report. The post stays visible, and its author isn’t told. Direct messages are never read.",
  keyword: "Keyword or phrase",
  wholeWord: "Whole word only",
  addKeyword: "Add keyword",
  noKeywords: "No keywords yet",
  evidenceDays: "Days to keep reported content after a report is resolved"
}
