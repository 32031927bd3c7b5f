/** Texts about replies, threads, emoji and who reacted to a post. */
import { counted } from "../Grammar.ts"

export const threads = {
  add: "Add another post",
  remove: (number: number) => `Remove post ${number}`,
  text: (number: number) => `Post ${number} of the thread`,
  placeholder: "Continue your thread",
  postAll: "Post all",
  continues: counted("en", {
    one: "# post of this thread is already published. The rest will follow it.",
    other: "# posts of this thread are already published. The rest will follow them."
  }),
  held:
    "One post of your thread is waiting for a moderator’s approval. The later posts are in your drafts. Once it appears, copy them into replies to it.",
  scheduledGone:
    "The scheduled post has been published or deleted in the meantime. Your changes are still here, and can be sent as a new post.",
  postedEarlier:
    "Your earlier version was published after all. Your changes are still here: post them as well, or remove them.",
  postBy: (name: string) => `Post by ${name}`,
  addEmoji: "Add an emoji",
  react: "React",
  reactions: "Reactions",
  noLikes: "No likes yet",
  noReposts: "No reposts yet",
  hiddenPeople: "These people aren’t visible to you"
}
