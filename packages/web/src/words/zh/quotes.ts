/** Texts about quotes. */
export const quotes = {
  quote: "引用",
  notAllowed: "你无法引用这条帖子",
  remove: "移除被引用的帖子",
  policy: "谁可以引用",
  newPosts: "谁可以引用新帖子",
  thisPost: "可以引用这条帖子的人",
  earlierStay: "已有的引用会保留。你可以从每条引用中撤回你的帖子。",
  revoke: "从这条引用中撤回我的帖子",
  revokeQuestion: "要从这条引用中撤回你的帖子吗？此操作无法撤销。",
  none: "还没有引用",
  list: "查看引用",
  ownHint: "你可以在任意引用的菜单中移除自己的帖子。存在屏蔽时，引用会列出但不显示正文。",
  hidden: "这些引用对你隐藏",
  policies: { public: "所有人", followers: "我的粉丝", nobody: "仅自己" },
  choices: { public: "所有人可引用", followers: "粉丝可引用", nobody: "禁止引用" }
}
