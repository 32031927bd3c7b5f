/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
export const personDialogs = {
  muteHint: (name: string) => `You won’t see posts from ${name}. They won’t be notified.`,
  muteFor: "Duration",
  muteTimes: { 0: "Until I unmute them", 3600: "1 hour", 86400: "1 day", 604800: "1 week", 2592000: "30 days" },
  muteNotifications: "Also hide notifications",
  blockHint: (name: string) =>
    `${name} won’t be able to follow you, message you or read your posts while logged in. You won’t see each other.`,
  blockGroupHint: (name: string) =>
    `You’ll leave ${name} if you’re a member. You won’t see its posts, and it can’t invite you.`,
  noteHint: "Only you can see it.",

  reportWhy: "What’s the problem?",
  reportReasons: { spam: "It’s spam", legal: "It’s illegal", other: "Something else" },
  reportReasonHints: {
    spam: "Advertising, fake accounts or repeated replies",
    legal: "You believe it breaks the law",
    other: "Insults, threats, or anything else moderators should see"
  },
  reportPosts: "Which posts show the problem?",
  reportPostsHint: "Choose as many as you like, or none.",
  reportComment: "What should moderators know?",
  reportSend: "Send report",
  reportNext: "Next",
  reportSent: "Thank you. A moderator will review your report.",
  reportAfter: (name: string) => `In the meantime, you can mute or block ${name}.`
}
