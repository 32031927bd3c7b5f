/** Texts for deciding who can reply. */
export const replies = {
  policy: "谁可以回复",
  choices: {
    everybody: "所有人可回复",
    followers: "粉丝可回复",
    mentioned: "被提及的人可回复",
    nobody: "不可回复"
  },
  barred: { reply: "你目前无法回复这条帖子。", quote: "你目前无法引用这条帖子。" },
  inGroup: { everybody: "成员可回复", followers: "仅我的粉丝可回复" },
  hint: "此设置适用于整段对话。已有的回复会保留。粉丝可以回复时，你提及的人也可以。你自己始终可以回复。",
  hide: "在我的对话中隐藏这条回复",
  hidden: "回复已隐藏。读者仍可选择查看。",
  show: "在我的对话中显示这条回复",
  shown: "这条回复已回到你的对话中。",
  lock: "锁定对话",
  locked: "对话已锁定，只有版主可以回复。",
  unlock: "解锁对话",
  unlocked: "对话已解锁。",
  posting: "只有版主可以发起对话"
}
