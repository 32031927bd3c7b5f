/** The tables of moderation. */
import { categories } from "@rookery/domain/moderation/Moderation"
import type { Tables } from "../catalog/Table.ts"

export const moderationTables: Tables = {
  reports: {
    purpose: "Reports to the moderators.",
    bound: "forGood",
    erasure: { keptAs: "reports' comments" },
    keptUnder: { reporter: "reports", target: "reports" },
    personal: [{
      columns: "target:account category comment posts:post_ids rules:rule_ids created_at",
      move: "staysAsRecord",
      download: "reports.json"
    }],
    file: {
      name: "reports.json",
      about: "reports you sent to the moderators",
      select: `
        SELECT r.id AS cursor, a.username AS account, r.comment, r.posts::text[] AS post_ids, r.rules::text[] AS rule_ids,
          ('{${categories.join(",")}}'::text[])[r.category + 1] AS category, r.created_at
        FROM reports r JOIN accounts a ON a.id = r.target WHERE r.reporter = $1`
    },
    technical: "id reporter resolved_at resolved_by automatic updated_at"
  },
  report_assignments: {
    purpose: "The moderator who handles a report.",
    bound: "forGood",
    parent: ["reports", "report"],
    erasure: "onlyIds",
    technical: "report account at"
  },
  report_notes: {
    purpose: "Moderators' notes on reports.",
    bound: "forGood",
    parent: ["reports", "report"],
    erasure: { keptAs: "reports' comments" },
    personal: [{ columns: "author text", move: "staysAsRecord", download: "staffOnly" }],
    technical: "id report created_at"
  },
  report_evidence: {
    purpose: "Reported posts and profiles, as they were at the report.",
    bound: "expiry",
    parent: ["reports", "report"],
    erasure: { keptAs: "a reported post or profile" },
    personal: [{ columns: "content", move: "staysAsRecord", download: "staffOnly" }],
    technical: "report item part parts"
  },
  report_files: {
    purpose: "The media files in a report's evidence.",
    bound: "expiry",
    parent: ["reports", "report"],
    erasure: { keptAs: "a reported post or profile" },
    technical: "report key secret"
  },
  kept_files: {
    purpose: "This datacenter's copies of reported media files.",
    bound: "expiry",
    split: { by: ["split_part(substr(key, 4), '-', 1)::bigint"] },
    erasure: { keptAs: "a reported post or profile" },
    technical: "key copy"
  },
  keyword_rules: {
    purpose: "Words that get a post reported, held or refused.",
    bound: "content",
    technical: "id keyword whole_word action"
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
    keptUnder: { account: "the staff's log" },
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
    returns: { accounts: "account" },
    technical: "id account notify mail lifted_at batch app"
  },
  appeals: {
    purpose: "Appeals against sanctions.",
    bound: "content",
    parent: ["sanctions", "sanction"],
    erasure: { erasedWith: "sanctions" },
    personal: [{
      columns: "text:appeal state:appeal created_at:appeal",
      move: "staysAsRecord",
      download: "sanctions.json"
    }],
    returns: { also: "sanction IN (SELECT id FROM sanctions WHERE account IN (TABLE returning_accounts))" },
    technical: "sanction decided_by"
  },
  sanction_posts: {
    purpose: "The text of a post that the staff has deleted, for its appeal.",
    bound: "expiry",
    parent: ["sanctions", "sanction"],
    erasure: { erasedWith: "sanctions" },
    personal: [{ columns: "text", move: "staysAsRecord", download: "staffOnly" }],
    technical: "sanction media_count created_at"
  },
  restrictions: {
    purpose: "The sanctions in force for each account, derived by triggers.",
    bound: "perAccount",
    split: "both",
    erasure: { erasedWith: "sanctions" },
    returns: { accounts: "account" },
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
  }
}
