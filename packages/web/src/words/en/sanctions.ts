/** Texts about roles, sanctions and appeals. */
export const sanctions = {
  kinds: {
    none: { title: "Warning", effect: "The account works as before." },
    sensitive: {
      title: "Media marked as sensitive",
      effect: "Pictures and videos of the account are hidden behind a warning."
    },
    silence: {
      title: "Account limited",
      effect: "Only followers see the account’s posts in timelines, threads and search. New follows need approval."
    },
    disable: { title: "Account frozen", effect: "The account can’t be used. Its profile and posts stay visible." },
    suspend: { title: "Account suspended", effect: "The account can’t be used, and its profile and posts are hidden." }
  },
  appeals: {
    pending: "The appeal is waiting for a decision",
    approved: "The appeal was approved",
    rejected: "The appeal was rejected"
  },
  title: "Account status",
  none: "No warnings or sanctions",
  until: (time: string) => `Until ${time}`,
  forGood: "No end date",
  ended: "Ended",
  lifted: "Lifted",
  rules: "Rules concerned:",
  appealLabel: "Why should this be lifted? You can appeal once.",
  appeal: "Send appeal",
  hint: "Warnings, sanctions and appeals",
  post: (number: string) => `Post ${number}`,
  report: "Report",
  sanctions: "Sanctions",
  sanction: "Warn or restrict",
  sanctionOf: (name: string) => `Warn or restrict ${name}`,
  open: "Open in moderation",
  action: "Action",
  duration: "Duration",
  message: "Message to the person",
  imposed: (name: string) => `Done. ${name} will be told.`,
  impose: {
    none: "Warn",
    sensitive: "Mark media as sensitive",
    silence: "Limit",
    disable: "Freeze",
    suspend: "Suspend"
  },
  lift: {
    unsensitive: "Stop marking media",
    unsilence: "Lift the limit",
    enable: "Unfreeze",
    unsuspend: "Unsuspend"
  },
  deleteAccount: "Delete account",
  deleteAccountHint: "The account and all its posts will be deleted. This can’t be undone.",
  appealsTab: "Appeals",
  noAppeals: "No open appeals",
  approve: "Approve appeal",
  approveHint: "The sanction will be lifted.",
  reject: "Reject appeal",
  staff: "Roles",
  staffHint: "Moderators, admins and owners",
  username: "Username",
  role: "Role",
  member: "Member",
  setRole: "Set role",
  rights: {
    moderator: "Handles reports and appeals, deletes posts, and sanctions members.",
    admin: "Also appoints and sanctions moderators, writes rules, and deletes suspended accounts.",
    owner: "Also changes the server’s settings and gives any role. An owner can’t dismiss another owner."
  }
}
