/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) =>
    `Everyone who can see ${name}’s post can see this: their followers, and the people it mentions.`,
  asComments: "Send my followers-only replies from other apps as comments",
  asCommentsHint:
    "Below a followers-only post, that post’s readers then see your reply instead of your followers, whatever the app says."
}
