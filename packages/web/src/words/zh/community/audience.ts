/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) => `能看到 ${name} 的帖子的人都可以看到：对方的粉丝，以及该帖子提及的人。`,
  asComments: "把我在其他应用中仅粉丝可见的回复作为评论发送",
  asCommentsHint: "回复仅粉丝可见的帖子时，无论应用如何显示，看到回复的都是该帖子的读者，而不是你的粉丝。",
  narrow: "缩小可见范围",
  narrowHint: "帖子的点赞、回复和日期都会保留。回复的可见范围不变，别人也可能已经保存了副本。",
  noUndo: "此操作无法撤销。",
  limit: "缩小范围"
}
