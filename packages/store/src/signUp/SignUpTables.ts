/** The tables of sign-up and invitations. */
import type { Tables } from "../catalog/Table.ts"

export const signUpTables: Tables = {
  sign_ups: {
    purpose: "A person's application and its state. A pending account has disabled_at set without being suspended.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "reason locale", move: "staysAsRecord", download: "sign_up.json" },
      // A move copies what makes the person a newcomer.
      { columns: "created_at", move: "otherStep", download: "sign_up.json" },
      { columns: "invited_by", move: "otherStep", download: "aboutOthers" },
      // Any app with the scope `read` can request the download.
      { columns: "ip", move: "staysAsRecord", download: "staffOnly" }
    ],
    file: { name: "sign_up.json", about: "when and why you signed up" },
    returns: { accounts: "account" },
    technical: "account approved confirmed pending username email vouched group_only"
  },
  sign_up_decisions: {
    purpose: "Approvals and rejections of sign-ups by the staff. Vouching approves an open account.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account approved mail"
  },
  sign_up_hold: {
    purpose: "The hold that makes sign-ups wait for approval during a surge.",
    bound: "fixed",
    erasure: "temporary",
    technical: "single networks actor surge_began_at ends_at prolonged_at"
  },
  invitations: {
    purpose: "Invitation links, and the join links of groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "code note max_uses created_at expires_at",
      move: "otherStep",
      download: "invitations.json"
    }],
    technical: "id datacenter account revoked group_id"
  },
  invitation_uses: {
    purpose: "The accounts that have used each invitation.",
    bound: "perAccount",
    parent: ["invitations", "invitation"],
    erasure: "onlyIds",
    technical: "invitation account"
  },
  invitation_groups: {
    purpose: "The groups that an invitation leads into.",
    bound: "content",
    parent: ["invitations", "invitation"],
    technical: "invitation group_id"
  },
  personal_invitations: {
    purpose: "The recipient of an invitation that the staff has sent from a list.",
    bound: "expiry",
    parent: ["invitations", "invitation"],
    erasure: { erasedWith: "invitations" },
    personal: [{ columns: "email name", move: "staysAsRecord", download: "staffOnly" }],
    technical: "invitation email_key is_mailed used_by_other is_exclusive"
  },
  inviter_follows: {
    purpose: "The queue of new accounts that will follow their inviter.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account inviter due_at"
  },
  email_domain_blocks: {
    purpose: "Mail domains that cannot sign up, or need approval.",
    bound: "content",
    technical: "id domain allow_with_approval created_at"
  },
  email_domain_refusals: {
    purpose: "Counts the sign-ups that a domain's block has refused, by day and network.",
    bound: "expiry",
    split: "stays",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "block day network uses"
  },
  canonical_email_blocks: {
    purpose: "Hashes of blocked email addresses.",
    bound: "content",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "id hash"
  },
  ip_blocks: {
    purpose: "Blocked networks.",
    bound: "content",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "id ip severity comment created_at expires_at"
  }
}
