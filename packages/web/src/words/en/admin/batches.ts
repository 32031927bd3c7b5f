/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted } from "../../Grammar.ts"

export const batches = {
  title: "Batches",
  hint: "Decisions about many accounts at once",
  empty: "No batches yet",
  filters: {
    name: "Search by name",
    active: "Active only",
    more: "More filters",
    posted: "Word or link in a post",
    email_domain: "Email domain",
    ip: "IP address or network",
    joined_after: "Joined after",
    joined_before: "Joined before",
    batch: "Accounts of one batch"
  },
  newcomer: "New",
  pending: "Awaits approval",
  groupOwner: "Group owner",
  select: (name: string) => `Select ${name}`,
  selectAll: "Select all matches",
  selectNone: "Clear selection",
  spared: counted("en", { other: "Established accounts and group owners left out: #" }),
  selectSpared: "Select them too",
  admittedTag: "Invited or approved",
  admitted: counted("en", { other: "Invited or approved among the selected: #" }),
  spareAdmitted: "Leave them out",
  onlyNewest: counted("en", { other: "Only the newest # matches fit into one batch." }),
  actions: {
    suspend: counted("en", { one: "Suspend # account", other: "Suspend # accounts" }),
    approve: counted("en", { one: "Approve # account", other: "Approve # accounts" }),
    vouch: counted("en", { one: "Vouch for # account", other: "Vouch for # accounts" }),
    reject: counted("en", { one: "Reject # account", other: "Reject # accounts" })
  },
  hints: {
    suspend: "Their posts are hidden, and reports about them are resolved. They get no email. You can undo this.",
    approve: "The limits for new accounts will not apply to them.",
    vouch:
      "The limits for new accounts end for them, and posts held by these limits arrive. Members’ blocks and filters still apply. This can’t be undone.",
    reject: "The accounts are deleted, and get no email. This can’t be undone.",
    undo: "This batch’s suspensions are lifted, and its reports reopened. Other sanctions stay.",
    delete: "The accounts that this batch still suspends are deleted with all their content. This can’t be undone."
  },
  results: {
    suspend: counted("en", { one: "# account suspended", other: "# accounts suspended" }),
    approve: counted("en", { one: "# account approved", other: "# accounts approved" }),
    vouch: counted("en", { one: "Vouched for # account", other: "Vouched for # accounts" }),
    reject: counted("en", { one: "# account rejected", other: "# accounts rejected" }),
    undo: counted("en", { one: "# suspension lifted", other: "# suspensions lifted" }),
    delete: counted("en", { one: "# account deleted", other: "# accounts deleted" })
  },
  skipped: counted("en", { other: "# skipped" }),
  suspendedOn: (when: string) => `Suspended on ${when}`,
  ofAccount: "Batches with this account",
  open: "Open in Batches",
  progress: "Progress",
  show: "Show accounts",
  undo: "Undo",
  delete: "Delete accounts",
  hold: {
    surge: (when: string) => `A surge of sign-ups began on ${when}`,
    until: (when: string) => `Open sign-ups need approval until ${when}.`,
    networks: (networks: string) => `This applies only to ${networks}.`,
    review: "Review new accounts",
    start: counted("en", { other: "Hold all sign-ups for # hours" }),
    end: "End the hold",
    dismiss: "Dismiss",
    offer: "Anybody can sign up, and nothing holds back a spam wave."
  }
}
