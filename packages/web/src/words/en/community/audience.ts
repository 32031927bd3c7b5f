/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) =>
    `Everyone who can see ${name}’s post can see this: their followers, and the people it mentions.`,
  asComments: "Send my followers-only replies from other apps as comments",
  asCommentsHint:
    "Below a followers-only post, that post’s readers then see your reply instead of your followers, whatever the app says.",
  narrow: "Limit who can see this",
  narrowHint:
    "The post keeps its likes, replies and date. Replies keep their own audience, and people may have saved a copy.",
  noUndo: "This can’t be undone.",
  limit: "Limit"
}
