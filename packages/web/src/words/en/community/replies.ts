/** Texts for deciding who can reply. */
export const replies = {
  policy: "Who can reply",
  choices: {
    everybody: "Anyone can reply",
    followers: "Followers can reply",
    mentioned: "Mentioned people can reply",
    nobody: "No replies"
  },
  barred: { reply: "You can’t reply to this post right now.", quote: "You can’t quote this post right now." },
  inGroup: { everybody: "Members can reply", followers: "Only my followers can reply" },
  hint:
    "This holds for the whole thread. Replies that exist already stay. People you mentioned can reply whenever followers can, and you always can.",
  hide: "Hide reply from my thread",
  hidden: "Reply hidden. Readers can still choose to see it.",
  show: "Show reply in my thread",
  shown: "The reply is in your thread again.",
  lock: "Lock thread",
  locked: "Thread locked. Only moderators can reply.",
  unlock: "Unlock thread",
  unlocked: "Thread unlocked.",
  posting: "Only moderators can start threads"
}
