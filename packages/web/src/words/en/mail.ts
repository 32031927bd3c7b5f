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
    hint: "The mail server, and which emails members get",
    server: "Mail server",
    serverHint:
      "With email, members can reset their password and hear what they missed. Your mail provider has these details, under “SMTP”.",
    fields: {
      host: "Host",
      port: "Port",
      portHint: "Usually 587 or 465.",
      username: "Username",
      password: "Password",
      passwordKept: "A password is saved. Leave this empty to keep it.",
      passwordCleared: "The saved password is not sent to another host. Enter it again.",
      sender: "Sender address",
      senderHint: "Emails come from this address, with your server’s name."
    },
    willConfirm:
      "Once you save, new accounts will have to confirm their email address. Existing members are not affected.",
    confirms: "New accounts now have to confirm their email address. Existing members are not affected.",
    noConfirmation: "New accounts don’t have to confirm their email address.",
    changeConfirmation: "Change under Sign-up",
    remove: "Remove",
    removeMeaning:
      "The server will send no more email, and members can no longer reset their password themselves. The saved password is deleted.",
    test: {
      title: "Test",
      hint: "Sends an email to your own address, with the saved settings.",
      send: "Send a test email",
      sending: "Waiting for the mail server…",
      accepted: (to: string): string => `The mail server accepted the email to ${to}. It said:`,
      refused: (to: string): string => `The mail server refused the email to ${to}. It said:`,
      failed: (to: string): string => `The email to ${to} didn’t reach the mail server. Check the host and the port.`,
      unanswered: (to: string): string =>
        `The mail server got the email to ${to}, but hasn’t answered. It may still arrive.`
    },
    hasServer: "Email goes out through the mail server in SMTP_URL.",
    defaults: "Defaults for members",
    defaultsHint: "These apply until members choose for themselves. What a member has turned off stays off.",
    postTexts: "Include the text of posts",
    postTextsHint: "When this is off, emails say only who wrote, with a link."
  }
}
