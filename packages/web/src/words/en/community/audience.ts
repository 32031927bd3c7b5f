/** Texts about comments, and about giving published posts fewer readers. */
import { counted } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) =>
    `Everyone who can see ${name}’s post can see this: their followers, and the people it mentions.`,
  asComments: "Send my followers-only replies from other apps as comments",
  asCommentsHint:
    "Below a followers-only post, that post’s readers then see your reply instead of your followers, whatever the app says.",
  narrow: "Limit who can see this",
  narrowHint:
    "The post keeps its likes, replies and date. Comments get the post’s new audience, and other replies keep their own. People may have saved a copy.",
  noUndo: "This can’t be undone.",
  limit: "Limit",
  past: "Past posts",
  pastHint: "Give all your earlier posts fewer readers at once.",
  limitPast: "Limit past posts",
  limitPastHint:
    "Posts that already have fewer readers stay as they are. So do your reposts, your posts in groups and your scheduled posts.",
  lock: "Approve new followers. Otherwise anyone can follow you and read these posts.",
  asDefault: (name: string) => `Make “${name}” the default for new posts`,
  limiting: counted("en", { other: "Limiting your posts: # so far. You can leave this page." }),
  limited: counted("en", { one: "Finished: # post was limited.", other: "Finished: # posts were limited." })
}
