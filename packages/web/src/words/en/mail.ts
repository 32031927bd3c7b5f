/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "Email",
  hint: "Unread notifications, and a digest while you are away",
  unread: "Unread notifications",
  unreadHint: "What stays unread for 10 minutes is collected into one email, at most one an hour.",
  topics: {
    mentions: "Mentions and quotes",
    messages: "Messages",
    followRequests: "Follow requests",
    groups: "Groups and your reports"
  },
  away: "While you are away",
  awayHint: "The most popular posts from your Home. It comes only if you have not been here.",
  digest: "Digest",
  digests: {
    off: "Off",
    daily: "Daily",
    weekly: "Weekly"
  },
  language: "Language of these emails",
  obstacles: {
    no_mail_server: "This server sends no email",
    no_address: "Your account has no usable email address, so you get no email.",
    refused: "The mail server refused your address, so you get no email."
  },
  changeAddress: "Change email address",
  owner: {
    hint: "Which emails members get by default",
    server: "Mail server",
    hasServer: "Email goes out through the mail server in SMTP_URL.",
    defaults: "Defaults for members",
    defaultsHint: "These apply until members choose for themselves. What a member has turned off stays off.",
    postTexts: "Include the text of posts",
    postTextsHint: "When this is off, emails say only who wrote, with a link."
  }
}
