/**
 * Stable names for the reasons of the API's errors. They travel in a header, so that bodies stay those of Mastodon. Add
 * codes, but never rename one. A code must not tell apart what the error's text does not, such as a deleted post and one
 * that a block hides.
 */

export const codes = [
  // Any request
  "invalid",
  "unauthorized",
  "forbidden",
  "not_found",
  "conflict",
  "too_large",
  "rate_limited",
  "server_error",
  "unavailable",
  "disk_full",
  "upgrading",
  // Forms
  "blank",
  "too_long",
  "duplicate",
  "limit_reached",
  "invalid_name",
  "invalid_address",
  "too_early",
  // Accounts
  "account_locked",
  "account_pending",
  "network_blocked",
  "role_required",
  "second_factor_required",
  "password_required",
  "sso_required",
  "link_required",
  "email_required",
  "step_expired",
  "last_owner",
  "sign_up_closed",
  "invitation_invalid",
  "appeal_closed",
  "too_many_reports",
  // Follows and lists
  "cannot_follow",
  "follow_required",
  "too_many_follows",
  "too_many_lists",
  "list_full",
  // Posts
  "too_many_pins",
  "too_many_edits",
  "too_many_reactions",
  "too_many_mentions",
  "unclear_audience",
  "private_post",
  "no_comments",
  "cannot_narrow",
  "cannot_widen",
  "cannot_quote",
  "safety_mode",
  "mention_required",
  "attachment_gone",
  "being_published",
  "keyword_refused",
  "held_for_review",
  "too_many_held",
  "reviewed_post",
  "edit_needs_review",
  "unusable_file",
  "over_quota",
  "already_voted",
  "poll_ended",
  "own_poll",
  "unknown_choice",
  "poll_options",
  // Groups
  "group_banned",
  "group_removed",
  "group_blocked",
  "group_closed",
  "members_only",
  "invitation_required",
  "cannot_invite",
  "person_banned",
  "cannot_appoint",
  "other_group",
  "public_group",
  "too_many_groups",
  "username_taken",
  "username_reserved",
  "group_too_large",
  "too_many_important",
  "too_many_group_pins",
  // Replies
  "thread_locked",
  "thread_followers",
  "thread_mentioned",
  "thread_nobody",
  "thread_blocked",
  "moderators_start_threads"
] as const

export type Code = (typeof codes)[number]

export const header = "x-rookery-error"

const byStatus: Readonly<Record<number, Code>> = {
  401: "unauthorized",
  403: "forbidden",
  404: "not_found",
  408: "step_expired",
  409: "conflict",
  410: "not_found",
  413: "too_large",
  429: "rate_limited",
  500: "server_error",
  507: "disk_full"
}

/** The code of an error that has no more specific one. */
export const ofStatus = (status: number): Code => byStatus[status] ?? (status >= 500 ? "unavailable" : "invalid")

const limitParameter = ";limit="

/** The value of the header, such as `too_many_pins;limit=5`. */
export const format = (code: Code, limit?: number): string => limit === undefined ? code : code + limitParameter + limit

/** The code may be one of a later version. */
export const parse = (value: string): { readonly code: string; readonly limit: number } => {
  const [code = "", limit = 0] = value.split(limitParameter)
  return { code, limit: Number(limit) }
}
