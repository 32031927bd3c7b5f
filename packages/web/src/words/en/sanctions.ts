/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/en"

export const sanctions = {
  ...shared,
  hint: "Warnings, sanctions and appeals",
  textNotKept:
    "The text is kept only for public and unlisted posts, and only for a limited time. If the post was reported, see its report.",
  loggedReason: "Reason in the log",
  byBatch: "Imposed by a batch",
  report: "Report",
  sanctions: "Sanctions",
  sanction: "Warn or restrict",
  sanctionOf: (name: string) => `Warn or restrict ${name}`,
  moderate: "Moderate",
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
  resolveAll: "Resolve all open reports about this account",
  appealsTab: "Appeals",
  noAppeals: "No open appeals",
  approve: "Approve appeal",
  postStaysDeleted: "The post stays deleted.",
  approveHint: "The sanction will be lifted.",
  reject: "Reject appeal",
  staff: "Roles",
  addressStaysBlocked: "Your email address can’t be used to sign up here again.",
  staffHint: "Moderators, admins and owners",
  username: "Username",
  role: "Role",
  member: "Member",
  rename: "Rename",
  newUsername: "New username",
  renameHint: "The old name stays reserved, and still logs in. The person will be notified.",
  redirectOldNames: "Old names lead to this account",
  setRole: "Set role",
  rights: {
    moderator: "Handles reports and appeals, deletes posts, and sanctions members.",
    admin: "Also appoints and sanctions moderators, writes rules, and deletes suspended accounts.",
    owner: "Also changes the server’s settings and gives any role. An owner can’t dismiss another owner."
  }
}
