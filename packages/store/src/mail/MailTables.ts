/** The tables of mail. */
import type { Tables } from "../catalog/Table.ts"

export const mailTables: Tables = {
  mail_server: {
    purpose: "The mail server that the owner has set up.",
    bound: "fixed",
    technical: "single host port username password sender"
  },
  mails: {
    purpose: "The queue of mails about accounts.",
    bound: "queue",
    split: {
      by: [
        "(SELECT id FROM accounts WHERE username_key = lower(login))",
        "(SELECT id FROM accounts WHERE email = lower(login))"
      ]
    },
    erasure: { keptAs: "a mail that waits" },
    technical: "id kind login language created_at attempt_at recipient about"
  },
  mail_choices: {
    purpose: "Which mails about activity a person wants.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "mentions messages follow_requests groups digest language",
      move: "copied",
      download: "settings.json"
    }],
    technical: "account"
  },
  mail_progress: {
    purpose: "How far a person has been mailed about activity.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account due_at attempts notified_up_to notified_at digest_at refused_address"
  },
  mail_search: {
    purpose: "The cursor of the search for people who are due a mail.",
    bound: "fixed",
    technical: "single after due_at checked_to"
  }
}
