/** Texts about comments, and about giving published posts fewer readers. */
import { counted } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) => `能看到 ${name} 的帖子的人都可以看到：对方的粉丝，以及该帖子提及的人。`,
  asComments: "把我在其他应用中仅粉丝可见的回复作为评论发送",
  asCommentsHint: "回复仅粉丝可见的帖子时，无论应用如何显示，看到回复的都是该帖子的读者，而不是你的粉丝。",
  narrow: "缩小可见范围",
  narrowHint:
    "帖子的点赞、回复和日期都会保留。评论跟随帖子的新可见范围，其他回复的可见范围不变。别人也可能已经保存了副本。",
  noUndo: "此操作无法撤销。",
  limit: "缩小范围",
  past: "以往的帖子",
  pastHint: "一次性缩小你以往所有帖子的可见范围。",
  limitPast: "缩小以往帖子的可见范围",
  limitPastHint: "范围已经更小的帖子保持不变。你的转发、群组中的帖子和定时帖子也不变。",
  lock: "新粉丝需要我批准。否则任何人都可以关注你并看到这些帖子。",
  asDefault: (name: string) => `将“${name}”设为新帖子的默认范围`,
  limiting: counted("zh", { other: "正在处理，已完成 # 条。你可以离开此页面。" }),
  limited: counted("zh", { other: "已完成：缩小了 # 条帖子的可见范围。" })
}
