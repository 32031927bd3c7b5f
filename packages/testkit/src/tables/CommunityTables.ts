/** The tables of groups, moderation and the server's own content. */
import type { Table } from "./Table.ts"

export const tables: Readonly<Record<string, Table>> = {
  groups: {
    purpose: "The settings of a group. A group is an account, with members in follows and bans in blocks.",
    bound: "perAccount",
    erasure: { erasedWith: "accounts" },
    technical: "account private joining rules pins posting"
  },
  group_roles: {
    purpose: "The owners and moderators of groups. A stand-in has the former role to which they return.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id:account role", move: "staysAsRole", download: "groups.json" }],
    technical: "account former_role"
  },
  group_removals: {
    purpose: "When people were last removed from groups. Join links from before that do not admit them.",
    bound: "content",
    erasure: { deletedBy: "account" },
    technical: "group_id account removed_at"
  },
  group_invitations: {
    purpose: "Open invitations into groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id inviter", move: "staysAsRecord", download: "aboutOthers" }],
    technical: "account id"
  },
  group_reports: {
    purpose: "The reports that a group's moderators handle.",
    bound: "forGood",
    technical: "group_id report shown resolved"
  },
  group_events: {
    purpose: "Invitations, approvals and removals, of which each datacenter notifies its own people.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    technical: "id group_id kind account sender withdrawn created_at"
  },
  group_markers: {
    purpose: "A member's reading position in a group.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id:account last_read_id", move: "copied", download: "groups.json" }],
    technical: "account"
  },
  group_joins: {
    purpose: "The queue of new accounts that will join their invitation's groups.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account invitation due_at"
  },
  group_counts: {
    purpose: "The number of a group's posts, as several rows to sum, so that writers never wait.",
    bound: "perAccount",
    technical: "id group_id posts last_post"
  },
  ended_groups: {
    purpose: "Groups that were deleted in the last hour, for the sweep.",
    bound: "expiry",
    erasure: "temporary",
    technical: "account ended_at"
  },
  deleted_private_groups: {
    purpose: "The names of deleted private groups, which a post must not begin with.",
    bound: "forGood",
    erasure: { keptAs: "a username" },
    technical: "username_key account"
  },
  important_posts: {
    purpose: "Each marking of a group's post as important.",
    bound: "expiry",
    erasure: "onlyIds",
    technical: "id group_id post_id author marked_by ended created_at"
  },
  acknowledgements: {
    purpose: "Who has acknowledged an important post. Stored in the member's datacenter.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "marking:post_id created_at", move: "copied", download: "acknowledged_posts.json" }],
    technical: "account"
  },
  reports: {
    purpose: "Reports to the moderators.",
    bound: "forGood",
    erasure: { keptAs: "reports' comments" },
    personal: [{
      columns: "target:account category comment posts:post_ids rules:rule_ids created_at",
      move: "staysAsRecord",
      download: "reports.json"
    }],
    technical: "id reporter resolved_at resolved_by automatic updated_at"
  },
  report_assignments: {
    purpose: "The moderator who handles a report.",
    bound: "forGood",
    erasure: "onlyIds",
    technical: "report account at"
  },
  report_notes: {
    purpose: "Moderators' notes on reports.",
    bound: "forGood",
    erasure: { keptAs: "reports' comments" },
    personal: [{ columns: "author text", move: "staysAsRecord", download: "staffOnly" }],
    technical: "id report created_at"
  },
  report_evidence: {
    purpose: "Reported posts and profiles, as they were at the report.",
    bound: "expiry",
    erasure: { keptAs: "a reported post or profile" },
    personal: [{ columns: "content", move: "staysAsRecord", download: "staffOnly" }],
    technical: "report item part parts"
  },
  report_files: {
    purpose: "The media files in a report's evidence.",
    bound: "expiry",
    erasure: { keptAs: "a reported post or profile" },
    technical: "report key secret"
  },
  kept_files: {
    purpose: "This datacenter's copies of reported media files.",
    bound: "expiry",
    erasure: { keptAs: "a reported post or profile" },
    technical: "key copy"
  },
  keyword_rules: {
    purpose: "Words that cause an automatic report.",
    bound: "content",
    technical: "id keyword whole_word"
  },
  keyword_progress: {
    purpose: "The cursor of the job that applies keyword rules.",
    bound: "fixed",
    technical: "arrived post_id floor at"
  },
  moderation_log: {
    purpose: "What the staff has done.",
    bound: "forGood",
    erasure: { keptAs: "the staff's log" },
    personal: [{ columns: "actor action account reason subject", move: "staysAsRecord", download: "staffOnly" }],
    technical: "id at post_id report app_name"
  },
  sanctions: {
    purpose: "Warnings and sanctions. A move copies those in force.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "kind:action text posts rules created_at ends_at", move: "otherStep", download: "sanctions.json" },
      { columns: "actor report", move: "otherStep", download: "staffOnly" }
    ],
    technical: "id account notify mail lifted_at batch app"
  },
  appeals: {
    purpose: "Appeals against sanctions.",
    bound: "content",
    erasure: { erasedWith: "sanctions" },
    personal: [{
      columns: "text:appeal state:appeal created_at:appeal",
      move: "staysAsRecord",
      download: "sanctions.json"
    }],
    technical: "sanction decided_by"
  },
  restrictions: {
    purpose: "The sanctions in force for each account, derived by triggers.",
    bound: "perAccount",
    erasure: { erasedWith: "sanctions" },
    technical: "account sensitized limited frozen suspended_at review_at"
  },
  account_roles: {
    purpose: "The staff's roles, for all datacenters.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account role"
  },
  account_batches: {
    purpose: "The staff's decisions about many accounts at once.",
    bound: "expiry",
    erasure: "temporary",
    technical: "id accounts size revision action actor role reason created_at"
  },
  account_batch_progress: {
    purpose: "How far each batch is carried out.",
    bound: "expiry",
    technical: "batch revision action processed changed"
  },
  rejected_applicants: {
    purpose: "Who a batch has rejected. The rows are deleted with the batch.",
    bound: "expiry",
    erasure: { keptAs: "an applicant whom a batch has rejected" },
    personal: [{ columns: "username email reason", move: "staysAsRecord", download: "staffOnly" }],
    technical: "batch account"
  },
  post_removals: {
    purpose: "The queue of posts that moderators have deleted, for the datacenters that own the posts.",
    bound: "queue",
    erasure: "temporary",
    technical: "post actor reason"
  },
  instance_settings: {
    purpose: "The server's name, description and contact.",
    bound: "fixed",
    technical: "single title description contact_email changed_at"
  },
  server_options: { purpose: "Options that the owner changes at run time.", bound: "fixed", technical: "name value" },
  server_secrets: { purpose: "The server's own keys.", bound: "fixed", technical: "id name value" },
  mail_server: {
    purpose: "The mail server that the owner has set up.",
    bound: "fixed",
    technical: "single host port username password sender"
  },
  rules: { purpose: "The server's rules.", bound: "content", technical: "id text hint position deleted" },
  documents: {
    purpose: "The server's documents, such as the privacy policy.",
    bound: "content",
    technical: "kind day text html updated_at"
  },
  logo_files: { purpose: "The server's logo and icons.", bound: "fixed", technical: "name key bytes" },
  custom_emoji: {
    purpose: "Custom emoji with their pictures.",
    bound: "content",
    technical: "shortcode key category visible_in_picker still animated"
  },
  announcements: {
    purpose: "The staff's announcements.",
    bound: "content",
    technical: "id text starts_at ends_at updated_at"
  },
  announcement_reactions: {
    purpose: "Reactions to announcements.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "announcement:announcement_id name:emoji",
      move: "staysWithPosts",
      download: "announcement_reactions.json"
    }],
    technical: "account created_at"
  },
  announcement_dismissals: {
    purpose: "The announcements that a person has read.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "announcement:announcement_id", move: "copied", download: "read_announcements.json" }],
    technical: "account text_hash"
  },
  activity_weeks: { purpose: "The number of posts in each week.", bound: "calendar", technical: "week posts" },
  activity_progress: { purpose: "How far activity_weeks is counted.", bound: "fixed", technical: "counted_to" },
  webhooks: {
    purpose: "The receivers of webhooks.",
    bound: "content",
    technical: "id url description events private enabled secrets rotated_at created_at"
  },
  webhook_deliveries: {
    purpose: "The queue and history of webhooks, filled by triggers.",
    bound: "expiry",
    erasure: { keptAs: "the history of webhooks" },
    technical: `id hook event actor object happened_at state queued_at due_at attempts attempted_at status reason
      app_ids`
  },
  webhook_pauses: { purpose: "Webhooks that are paused after a 429.", bound: "content", technical: "hook ends_at" },
  webhook_shutoffs: {
    purpose: "Webhooks that were turned off by a 410.",
    bound: "content",
    technical: "hook created_at"
  }
}
