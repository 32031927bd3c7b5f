/** Reports, and the actions of moderators. */

/** The database stores the index, so never reorder these. */
export const categories = ["other", "spam", "legal", "violation"] as const
export type ReportCategory = (typeof categories)[number]

/** By the staff or an operator, by the person, by their app, and of a group. */
export const accountDeletions = ["delete_account", "delete_own_account", "delete_app_account", "delete_group"] as const
export type AccountDeletion = (typeof accountDeletions)[number]

/**
 * How the reason of a log entry ends if the server has acted by itself. Like an operator's entries, these have no actor.
 * The log stores the texts, so never change them.
 */
export const automaticReasons = {
  webhookGone: "The receiver answered 410 Gone",
  leftWhileLockedOut: "deleted their account while it was suspended or frozen"
} as const

/** Names of the actions in the moderation log. */
export const actions = [
  "suspend",
  "unsuspend",
  "warn",
  "mark_sensitive",
  "unmark_sensitive",
  "limit",
  "unlimit",
  "freeze",
  "unfreeze",
  ...accountDeletions,
  "bring_back",
  "change_role",
  "rename_account",
  "approve_appeal",
  "reject_appeal",
  "reset_second_factors",
  "confirm_email",
  "send_password_reset",
  "delete_post",
  "approve_post",
  "reject_post",
  "resolve",
  "reopen",
  "assign_report",
  "unassign_report",
  "change_report",
  "add_report_note",
  "remove_report_note",
  "add_keyword",
  "add_hold_keyword",
  "add_refuse_keyword",
  "remove_keyword",
  "save_rule",
  "delete_rule",
  "save_document",
  "delete_document",
  "save_logo",
  "delete_logo",
  "save_announcement",
  "delete_announcement",
  "save_emoji",
  "delete_emoji",
  "approve_sign_up",
  "reject_sign_up",
  "create_invitation",
  "invite_people",
  "revoke_invitation",
  "block_email_domain",
  "unblock_email_domain",
  "block_email",
  "unblock_email",
  "block_network",
  "change_network_block",
  "unblock_network",
  "approve_trend",
  "reject_trend",
  "add_app",
  "change_app",
  "remove_app",
  "create_key",
  "revoke_key",
  "change_settings",
  "read_group",
  "change_group",
  "suspend_batch",
  "undo_batch",
  "delete_batch",
  "approve_batch",
  "vouch_batch",
  "reject_batch",
  "hold_sign_ups",
  "end_sign_up_hold"
] as const
export type ModerationAction = (typeof actions)[number]

/** Most characters of a report's comment, and of a moderator's reason. */
export const commentMax = 1_000

/** Most posts in one report, and most open reports by one person. */
export const reportedPostsMax = 100
export const openReportsMax = 100
